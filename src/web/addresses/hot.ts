// The address under the pointer or the focus: outside React's state, so that moving over the grid re-renders one line.
import { useSyncExternalStore } from 'react'
import { makeStore } from '../api/store'

const hot = makeStore<bigint | undefined>(undefined)
export const setHot = hot.set
export const useHot = hot.use

/** Whether it lies there; those for whom that stays the same are not drawn. */
export function useIsHot(first: bigint, last: bigint): boolean {
  return useSyncExternalStore(hot.subscribe, () => {
    const at = hot.get()
    return at !== undefined && first <= at && at <= last
  })
}
