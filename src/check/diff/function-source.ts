/** Extracts and normalizes the source text of an xstate guard or action, so that `zoospec diff` can compare and print it. */

/** A variable of a function's closure, with the source text of its value. */
export interface CapturedVariable {
  readonly name: string
  readonly text: string
}

/** The source, with the captured variables below it. */
export function sourceWith(
  value: unknown,
  capturedBy: (made: unknown) => readonly CapturedVariable[],
): string {
  const made = typeof value === 'function' && 'of' in value ? value.of : value
  const text = sourceOf(value)
  const others = capturedBy(made).filter((each) => !sameSource(each.text, text))
  if (others.length === 0) return text
  const below = others.flatMap((each) => linesOf(`with ${each.name} = ${each.text}`))
  return [...linesOf(text), ...below].join('\n')
}

/**
 * The source text of a value. A wrapper shows what it wraps: xstate's actions their arguments, and the spec's `named` its `of`.
 */
export function sourceOf(value: unknown): string {
  if (typeof value === 'function') {
    if ('of' in value && typeof value.of === 'function') return sourceOf(value.of)
    const made = Object.entries(value).filter(
      ([key]) => key !== 'type' && key !== 'resolve' && key !== 'check',
    )
    const kind = 'type' in value ? String(value.type) : ''
    if (kind.startsWith('xstate.'))
      return `${kind.slice('xstate.'.length)}(${made.map(([, part]) => sourceOf(part)).join(', ')})`
    const own = Function.prototype.toString.call(value)
    return made.length === 0 ? own : `${own} of ${made.map(([, part]) => sourceOf(part)).join(', ')}`
  }
  if (Array.isArray(value)) return `[${value.map(sourceOf).join(', ')}]`
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([key, part]) => `${key}: ${sourceOf(part)}`)
    return `{ ${fields.join(', ')} }`
  }
  return typeof value === 'bigint' ? `${value}n` : (JSON.stringify(value) ?? String(value))
}

/** Whether two sources are equal except for white space: a compiler may have printed one of them. */
export function sameSource(a: string, b: string): boolean {
  const bare = (text: string) => text.replace(/[\s;]+/g, '').replace(/,(?=[)\]}])/g, '')
  return bare(a) === bare(b)
}

/** The source as lines without its indentation and the blanks left by types. */
export function linesOf(text: string): string[] {
  const [first = '', ...rest] = text.split('\n')
  const depth = Math.min(
    ...rest.filter((line) => line.trim() !== '').map((line) => line.length - line.trimStart().length),
  )
  const lines = [first, ...rest.map((line) => line.slice(Number.isFinite(depth) ? depth : 0))]
  return lines.map((line) => line.replace(/(?<=\S) {2,}/g, ' ').replace(/(?<=[\w}\]]) (?=[),])/g, ''))
}
