/** The outline of a long page. The sidebar shows it, and so does the page's top on screens that hide the sidebar. */

/** Pages with fewer sections need no outline. */
const minSections = 4

/**
 * A list of links to the sections of some HTML; empty for a short page.
 * @param hasMachines whether the page has drawings of machines, which come last unless they fit beside the text
 */
export function outlineOf(html: string, hasMachines: boolean): string {
  const sections = [...html.matchAll(/<h2 id="([^"]*)">(.*?)<\/h2>/g)]
  if (sections.length < minSections && !hasMachines) return ''
  const items = sections.map(
    ([, id, name = '']) => `<li><a href="#${id}">${name.replaceAll(/<\/?a\b[^>]*>/g, '')}</a></li>`,
  )
  if (hasMachines) items.push('<li><a href="#machines">State machines</a></li>')
  return `<ul class="outline">${items.join('')}</ul>`
}
