/** Escapes text for HTML and XML. Control characters, which XML can't contain, become `?`. */
export function escapeMarkup(text: string): string {
  return text
    .replace(/[^\t\n\r -\uFFFD]/g, '?')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}
