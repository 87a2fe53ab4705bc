// The hovered or focused address. Kept outside React state, so moving over the grid re-renders only one line.
import { useSyncExternalStore } from 'react'
import { makeStore } from '../api/store'

const hot = makeStore<bigint | undefined>(undefined)
export const setHot = hot.set
export const useHot = hot.use

/** Whether the hovered address is in the range. The caller re-renders only when the result changes. */
export function useIsHot(first: bigint, last: bigint): boolean {
  return useSyncExternalStore(hot.subscribe, () => {
    const at = hot.get()
    return at !== undefined && first <= at && at <= last
  })
}
