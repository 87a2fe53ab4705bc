// The hovered or focused address. Kept outside React state, so moving over the grid does not re-render the grid.
import { useSyncExternalStore } from 'react'
import { makeStore } from '../../api/store'

const hovered = makeStore<bigint | undefined>(undefined)
export const setHovered = hovered.set
export const useHovered = hovered.use

/** Whether the hovered address is in the range. The caller re-renders only when the result changes. */
export function useIsHovered(first: bigint, last: bigint): boolean {
  return useSyncExternalStore(hovered.subscribe, () => {
    const address = hovered.get()
    return address !== undefined && first <= address && address <= last
  })
}
