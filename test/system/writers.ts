// Runs many allocating clients at once, spread over the nodes, and checks that nothing they were given is lost.
import type { Test } from 'tap'
import {
  type AcknowledgedAllocation,
  allocateUntil,
  type ClientReport,
} from './allocating-client.js'
import { listAllocations, stateHashes } from './cluster-queries.js'
import { until } from './until.js'

/**
 * A `pauseMs` for writers that accompany a test. Without a pause they take all processor time while the test waits for
 * a node to start, and so prolong that wait.
 */
export const STEADY_PAUSE_MS = 200

export type Writers = {
  /** Waits until so many further writes are acknowledged. */
  waitForMore(writes: number): Promise<void>
  /** Runs `act` once the clients write without pauses, so that a fault meets requests in flight. */
  atFullSpeed<T>(act: () => Promise<T>): Promise<T>
  /** Waits for the requests in flight. @returns one report per client */
  stop(): Promise<readonly ClientReport[]>
}

export function startWriters(options: {
  readonly urls: readonly string[]
  readonly networkId: string
  readonly clients: number
  /** Between two writes of a client; default: none. */
  readonly pauseMs?: number
}): Writers {
  const { clients, ...task } = options
  const controller = new AbortController()
  let acknowledged = 0
  let isRushing = false
  const onAllocated = () => acknowledged++
  const running = Array.from({ length: clients }, (_, position) =>
    allocateUntil(controller.signal, {
      ...task,
      first: position % task.urls.length,
      onAllocated,
      isRushing: () => isRushing,
    }),
  )
  async function waitForMore(writes: number): Promise<void> {
    const goal = acknowledged + writes
    await until(`${writes} more writes are acknowledged`, async () => acknowledged >= goal)
  }
  return {
    waitForMore,
    async atFullSpeed(act) {
      isRushing = true
      try {
        await waitForMore(2 * clients)
        return await act()
      } finally {
        isRushing = false
      }
    },
    stop() {
      controller.abort()
      return Promise.all(running)
    },
  }
}

/** Checks that no address is allocated twice, every node has all acknowledged allocations, and the states are equal. */
export async function checkNothingLost(
  t: Test,
  urls: readonly string[],
  acknowledged: readonly Pick<AcknowledgedAllocation, 'id' | 'ip'>[],
): Promise<void> {
  t.ok(acknowledged.length > 0, 'addresses were allocated')
  t.equal(new Set(acknowledged.map(({ ip }) => ip)).size, acknowledged.length, 'no address twice')
  for (const url of urls) {
    const live = new Map((await listAllocations(url)).map(({ id, ip }) => [id, ip]))
    const missing = acknowledged.filter(({ id, ip }) => live.get(id) !== ip)
    t.same(missing, [], `everything acknowledged is on ${url}`)
    t.equal(new Set(live.values()).size, live.size, `no address twice on ${url}`)
  }
  const hashes = await stateHashes(urls)
  t.equal(new Set(hashes).size, 1, `equal states: ${hashes.join(' ')}`)
}
