// Many people click a button twice, or more. If the first click removes that button, the next would press whatever has taken
// its place, such as the next card's bin. So it only counts if the button is still the same, and deletes nothing.

/** The button that the latest single click pressed, with its name at that moment. */
let pressed: { readonly button: Element; readonly name: string | null } | null = null

const buttonOf = ({ target }: MouseEvent): Element | null =>
  target instanceof Element ? target.closest('button') : null

const nameOf = (button: Element): string | null => button.getAttribute('aria-label') ?? button.textContent

function rememberButton(event: MouseEvent): void {
  if (event.detail !== 1) return
  const button = buttonOf(event)
  pressed = button && { button, name: nameOf(button) }
}

function dropStrayClick(event: MouseEvent): void {
  if (event.detail < 2 || !pressed) return
  const { button, name } = pressed
  // A third click is deliberate, as when stepping through a story, and so is Pause just after Play.
  const mayBeRenamed = event.detail > 2 || button.hasAttribute('data-plays')
  const isSame = buttonOf(event) === button && (mayBeRenamed || nameOf(button) === name)
  // React may give the next row the same element, and a bin such as “Remove step 1” then has the same name too.
  if (isSame && !button.hasAttribute('data-deletes')) return
  event.preventDefault()
  event.stopPropagation()
}

export function guardDoubleClicks(): void {
  addEventListener('click', rememberButton, { capture: true })
  // Dropping `mousedown` leaves the focus where the first click put it, such as on Undo.
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, dropStrayClick, { capture: true })
}
