// Allocates many addresses through the bulk API.
import { call } from '../system/http.js'
import { print } from './figures.js'

const BULK_STEPS = 400
const BULKS_AT_ONCE = 4

/** @param factsOf returns the request fields of the nth allocation, counted from 0 */
export async function fill(
  url: string,
  count: number,
  factsOf: (n: number) => object,
): Promise<void> {
  const begunMs = performance.now()
  let next = 0
  const client = async (): Promise<void> => {
    while (next < count) {
      const from = next
      next = Math.min(count, from + BULK_STEPS)
      const steps = Array.from({ length: next - from }, (_, n) => ({ allocate: factsOf(from + n) }))
      const { status, body } = await call(url, '/api/v1/allocations/bulk', {
        method: 'POST',
        body: { steps },
      })
      if (status >= 300) throw new Error(`bulk: ${status} ${JSON.stringify(body)}`)
    }
  }
  await Promise.all(Array.from({ length: BULKS_AT_ONCE }, client))
  print(`${count} addresses in ${((performance.now() - begunMs) / 1000).toFixed(1)} s`)
}
