/** A field for a file, which can also be dropped anywhere on the page. */
import { useLayoutEffect } from 'preact/hooks'
import { decodeText } from '../../base/text/decode-text.js'

interface FileDropProps {
  /** What kind of file it is. */
  readonly label: string
  /** As in `accept`: `.txt,.json`. */
  readonly accept: string
  /** Its errors are shown to the user. */
  open(text: string, name: string): void | Promise<void>
}

export function FileDrop({ label, accept, open }: FileDropProps) {
  const read = async (files: FileList | null | undefined) => {
    const [file] = files ?? []
    if (file === undefined) return
    try {
      await open(decodeText(new Uint8Array(await file.arrayBuffer())), file.name)
    } catch (error) {
      alert((error as Error).message)
    }
  }
  useLayoutEffect(() => {
    const drop = (event: DragEvent) => {
      event.preventDefault()
      if (event.type === 'drop') void read(event.dataTransfer?.files)
    }
    addEventListener('dragover', drop)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('dragover', drop)
      removeEventListener('drop', drop)
    }
  }, [])
  return (
    <label class="open">
      {label}{' '}
      <input
        type="file"
        accept={accept}
        // The same file may be opened again after a change.
        onClick={(event) => (event.currentTarget.value = '')}
        onChange={(event) => void read(event.currentTarget.files)}
      />
    </label>
  )
}
