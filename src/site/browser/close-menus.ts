/** Closes an open menu after a click elsewhere, after Escape, and when the focus leaves it. */

export function closeMenus(): void {
  const menus = [...document.querySelectorAll<HTMLDetailsElement>('header details')]
  const closeOthers = ({ target }: Event): void => {
    for (const menu of menus) if (!menu.contains(target as Node)) menu.open = false
  }
  document.addEventListener('click', closeOthers)
  document.addEventListener('focusin', closeOthers)
  document.addEventListener('keydown', ({ key }) => {
    const open = menus.find((menu) => menu.open)
    if (key !== 'Escape' || open === undefined) return
    open.open = false
    open.querySelector('summary')!.focus()
  })
}
