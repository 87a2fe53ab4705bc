import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react'

/**
 * Focuses the panel when it is opened from the grid by keyboard, and refocuses the cell when it closes.
 * The panel also takes focus when a focused button disappears because the allocation or edit mode changed.
 */
export function usePanelFocus(
  allocation: string | undefined,
  isEditing: boolean,
): RefObject<HTMLElement | null> {
  const box = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const panel = box.current
    const before = document.querySelector<HTMLElement>('.cell:focus-visible')
    if (before) panel?.focus()
    return () => {
      if (panel?.contains(document.activeElement)) before?.focus()
    }
  }, [])
  const isNew = useRef(true)
  // biome-ignore lint/correctness/useExhaustiveDependencies: when buttons have come or gone
  useEffect(() => {
    if (!isNew.current && document.activeElement === document.body)
      box.current?.focus({ preventScroll: true })
    isNew.current = false
  }, [allocation, isEditing])
  return box
}
