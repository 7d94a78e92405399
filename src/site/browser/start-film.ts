/** The first page's door to the film opens its first chapter, and plays it at once. */

export function startFilm(): void {
  document.querySelector('.doors a[href^="#chapter="]')?.addEventListener('click', (event) => {
    const chapter = document.querySelector<HTMLElement>('.chapters button')
    if (chapter === null) return
    event.preventDefault()
    chapter.click()
    // The new chapter is drawn before the next picture of the screen.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.play')?.click())
  })
}
