import { type MouseEvent, type PointerEvent, useEffect, useRef } from 'react'
import type { SelectHandler } from './AddressGrid'
import type { Range } from './GridRow'
import { setHot } from './hot'

type Grid = {
  readonly picked: Range | undefined
  readonly onPick: SelectHandler
  readonly onFocus: (address: bigint) => void
}
type Drag = { readonly from: bigint; readonly to: bigint }

/** A click or tap selects one address. Dragging selects a contiguous range, like selecting text. */
export function useGridPointer({ picked, onPick, onFocus }: Grid) {
  // A ref rather than state, because the button may be released before React renders.
  const drag = useRef<Drag>(undefined)
  const pick = (next: Drag, isDone: boolean): void => {
    const { from, to } = next
    onPick(from < to ? { first: from, last: to } : { first: to, last: from }, isDone)
  }
  const latest = useRef(pick)
  latest.current = pick
  useEffect(() => {
    const letGo = (): void => {
      const done = drag.current
      drag.current = undefined
      if (done) latest.current(done, true)
    }
    window.addEventListener('pointerup', letGo)
    return () => window.removeEventListener('pointerup', letGo)
  }, [])
  return {
    onPointerDown: (event: PointerEvent): void => {
      const at = addressAt(event.target)
      if (at === undefined || event.button !== 0 || event.pointerType === 'touch') return
      drag.current = { from: event.shiftKey && picked ? picked.first : at, to: at }
      onFocus(at)
    },
    onPointerMove: (event: PointerEvent): void => {
      const at = addressAt(event.target)
      setHot(at)
      if (!drag.current || at === undefined || drag.current.to === at) return
      drag.current = { from: drag.current.from, to: at }
      pick(drag.current, false)
    },
    onPointerLeave: (): void => setHot(undefined),
    /** For touch and screen readers. The pointer handlers above cover the mouse. */
    onClick: (event: MouseEvent): void => {
      const at = addressAt(event.target)
      const { pointerType } = event.nativeEvent as unknown as { pointerType?: string }
      if (at !== undefined && pointerType !== 'mouse') pick({ from: at, to: at }, true)
    },
  }
}

function addressAt(target: EventTarget): bigint | undefined {
  const at = (target as HTMLElement).closest?.<HTMLElement>('[data-at]')?.dataset.at
  return at === undefined ? undefined : BigInt(at)
}
