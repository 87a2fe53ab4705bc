// Allocates new names at a fixed rate while something else is measured.
import { setTimeout as sleep } from 'node:timers/promises'
import { RawClient, requestBytes } from './raw-client.js'
import { print } from './statistics.js'

type Pace = { readonly url: string; readonly networkId: string; readonly perSecond: number }

/** Enough to keep the pace when a busy node takes a tenth of a second. */
const CLIENTS = 10
let nameCount = 0

/** Prints the rate that was reached. @throws if an allocation fails */
export async function whileAllocating<Result>(
  { url, networkId, perSecond }: Pace,
  work: () => Promise<Result>,
): Promise<Result> {
  const target = new URL('/api/v1/allocations', url)
  const startMs = performance.now()
  let [plannedCount, doneCount, isOver] = [0, 0, false]
  const client = async (): Promise<void> => {
    const connection = await RawClient.open(target)
    for (;;) {
      await sleep(Math.max(0, startMs + (1000 * plannedCount++) / perSecond - performance.now()))
      if (isOver) return connection.close()
      const body = { network_id: networkId, hostname: `new${nameCount++}` }
      const answer = await connection.ask(requestBytes('POST', target, body))
      if (answer instanceof Error) throw answer
      if (answer.status !== 201) throw new Error(`${target}: ${answer.status} ${answer.body}`)
      doneCount += 1
    }
  }
  const working = work().finally(() => {
    isOver = true
    print(`  (${Math.round((1000 * doneCount) / (performance.now() - startMs))} allocations/s)`)
  })
  const [result] = await Promise.all([working, ...Array.from({ length: CLIENTS }, client)])
  return result
}
