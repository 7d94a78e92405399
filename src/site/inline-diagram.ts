/** Embeds the drawing of a machine, so that the site's style sheet colours it and marks a rule's transitions. */
import { escapeMarkup } from '../base/text/escape-markup.js'

/** The smallest size at which text is shown, in pixels. */
const smallestText = 11

/** The width in pixels down to which a drawing can shrink and stay legible. */
export function legibleWidth(svg: string): number {
  const width = Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)![1])
  const sizes = Array.from(svg.matchAll(/font-size:([\d.]+)px/g), ([, size]) => Number(size))
  // The site's style sheet raises smaller sizes.
  return Math.ceil((width * smallestText) / Math.max(smallestText, Math.min(...sizes)))
}

/** @param name unique on the page, because the arrow heads' ids contain it */
export function inlineDiagram(svg: string, name: string): string {
  return svg
    .replace(/<style>[^]*?<\/style>\n?/, '')
    .replace(
      '<svg ',
      `<svg class="diagram${svg.includes('class="actor"') ? ' flow' : ''}" data-machine="${name}" style="min-width:${legibleWidth(svg)}px" `,
    )
    .replaceAll(/(id="|url\(#)(head[\w-]*)/g, `$1$2-${name}`)
}

/**
 * A drawing within the text: its name above, and a frame in which it is moved where it is too wide.
 * @param shapes its SVG; of several, the style sheet shows the one that suits the screen
 * @param links HTML that follows the name
 * @param button HTML that comes first
 */
export function drawnInText(
  shapes: readonly string[],
  file: string,
  name: string,
  links: string,
  button = '',
): string {
  const anchor = `drawing-${file.replaceAll(/^.*\/|\.svg$/g, '')}`
  const inner = shapes
    .map((svg, at) => inlineDiagram(svg, file.replaceAll(/\W/g, '-') + (at === 0 ? '' : `-${at}`)))
    .join('')
  return `<span class="drawn" id="${anchor}"><span class="about">${button}<span class="name">${escapeMarkup(name)}</span> <span class="save">Save as ${links}</span></span><span class="frame-of-drawing" tabindex="0">${inner}</span></span>`
}
