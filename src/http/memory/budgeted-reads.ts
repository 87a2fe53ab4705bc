// Keeps reads within the memory budget. The size of a response is known only once its rows are read, so a read counts
// its bytes as it goes. If they do not fit, it drops them, waits for room while it holds nothing, and starts again.
import { approximateBytes, LOCAL_READ, type View } from '../../service/index.js'
import type { Call } from '../call.js'
import { PAGE_LIMIT_MAX } from '../options.js'
import { ClientGone } from '../request/body.js'
import { NeedsMemory } from './request-memory.js'

/** A page of more rows than this waits for memory before it reads any. */
const SMALL_PAGE_ROWS_MAX = 200
/** A page of more rows than this may take long enough to delay other requests, so it waits for its turn. */
const PROMPT_PAGE_ROWS_MAX = 100
/** Reserved in advance for each row of a large page. It limits how many pages are being read at the same time. */
const EXPECTED_ROW_BYTES = 8 << 10
/** While a response is built, a row exists as read, as presented and as JSON. */
const COPIES_OF_ROW = 3
/** A read that ran out of memory had not finished, so it asks for more than it had reached. */
const RETRY_FACTOR = 2
/** The names that the APIs have for the size of a page. */
const PAGE_SIZE_PARAMETER = /[?&](?:limit|size|page_size)=(\d+)/

/** Reserves memory for a large page. @returns null if the request asks for none */
export function admitRead(call: Call): Promise<void> | null {
  const rows = pageRowsOf(call) ?? 0
  call.needsTurn = rows > PROMPT_PAGE_ROWS_MAX
  if (rows <= SMALL_PAGE_ROWS_MAX) return null
  return call.memory.waitFor(rows * EXPECTED_ROW_BYTES, call.memory.waitMs)
}

/**
 * Repeats a read for as long as it fails for lack of memory and may still wait.
 * @param failure what the first attempt threw @throws ServiceRefused memory-budget-used, or any other failure
 */
export async function repeatWithMemory(
  call: Call,
  failure: unknown,
  attempt: () => Promise<void>,
): Promise<void> {
  const { app, startedMs } = call
  for (let error = failure; ;) {
    if (!(error instanceof NeedsMemory && call.isRepeatable)) throw error
    const remainingMs = startedMs + call.memory.waitMs - app.clock.monotonicMs()
    if (remainingMs <= 0) throw app.service.memory.refuse()
    await call.memory.waitFor(error.bytes * RETRY_FACTOR, remainingMs)
    call.needsTurn = true
    try {
      return await attempt()
    } catch (nextError) {
      error = nextError
    }
  }
}

/** Waits behind other large reads. Call it once the state is recent enough. @throws GatewayError, Refused, ClientGone */
export async function awaitTurn(call: Call): Promise<View> {
  call.needsTurn = false
  await call.app.service.heavyWork.turn('page')
  if (call.response.destroyed) throw new ClientGone('The client closed the connection.')
  // The state may have moved on, so the revision and the caller are checked again.
  return call.access.read(LOCAL_READ)
}

/** Counts the rows that a read keeps while it pauses, assuming that it keeps at most a page. @throws NeedsMemory */
export function countKeptRows(call: Call, sample: unknown, count: number): void {
  if (!call.isRepeatable) return
  const rows = Math.min(count, pageRowsOf(call) ?? SMALL_PAGE_ROWS_MAX)
  call.memory.need(rows * approximateBytes(sample) * COPIES_OF_ROW)
}

/** Counts the JSON of a row that is kept until it is joined with the others. @throws NeedsMemory */
export function counted(call: Call, json: string): string {
  call.memory.add(json.length * 2)
  return json
}

/** @returns null if the request names no page size */
function pageRowsOf({ request }: Call): number | null {
  const digits = PAGE_SIZE_PARAMETER.exec(request.url ?? '')?.[1]
  if (digits === undefined) return null
  // For NetBox, a limit of 0 means the largest page.
  return Math.min(Number(digits) || PAGE_LIMIT_MAX, PAGE_LIMIT_MAX)
}
