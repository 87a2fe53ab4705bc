// A test client that allocates addresses in a loop. If the connection breaks or the node is still starting, it retries
// on the next node with the same idempotency key.
import { randomUUID } from 'node:crypto'
import http from 'node:http'
import https from 'node:https'
import { text as readText } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { notInService } from './http.js'

/** Pause after every node has failed in a row, as all may be down for a while. */
const ALL_DOWN_PAUSE_MS = 50

export type AcknowledgedAllocation = {
  readonly id: string
  readonly ip: string
  readonly hostname: string
  readonly atMs: number
}

export type ClientReport = {
  readonly allocations: readonly AcknowledgedAllocation[]
  /** Requests repeated on another node, because the connection broke or the node was still starting. */
  readonly retries: number
  /** Error responses; tests expect none. */
  readonly failures: readonly string[]
}

export type ClientTask = {
  readonly urls: readonly string[]
  /** Index in `urls` of the first node to use. */
  readonly first: number
  readonly networkId: string
  /** Pause between two allocations; default: none. */
  readonly pauseMs?: number
  /** The pause is left out while this returns true. */
  readonly isRushing?: () => boolean
  readonly onAllocated?: (one: AcknowledgedAllocation) => void
}

export async function allocateUntil(signal: AbortSignal, task: ClientTask): Promise<ClientReport> {
  const allocations: AcknowledgedAllocation[] = []
  const failures: string[] = []
  let retries = 0
  let node = task.first
  while (!signal.aborted) {
    const key = randomUUID()
    let failedAttempts = 0
    for (;;) {
      const url = task.urls[node % task.urls.length] as string
      const answer = await allocate(url, task.networkId, key)
      if (answer.type === 'broken') {
        retries += 1
        node += 1
        failedAttempts += 1
        if (failedAttempts % task.urls.length !== 0) continue
        // All nodes are down and the test is stopping, so give up.
        if (signal.aborted) break
        await sleep(ALL_DOWN_PAUSE_MS)
        continue
      }
      if (answer.type === 'refused') failures.push(`${url}: ${answer.text}`)
      else {
        const { id, ip, hostname } = answer
        allocations.push({ id, ip, hostname, atMs: performance.now() })
        task.onAllocated?.(allocations.at(-1) as AcknowledgedAllocation)
      }
      break
    }
    if (task.pauseMs !== undefined && !task.isRushing?.()) await sleep(task.pauseMs)
  }
  return { allocations, retries, failures }
}

type Answer =
  | { readonly type: 'done'; readonly id: string; readonly ip: string; readonly hostname: string }
  | { readonly type: 'refused'; readonly text: string }
  | { readonly type: 'broken' }

async function allocate(url: string, networkId: string, key: string): Promise<Answer> {
  try {
    const body = { network_id: networkId, hostname: `host-${key.slice(0, 8)}` }
    const response = await post(`${url}/api/v1/allocations`, key, body)
    const status = response.statusCode ?? 0
    const text = await readText(response)
    if (notInService(status, text)) return { type: 'broken' }
    if (status !== 201) return { type: 'refused', text: `${status} ${text}` }
    const { id, ip, hostname } = JSON.parse(text) as Omit<AcknowledgedAllocation, 'atMs'>
    return { type: 'done', id, ip, hostname }
  } catch {
    return { type: 'broken' }
  }
}

/** Avoids `fetch`, which takes more processor time away from the nodes. */
function post(url: string, key: string, body: object): Promise<http.IncomingMessage> {
  const { request } = url.startsWith('https:') ? https : http
  const headers = { 'content-type': 'application/json', 'idempotency-key': key }
  return new Promise((resolve, reject) => {
    request(url, { method: 'POST', headers }, resolve).on('error', reject).end(JSON.stringify(body))
  })
}
