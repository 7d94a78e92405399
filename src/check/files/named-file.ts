/** An output file's name and content. Formatters return these, and their callers do the I/O. */

export interface NamedFile {
  readonly name: string
  readonly text: string
}
