import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'

/** Distance from the anchor, in px. */
const GAP = 8
/** Minimum distance from the window's edge, in px. */
const MARGIN = 8

type Props = {
  /** Returns the anchor element. The popover opens below it, or above if there is no room. */
  readonly anchor: () => Element | null
  readonly label: string
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A popover for a small form. Escape closes it; clicking outside does not, so input is not lost. */
export function FormPopover({ anchor, label, onClose, children }: Props): ReactNode {
  const popoverRef = useRef<HTMLDivElement>(null)
  // Read during the first render, before a field inside takes focus.
  const [previousFocus] = useState(() => document.activeElement as HTMLElement | null)
  useLayoutEffect(() => {
    const element = popoverRef.current
    return () => {
      if (element?.contains(document.activeElement)) previousFocus?.focus()
    }
  }, [previousFocus])
  useLayoutEffect(() => {
    const element = popoverRef.current
    if (!element) return
    const position = (): void => {
      const anchorRect = anchor()?.getBoundingClientRect()
      if (!anchorRect) return
      const { offsetWidth: width, offsetHeight: height } = element
      const isBelow =
        anchorRect.bottom + GAP + height < innerHeight - MARGIN || anchorRect.top < height + GAP
      const left = Math.max(MARGIN, Math.min(anchorRect.left, innerWidth - width - MARGIN))
      const top = isBelow ? anchorRect.bottom + GAP : anchorRect.top - GAP - height
      element.style.translate = `${left}px ${Math.min(top, innerHeight - height - MARGIN)}px`
    }
    position()
    const observer = new ResizeObserver(position)
    observer.observe(element)
    addEventListener('scroll', position, true)
    addEventListener('resize', position)
    return () => {
      observer.disconnect()
      removeEventListener('scroll', position, true)
      removeEventListener('resize', position)
    }
  }, [anchor])
  return createPortal(
    <div
      ref={popoverRef}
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
