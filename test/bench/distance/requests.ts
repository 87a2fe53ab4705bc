// The requests of the distance benchmark. The client is always next to the node that it calls.
import { setTimeout as sleep } from 'node:timers/promises'
import { call } from '../../system/http.js'
import { type Cluster, LARGE_WRITE_BYTES, type Request } from './clusters.js'

export const PAUSE_MS_MAX = 60_000

/** @returns the latency in ms, or Infinity if the request failed */
export async function timeRequest(url: string, { path, body }: Request): Promise<number> {
  const startedMs = performance.now()
  const options = body === undefined ? {} : { method: 'POST', body }
  const answer = await call(url, path, options).catch(() => null)
  return answer !== null && answer.status < 300 ? performance.now() - startedMs : Infinity
}

/**
 * Starts a write at every interval without waiting for earlier ones, so that the result does not depend on how long
 * a system holds on to a write that it sent to a dead leader.
 * @returns ms until the first write succeeded, or Infinity if none did within PAUSE_MS_MAX
 */
export async function timeUntilWritable(
  cluster: Cluster,
  { nodeId, intervalMs }: { readonly nodeId: number; readonly intervalMs: number },
): Promise<number> {
  const startedMs = performance.now()
  const elapsedMs = () => performance.now() - startedMs
  let pauseMs = Infinity
  while (pauseMs === Infinity && elapsedMs() < PAUSE_MS_MAX) {
    void timeRequest(cluster.url(nodeId), cluster.write).then(latencyMs => {
      if (latencyMs !== Infinity) pauseMs = Math.min(pauseMs, elapsedMs())
    })
    await sleep(intervalMs)
  }
  return pauseMs
}

/** Writes this much data through node 1. */
export async function writeBytes(cluster: Cluster, bytes: number): Promise<void> {
  for (let written = 0; written < bytes; written += LARGE_WRITE_BYTES) {
    const latencyMs = await timeRequest(cluster.url(1), cluster.largeWrite())
    if (latencyMs === Infinity) throw new Error(`${cluster.name} refused a large write`)
  }
}
