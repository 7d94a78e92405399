/** Makes an SVG element a button, for mouse, touch and keyboard. */
export const pressable = (press: () => void) => ({
  role: 'button' as const,
  // SVG elements know only the lowercase name.
  tabindex: 0,
  onClick: press,
  onKeyDown: (event: KeyboardEvent) => {
    if (event.key !== 'Enter') return
    event.preventDefault()
    press()
  },
})
