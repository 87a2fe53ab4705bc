// Closes the listening sockets when no client is connecting. On close, the kernel resets connections that are not
// accepted yet. Node cannot block new ones first, so this makes resets rare, not impossible.
import { Server } from 'node:net'
import { constants, getPriority, setPriority } from 'node:os'
import type { ServiceClock } from '../service/index.js'

/** A lull is this long without a connection that opens or closes. */
const LULL_MS = 50
/** Short, because requests are held meanwhile and a lull may never come. */
const LULL_WAIT_MAX_MS = 300
/** An event loop turn is quiet if it is shorter than this, and no connection opens or closes in it. */
const QUIET_TURN_MS = 0.05
/** The part of the time waited that is added to `QUIET_TURN_MS`, so that a slow machine has quiet turns too. */
const QUIET_TURN_GROWTH = 0.002
/** How long to wait for a quiet turn before closing anyway. */
const QUIET_WAIT_MAX_MS = 3000
/** A turn this long was probably preempted, which is less likely right after a pause. */
const SLOW_TURN_MS = 0.5
const RETRY_PAUSE_MS = 1

export type Traffic = {
  readonly clock: Pick<ServiceClock, 'monotonicMs' | 'after'>
  /** When a connection last opened or closed. */
  readonly lastChangeMs: () => number
}

/** The caller holds all new requests meanwhile. Busy clients then wait for their responses, and stop connecting. */
export async function stopListening(servers: readonly Server[], traffic: Traffic): Promise<void> {
  await waitForLull(traffic)
  const resetPriority = raisePriority()
  // Warm up on a dummy, so that compiling this code does not delay the real close.
  closeSockets([new Server()])
  await closeAfterQuietTurn(servers, traffic)
  resetPriority()
}

async function waitForLull({ clock, lastChangeMs }: Traffic): Promise<void> {
  const deadlineMs = clock.monotonicMs() + LULL_WAIT_MAX_MS
  for (;;) {
    const leftMs = Math.min(lastChangeMs() + LULL_MS, deadlineMs) - clock.monotonicMs()
    if (leftMs <= 0) return
    await new Promise<void>(resolve => clock.after(leftMs, resolve))
  }
}

/** Node accepts one connection per turn, so after a quiet turn the accept queue has just been seen empty. */
function closeAfterQuietTurn(
  servers: readonly Server[],
  { clock, lastChangeMs }: Traffic,
): Promise<void> {
  const startMs = clock.monotonicMs()
  return new Promise(resolve => {
    const beginTurn = () => setImmediate(endTurn, clock.monotonicMs())
    const endTurn = (turnStartMs: number) => {
      const waitedMs = turnStartMs - startMs
      const isUnchanged = lastChangeMs() < turnStartMs
      const turnMs = clock.monotonicMs() - turnStartMs
      const isQuiet = isUnchanged && turnMs < QUIET_TURN_MS + waitedMs * QUIET_TURN_GROWTH
      if (isQuiet || waitedMs >= QUIET_WAIT_MAX_MS) {
        closeSockets(servers)
        resolve()
      } else if (turnMs < SLOW_TURN_MS) beginTurn()
      else clock.after(RETRY_PAUSE_MS, beginTurn)
    }
    setImmediate(beginTurn)
  })
}

/** Not http.Server.close(): that first ends the idle connections, whose clients would connect again and be reset. */
function closeSockets(servers: readonly Server[]): void {
  for (const server of servers) Server.prototype.close.call(server)
}

/** Raises the process priority to avoid preemption, if permitted (root). @returns a function that restores it */
function raisePriority(): () => void {
  const before = getPriority()
  // If another server of this process has raised it, that server also restores it.
  if (before === constants.priority.PRIORITY_HIGHEST) return () => undefined
  try {
    setPriority(constants.priority.PRIORITY_HIGHEST)
  } catch {
    return () => undefined
  }
  return () => setPriority(before)
}
