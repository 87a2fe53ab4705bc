// Makes a real store slow or failing where a test needs it.
import { type Scans, SearchIndexBusyError } from '../../src/store/index.js'
import type { Harness } from './harness.js'

/** Lists await `hook` before they hand over each slice of 500 rows. It replaces any earlier hook. */
export function beforeEachSlice({ gateway }: Harness, hook: () => Promise<void>): void {
  const { scans } = gateway.store
  const real: Scans = Object.getPrototypeOf(scans)
  for (const name of ['allocations', 'blocks', 'numbers', 'pools'] as const)
    scans[name] = async function* (...args: unknown[]) {
      for await (const slice of Reflect.apply(real[name], scans, args)) {
        await hook()
        yield slice
      }
    }
}

/** From now on every search is told that the index is being built, and is 40 % done. */
export function makeSearchIndexBusy({ gateway }: Harness): void {
  const refuse = (): Promise<never> => Promise.reject(new SearchIndexBusyError(40))
  Object.defineProperty(gateway.store, 'searchIndex', {
    value: new Proxy({}, { get: () => refuse }),
  })
}
