import { useRef } from 'react'

type Find = () => HTMLElement | null | undefined

/**
 * Focuses an element of a list that draws only what is in view. It waits for the next frame only if the element is not
 * drawn yet: a key that comes before that frame would go to the old element, or lose the focus that it has moved.
 */
export function useFocusSoon(): (find: Find) => void {
  const frame = useRef(0)
  return find => {
    cancelAnimationFrame(frame.current)
    const element = find()
    if (element) element.focus()
    else frame.current = requestAnimationFrame(() => find()?.focus())
  }
}
