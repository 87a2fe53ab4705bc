// Allocates many addresses through the bulk API.
import { call } from '../system/http.js'
import { print } from './statistics.js'

const ALLOCATIONS_PER_REQUEST = 400
const CONCURRENT_REQUESTS = 4

/** @param requestFieldsOf returns the request fields of the nth allocation, counted from 0 */
export async function fill(
  url: string,
  count: number,
  requestFieldsOf: (n: number) => object,
  headers: Record<string, string> = {},
): Promise<void> {
  const begunMs = performance.now()
  let next = 0
  const client = async (): Promise<void> => {
    while (next < count) {
      const from = next
      next = Math.min(count, from + ALLOCATIONS_PER_REQUEST)
      const steps = Array.from({ length: next - from }, (_, n) => ({
        allocate: requestFieldsOf(from + n),
      }))
      const { status, body } = await call(url, '/api/v1/allocations/bulk', {
        method: 'POST',
        body: { steps },
        headers,
      })
      if (status >= 300) throw new Error(`bulk: ${status} ${JSON.stringify(body)}`)
    }
  }
  await Promise.all(Array.from({ length: CONCURRENT_REQUESTS }, client))
  print(`${count} addresses in ${((performance.now() - begunMs) / 1000).toFixed(1)} s`)
}
