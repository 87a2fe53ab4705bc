// A button that is disabled while it works loses the focus, and Escape would no longer reach its form or panel.
import { useLayoutEffect, useRef } from 'react'

/** When the work ends, gives a lost focus to the form's refused field, or else back to the button. */
export function useFocusBack(isBusy: boolean): void {
  const button = useRef<HTMLButtonElement | null>(null)
  // This is read before the button is disabled, because some browsers take its focus away at that very moment.
  if (isBusy && document.activeElement instanceof HTMLButtonElement)
    button.current ??= document.activeElement
  useLayoutEffect(() => {
    if (isBusy) return
    const { activeElement: focused, body } = document
    const pressed = button.current
    button.current = null
    if (!pressed || (focused !== body && focused !== pressed)) return
    pressed.focus()
    pressed.form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  }, [isBusy])
}
