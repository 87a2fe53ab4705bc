import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react'

/**
 * Focuses the address panel when it is opened by keyboard from a grid cell, and refocuses that cell when it closes.
 * The panel also takes focus when a focused button disappears because the allocation or edit mode changed.
 */
export function usePanelFocus(
  allocationId: string | undefined,
  isEditing: boolean,
): RefObject<HTMLElement | null> {
  const panelRef = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const panel = panelRef.current
    const focusedCell = document.querySelector<HTMLElement>('.cell:focus-visible')
    if (focusedCell) panel?.focus()
    return () => {
      if (panel?.contains(document.activeElement)) focusedCell?.focus()
    }
  }, [])
  const isFirstRender = useRef(true)
  // biome-ignore lint/correctness/useExhaustiveDependencies: these values decide which buttons exist
  useEffect(() => {
    if (!isFirstRender.current && document.activeElement === document.body)
      panelRef.current?.focus({ preventScroll: true })
    isFirstRender.current = false
  }, [allocationId, isEditing])
  return panelRef
}
