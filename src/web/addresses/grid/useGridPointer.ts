import { type MouseEvent, type PointerEvent, useEffect, useRef } from 'react'
import type { SelectHandler } from './AddressGrid'
import type { Range } from './GridRow'
import { setHovered } from './hover'

type Options = {
  readonly selected: Range | undefined
  readonly onSelect: SelectHandler
  readonly onFocus: (address: bigint) => void
}
type Drag = { readonly from: bigint; readonly to: bigint }

/** A click or tap selects one address. Dragging selects a contiguous range, like selecting text. */
export function useGridPointer({ selected, onSelect, onFocus }: Options) {
  // A ref rather than state, because the button may be released before React renders.
  const drag = useRef<Drag>(undefined)
  const select = (next: Drag, isDone: boolean): void => {
    const { from, to } = next
    onSelect(from < to ? { first: from, last: to } : { first: to, last: from }, isDone)
  }
  const latestSelect = useRef(select)
  latestSelect.current = select
  useEffect(() => {
    const endDrag = (): void => {
      const finishedDrag = drag.current
      drag.current = undefined
      if (finishedDrag) latestSelect.current(finishedDrag, true)
    }
    window.addEventListener('pointerup', endDrag)
    return () => window.removeEventListener('pointerup', endDrag)
  }, [])
  return {
    onPointerDown: (event: PointerEvent): void => {
      const address = addressAt(event.target)
      if (address === undefined || event.button !== 0 || event.pointerType === 'touch') return
      drag.current = { from: event.shiftKey && selected ? selected.first : address, to: address }
      onFocus(address)
    },
    onPointerMove: (event: PointerEvent): void => {
      const address = addressAt(event.target)
      setHovered(address)
      if (!drag.current || address === undefined || drag.current.to === address) return
      drag.current = { from: drag.current.from, to: address }
      select(drag.current, false)
    },
    onPointerLeave: (): void => setHovered(undefined),
    /** For touch and screen readers. The pointer handlers above cover the mouse. */
    onClick: (event: MouseEvent): void => {
      const address = addressAt(event.target)
      const { pointerType } = event.nativeEvent as unknown as { pointerType?: string }
      if (address !== undefined && pointerType !== 'mouse')
        select({ from: address, to: address }, true)
    },
  }
}

function addressAt(target: EventTarget): bigint | undefined {
  const address = (target as HTMLElement).closest?.<HTMLElement>('[data-at]')?.dataset.at
  return address === undefined ? undefined : BigInt(address)
}
