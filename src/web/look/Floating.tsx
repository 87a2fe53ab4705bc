import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'

const GAP = 8
const MARGIN = 8

type Props = {
  /** Returns the anchor element. The popover opens below it, or above if there is no room. */
  readonly anchor: () => Element | null
  readonly label: string
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A popover for a small form. Escape closes it; clicking outside does not, so input is not lost. */
export function Floating({ anchor, label, onClose, children }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  // Read during the first render, before a field inside takes focus.
  const [before] = useState(() => document.activeElement as HTMLElement | null)
  useLayoutEffect(() => {
    const element = box.current
    return () => {
      if (element?.contains(document.activeElement)) before?.focus()
    }
  }, [before])
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return
    const place = (): void => {
      const at = anchor()?.getBoundingClientRect()
      if (!at) return
      const { offsetWidth: width, offsetHeight: height } = element
      const isBelow = at.bottom + GAP + height < innerHeight - MARGIN || at.top < height + GAP
      const left = Math.max(MARGIN, Math.min(at.left, innerWidth - width - MARGIN))
      const top = isBelow ? at.bottom + GAP : at.top - GAP - height
      element.style.translate = `${left}px ${Math.min(top, innerHeight - height - MARGIN)}px`
    }
    place()
    const size = new ResizeObserver(place)
    size.observe(element)
    addEventListener('scroll', place, true)
    addEventListener('resize', place)
    return () => {
      size.disconnect()
      removeEventListener('scroll', place, true)
      removeEventListener('resize', place)
    }
  }, [anchor])
  return createPortal(
    <div
      ref={box}
      className="floating"
      role="dialog"
      aria-label={label}
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.stopPropagation()
        onClose()
      }}
    >
      {children}
    </div>,
    document.body,
  )
}
