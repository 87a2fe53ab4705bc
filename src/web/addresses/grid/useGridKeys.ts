import { type KeyboardEvent, useEffect, useRef } from 'react'
import type { Network } from '../../networks/tree/tree'
import type { LoadedAddresses } from '../queries'
import type { SelectHandler } from './AddressGrid'
import type { Range } from './GridRow'
import { setHovered } from './hover'
import { ADDRESSES_PER_PAGE } from './lines'

type Options = {
  readonly network: Network
  readonly loaded: LoadedAddresses
  readonly lowestFree: bigint | undefined
  readonly columns: number
  readonly selected: Range | undefined
  readonly onSelect: SelectHandler
  /** Scrolls to the address and focuses its cell. */
  readonly goTo: (address: bigint) => void
}

/**
 * Arrow keys move, and extend the selection with Shift. Enter allocates or opens an address, Escape deselects, and `n`
 * jumps to the next free address. Page Up and Page Down move by 256 addresses (`ADDRESSES_PER_PAGE`).
 */
export function useGridKeys(grid: Options) {
  const { network, loaded, lowestFree, columns, selected, onSelect, goTo } = grid
  // A ref rather than state, because the next key may arrive before React renders.
  const focus = useRef(network.start)
  /** Where the Shift selection started. */
  const anchor = useRef<bigint>(undefined)
  useEffect(() => {
    if (!selected) anchor.current = undefined
  }, [selected])
  const steps: { readonly [key: string]: bigint } = {
    ArrowLeft: -1n,
    ArrowRight: 1n,
    ArrowUp: BigInt(-columns),
    ArrowDown: BigInt(columns),
    PageUp: -ADDRESSES_PER_PAGE,
    PageDown: ADDRESSES_PER_PAGE,
  }
  const move = (to: bigint): void => {
    focus.current = to
    goTo(to)
  }
  const moveBy = (step: bigint, isExtended: boolean): void => {
    const from = focus.current
    const destination = from + step
    if (destination < network.start || destination >= network.end) return
    move(destination)
    setHovered(destination)
    if (!isExtended) {
      anchor.current = undefined
      return
    }
    anchor.current ??= from
    const anchorAddress = anchor.current
    onSelect(
      anchorAddress < destination
        ? { first: anchorAddress, last: destination }
        : { first: destination, last: anchorAddress },
      false,
    )
  }
  const nextFree = (from: bigint): bigint | undefined => {
    const found = loaded.taken.nextFree(from, network.end)
    if (found === undefined || loaded.isLoaded(found)) return found
    // What is not loaded only looks free.
    return lowestFree !== undefined && lowestFree > found ? lowestFree : found
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const { at: cellAddress } = (event.target as HTMLElement).dataset
    if (cellAddress === undefined || event.ctrlKey || event.metaKey) return
    const step = steps[event.key]
    const focused = focus.current
    if (step !== undefined) moveBy(step, event.shiftKey)
    else if (event.key === 'n') move(nextFree(focused + 1n) ?? focused)
    else if (event.key === 'Escape' && selected) {
      anchor.current = undefined
      onSelect(undefined, true)
    } else if (event.key === 'Enter' || event.key === ' ') {
      const isRange = selected !== undefined && selected.first !== selected.last
      onSelect(isRange ? selected : { first: focused, last: focused }, true)
    } else return
    event.preventDefault()
  }
  /** Tracks the focused cell, however it received focus. */
  const onFocus = ({ target }: { readonly target: EventTarget }): void => {
    const { at: cellAddress } = (target as HTMLElement).dataset
    if (cellAddress !== undefined) focus.current = BigInt(cellAddress)
  }
  const onPointerDownCapture = (): void => {
    anchor.current = undefined
  }
  return { onKeyDown, onFocus, onPointerDownCapture }
}
