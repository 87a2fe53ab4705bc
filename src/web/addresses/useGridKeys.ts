import { type KeyboardEvent, useEffect, useRef } from 'react'
import type { Network } from '../networks/tree'
import type { SelectHandler } from './AddressGrid'
import type { Range } from './GridRow'
import { setHot } from './hot'
import { PAGE } from './lines'
import type { Taken } from './taken'

type Grid = {
  readonly network: Network
  readonly taken: Taken
  readonly columns: number
  readonly picked: Range | undefined
  readonly onPick: SelectHandler
  readonly goTo: (address: bigint) => void
}

/**
 * Arrow keys move, and extend the selection with Shift. Enter allocates or opens an address, Escape deselects, and `n`
 * jumps to the next free address.
 */
export function useGridKeys(grid: Grid) {
  const { network, taken, columns, picked, onPick, goTo } = grid
  // A ref rather than state, because the next key may arrive before React renders.
  const focus = useRef(network.start)
  /** Where the Shift selection started. */
  const anchor = useRef<bigint>(undefined)
  useEffect(() => {
    if (!picked) anchor.current = undefined
  }, [picked])
  const steps: { readonly [key: string]: bigint } = {
    ArrowLeft: -1n,
    ArrowRight: 1n,
    ArrowUp: BigInt(-columns),
    ArrowDown: BigInt(columns),
    PageUp: -PAGE,
    PageDown: PAGE,
  }
  const move = (to: bigint): void => {
    focus.current = to
    goTo(to)
  }
  const moveBy = (step: bigint, isExtended: boolean): void => {
    const from = focus.current
    const wanted = from + step
    if (wanted < network.start || wanted >= network.end) return
    move(wanted)
    setHot(wanted)
    if (!isExtended) {
      anchor.current = undefined
      return
    }
    anchor.current ??= from
    const fixed = anchor.current
    onPick(fixed < wanted ? { first: fixed, last: wanted } : { first: wanted, last: fixed }, false)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const { at } = (event.target as HTMLElement).dataset
    if (at === undefined || event.ctrlKey || event.metaKey) return
    const step = steps[event.key]
    const here = focus.current
    if (step !== undefined) moveBy(step, event.shiftKey)
    else if (event.key === 'n') move(taken.nextFree(here + 1n, network.end) ?? here)
    else if (event.key === 'Escape' && picked) {
      anchor.current = undefined
      onPick(undefined, true)
    } else if (event.key === 'Enter' || event.key === ' ') {
      const isSeveral = picked !== undefined && picked.first !== picked.last
      onPick(isSeveral ? picked : { first: here, last: here }, true)
    } else return
    event.preventDefault()
  }
  /** Tracks the focused cell, however it received focus. */
  const onFocus = ({ target }: { readonly target: EventTarget }): void => {
    const { at } = (target as HTMLElement).dataset
    if (at !== undefined) focus.current = BigInt(at)
  }
  const onPointerDownCapture = (): void => {
    anchor.current = undefined
  }
  return { onKeyDown, onFocus, onPointerDownCapture }
}
