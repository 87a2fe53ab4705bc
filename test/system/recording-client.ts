// A test client that allocates, reads and releases, and records its history for the linearizability check. If the
// connection breaks or the node is still starting, it retries on the next node.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ListedAllocation, Operation } from '../history/operation.js'
import { type HistoryRecorder, revisionOf } from '../history/recorder.js'
import { notInService } from './http.js'

/** The pause after a full round in which no node answered. */
const ALL_BROKEN_PAUSE_MS = 50
/** How many of its own allocations a client remembers for releasing. */
const OWN_MAX = 20
/** How many recent allocations of all clients are remembered for reading. */
const SHARED_MAX = 50

export type RecordingTask = {
  readonly client: number
  readonly urls: readonly string[]
  readonly networkId: string
  readonly recorder: HistoryRecorder
  readonly random: () => number
  /** Allocations that any client may read. A `ListedAllocation` is an allocation's id and address. */
  readonly shared: ListedAllocation[]
}

type Reply = { readonly status: number; readonly headers: Headers; readonly body: unknown }

/** @returns the error responses; tests expect none */
export async function recordUntil(signal: AbortSignal, task: RecordingTask): Promise<string[]> {
  const failures: string[] = []
  const ownAllocations: ListedAllocation[] = []
  while (!signal.aborted) {
    const roll = task.random()
    if (roll < 0.4 || ownAllocations.length === 0) await allocate(task, ownAllocations, failures)
    else if (roll < 0.8) await read(task, failures)
    else await release(task, ownAllocations.shift() as ListedAllocation, failures)
    if (ownAllocations.length > OWN_MAX) ownAllocations.shift()
  }
  return failures
}

async function allocate(
  task: RecordingTask,
  ownAllocations: ListedAllocation[],
  failures: string[],
): Promise<void> {
  const path = '/api/v1/allocations'
  const { reply, times } = await sendWithRetry(task, path, { network_id: task.networkId })
  if (reply.status !== 201) {
    failures.push(`${reply.status} ${JSON.stringify(reply.body)}`)
    if (mayHaveHappened(reply)) task.recorder.add({ ...unknownOutcome(times), op: 'allocate' })
    return
  }
  const { id, ip } = reply.body as ListedAllocation
  ownAllocations.push({ id, ip })
  task.shared.push({ id, ip })
  if (task.shared.length > SHARED_MAX) task.shared.shift()
  task.recorder.add({ ...times, op: 'allocate', outcome: 'ok', answer: { id, ip } })
}

async function release(
  task: RecordingTask,
  { id }: ListedAllocation,
  failures: string[],
): Promise<void> {
  const { reply, times } = await sendWithRetry(task, `/api/v1/allocations/${id}/release`, {})
  if (reply.status === 204) task.recorder.add({ ...times, op: 'release', outcome: 'ok', id })
  else failures.push(`${reply.status} ${JSON.stringify(reply.body)}`)
  if (mayHaveHappened(reply)) task.recorder.add({ ...unknownOutcome(times), op: 'release', id })
}

/** Such a write is a failure, but belongs in the history: without it, a right history would seem wrong as well. */
function mayHaveHappened({ status }: Reply): boolean {
  // Even if this node changed nothing, an attempt whose connection broke may have.
  return status === 503
}

function unknownOutcome({ network, client, from }: CommonFields) {
  return { network, client, from, to: null, outcome: 'unknown' } as const
}

async function read(task: RecordingTask, failures: string[]): Promise<void> {
  const { shared, random, recorder } = task
  const chosen = shared[Math.floor(random() * shared.length)]
  if (chosen === undefined) return
  const { id } = chosen
  const { reply, times } = await sendWithRetry(
    task,
    `/api/v1/allocations/${id}?level=linearizable`,
    null,
  )
  if (reply.status === 404) recorder.add({ ...times, op: 'read', outcome: 'ok', id, answer: null })
  else if (reply.status === 200) {
    const active = (reply.body as { status: string }).status === 'allocated'
    recorder.add({ ...times, op: 'read', outcome: 'ok', id, answer: { active } })
  } else failures.push(`${reply.status} ${JSON.stringify(reply.body)}`)
}

/** The fields that every recorded operation has. `from` and `to` are its start and end times. */
type CommonFields = Pick<Operation, 'network' | 'client' | 'from'> & {
  readonly to: number
  readonly revision: number
}

/** Tries one node after another, with the same idempotency key, until one responds. @param body null for a GET */
async function sendWithRetry(
  task: RecordingTask,
  path: string,
  body: object | null,
): Promise<{ reply: Reply; times: CommonFields }> {
  const { client, recorder, urls, networkId: network } = task
  const key = randomUUID()
  const from = recorder.now()
  for (let attempt = 0; ; attempt++) {
    const reply = await attemptAt(`${urls[(client + attempt) % urls.length]}${path}`, key, body)
    if (reply !== null) {
      const times = {
        network,
        client,
        from,
        to: recorder.now(),
        revision: revisionOf(reply.headers),
      }
      return { reply, times }
    }
    if ((attempt + 1) % urls.length === 0) await sleep(ALL_BROKEN_PAUSE_MS)
  }
}

/** @returns null when the connection broke, or the node is not in service yet */
async function attemptAt(url: string, key: string, body: object | null): Promise<Reply | null> {
  try {
    const response = await fetch(url, {
      ...(body === null
        ? {}
        : {
            method: 'POST',
            headers: { 'content-type': 'application/json', 'idempotency-key': key },
            body: JSON.stringify(body),
          }),
    })
    const text = await response.text()
    if (notInService(response.status, text)) return null
    return {
      status: response.status,
      headers: response.headers,
      body: text === '' ? null : JSON.parse(text),
    }
  } catch {
    return null
  }
}

/** Ends a history by recording the allocation list of every node. */
export async function recordLists(task: Omit<RecordingTask, 'random' | 'shared'>): Promise<void> {
  const { client, recorder, urls, networkId: network } = task
  for (const url of urls) {
    const from = recorder.now()
    const response = await fetch(`${url}/api/v1/allocations?network_id=${network}`)
    const listed = (await response.json()) as ListedAllocation[]
    const answer = listed.map(({ id, ip }) => ({ id, ip }))
    const revision = revisionOf(response.headers)
    const times = { network, client, from, to: recorder.now(), revision }
    recorder.add({ ...times, op: 'list', outcome: 'ok', answer })
  }
}
