/** Moves the focus to the content without changing the address, which may contain a path. */
export function skipToContent(): void {
  document.querySelector('.skip')?.addEventListener('click', (event) => {
    event.preventDefault()
    document.querySelector<HTMLElement>('#main')?.focus()
  })
}
