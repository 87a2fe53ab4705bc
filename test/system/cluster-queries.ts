// Test helpers that query nodes for their allocations, state hash, applied index and metrics.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { type Allocation, call } from './http.js'
import { until } from './until.js'

export async function listAllocations(url: string): Promise<Allocation[]> {
  // A busy node may answer 503, which tells a client to try again.
  const { status, body } = await until(`${url} lists its allocations`, async () => {
    const answer = await call(url, '/api/v1/allocations')
    return answer.status === 503 ? null : answer
  })
  if (status !== 200) throw new Error(`${url} answered ${status}: ${JSON.stringify(body)}`)
  return body as Allocation[]
}

/** @returns a function that lists a node's allocations, without those that exist now */
export async function trackNewAllocations(
  url: string,
): Promise<(nodeUrl: string) => Promise<Allocation[]>> {
  const existing = new Set((await listAllocations(url)).map(({ id }) => id))
  return async nodeUrl => (await listAllocations(nodeUrl)).filter(({ id }) => !existing.has(id))
}

type StateHash = { readonly applied_index: number; readonly hash: string }

/** The nodes' state hashes at the same applied index. @throws if they do not reach the same index within 20 s */
export async function stateHashes(urls: readonly string[]): Promise<string[]> {
  const deadline = Date.now() + 20_000
  for (;;) {
    const answers = await Promise.all(
      urls.map(async url => {
        const response = await fetch(`${url}/api/v1/cluster/state-hash`)
        return (await response.json()) as StateHash
      }),
    )
    if (new Set(answers.map(answer => answer.applied_index)).size === 1) {
      return answers.map(answer => answer.hash)
    }
    if (Date.now() > deadline) throw new Error(`the nodes stay apart: ${JSON.stringify(answers)}`)
    await sleep(100)
  }
}

/** A node's applied index. */
export async function appliedIndexOf(url: string): Promise<number> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { applied_index: number }).applied_index
}

/** Waits until the entry has left the log of each node, which also takes a checkpoint of its state. */
export async function untilCompacted(urls: readonly string[], index: number): Promise<void> {
  for (const url of urls)
    await until(
      `${url} has compacted its log beyond entry ${index}`,
      async () => (await appliedIndexOf(url)) - (await metricOf(url, 'raft_log_entries')) > index,
    )
}

/** The command version in use, as far as the node has applied the log. */
export async function commandVersionOf(url: string): Promise<number> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { command_version: number }).command_version
}

/** After an upgrade: waits until the rules of this build are in force on these nodes. */
export async function untilNewestVersion(urls: readonly string[]): Promise<void> {
  for (const url of urls)
    await until(
      `${url} uses command version ${COMMAND_VERSION}`,
      async () => (await commandVersionOf(url)) === COMMAND_VERSION,
    )
}

/** Waits for the nodes' own next comparison of their states, which must find no difference. */
export async function checkStatesAgree(t: Test, urls: readonly string[]): Promise<void> {
  const index = Math.max(...(await Promise.all(urls.map(appliedIndexOf))))
  for (const url of urls)
    await until(
      `${url} has compared its state at entry ${index} or later`,
      async () => (await metricOf(url, 'state_hash_compared_index')) >= index,
    )
  for (const url of urls)
    t.equal(await metricOf(url, 'state_hash_mismatches_total'), 0, 'no mismatch')
}

/** The value of a metric without labels; the `ipam_` prefix is optional. */
export async function metricOf(url: string, name: string): Promise<number> {
  const { body } = await call(url, '/metrics')
  const line = String(body)
    .split('\n')
    .find(each => each.startsWith(`ipam_${name} `) || each.startsWith(`${name} `))
  if (line === undefined) throw new Error(`${url} has no metric ${name}`)
  return Number(line.split(' ')[1])
}
