// One scan: pings, and the tables that they refresh: this machine's neighbours and the routers'.
import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { rangeSize } from '../ledger/index.js'
import { Findings, type Sighting } from './findings.js'
import { PING_TIMEOUT_MS, ping, readNeighbours } from './programs.js'
import type { SnmpAccess } from './snmp-access.js'
import { isAttached, ownAddresses, type Piece, piecesOf, type Target } from './targets.js'

export type ScanOptions = {
  readonly targets: readonly Target[]
  readonly routers: readonly { readonly host: string; readonly access: SnmpAccess }[]
  /** Between two pings. */
  readonly intervalMs: number
}

export type ScanEvents = {
  readonly signal: AbortSignal
  /** Each address comes once. */
  readonly onSightings: (sightings: readonly Sighting[]) => void
  /** A step begins. If all goes as expected, it takes the scan from one share of 1 to another in `ms`. */
  readonly onStep: (step: { from: number; to: number; ms: number }) => void
  /** The text may come from the network. */
  readonly warn: (text: string) => void
}

/** By then the kernel has probed each stale neighbour that was pinged: it waits 5 s, and asks 3 times. */
const NEIGHBOUR_WAIT_MS = 9000
/** Linux calls a neighbour reachable for 15 to 45 s, so a table is read this often while the pings go on. */
const TABLE_PAUSE_MS = 8000
/** A table that is slow to read is left alone so many times as long, to spare the router. */
const PAUSE_PER_READ = 3
/** fping sleeps a little longer than it is told. */
const PING_SLACK_MS = 0.2

/** @returns whether every source worked @throws the signal's reason */
export async function scan(options: ScanOptions, events: ScanEvents): Promise<boolean> {
  const { targets, routers, intervalMs } = options
  const { signal, onSightings, onStep, warn } = events
  const findings = new Findings(targets, warn)
  const failed = new Set<string>()
  const ask = async (source: string, work: () => Promise<void>): Promise<void> => {
    if (failed.has(source)) return
    await work().catch(error => {
      signal.throwIfAborted()
      failed.add(source)
      warn(`${source}: ${error.message}`)
    })
  }
  const askNeighbours = (waitMs: number) =>
    ask('neighbour table', async () => {
      await sleep(waitMs, undefined, { signal })
      findings.addRows(await readNeighbours(signal), 'neighbor')
    })
  const routerReads = routers.map(
    ({ host, access }) =>
      () =>
        ask(`router ${host}`, async () => {
          const { readRouterTable } = await import('./router-table.js')
          findings.addRows(await readRouterTable(host, access), 'snmp')
        }),
  )

  // This machine is in no table of its own.
  findings.addRows(
    ownAddresses().map(({ address, mac }) => ({ ip: address, mac, isFresh: false })),
    'neighbor',
  )
  const pieces = targets.flatMap(piecesOf)
  const totalMs = pieces.reduce((sum, piece) => sum + expectedMs(piece, intervalMs), 0)
  // When an address answers, those this far before it have answered or timed out.
  const lag = BigInt(Math.ceil(PING_TIMEOUT_MS / intervalMs))
  const pingAll = async () => {
    let doneMs = 0
    for (const piece of pieces) {
      const ms = expectedMs(piece, intervalMs)
      onStep({ from: doneMs / totalMs, to: (doneMs + ms) / totalMs, ms })
      doneMs += ms
      const awaitsMacs = piece.isAttached || routers.length > 0
      await ask('ping', () =>
        ping(piece, { intervalMs, signal }, address => {
          findings.addAnswer(address)
          if (!awaitsMacs) onSightings(findings.takeBlocks(piece.first - 1n, address - lag))
        }),
      )
      if (piece.isAttached) await askNeighbours(failed.has('ping') ? 0 : NEIGHBOUR_WAIT_MS)
    }
  }
  const neighbourReads = pieces.some(piece => piece.isAttached) ? [() => askNeighbours(0)] : []
  await repeatDuring(pingAll(), [...neighbourReads, ...routerReads])
  if (targets.some(target => target.family === 6 && isAttached(target))) await askNeighbours(0)
  for (const read of routerReads) await read()
  if (findings.awaitsProbes) {
    await sleep(NEIGHBOUR_WAIT_MS, undefined, { signal }).catch(() => signal.throwIfAborted())
    for (const read of routerReads) await read()
  }
  onSightings(findings.takeRest())
  return failed.size === 0
}

/** Repeats each read, with pauses, until the work has ended. */
async function repeatDuring(
  work: Promise<void>,
  reads: readonly (() => Promise<void>)[],
): Promise<void> {
  const ended = new AbortController()
  // Each read listens, and there may be any number of routers.
  setMaxListeners(0, ended.signal)
  const repeat = async (read: () => Promise<void>) => {
    let pauseMs = TABLE_PAUSE_MS
    while (await sleep(pauseMs, true, { signal: ended.signal }).catch(() => false)) {
      const startedMs = performance.now()
      await read()
      pauseMs = Math.max(TABLE_PAUSE_MS, PAUSE_PER_READ * (performance.now() - startedMs))
    }
  }
  await Promise.all([work.finally(() => ended.abort()), ...reads.map(repeat)])
}

function expectedMs(piece: Piece, intervalMs: number): number {
  const pingMs = Number(rangeSize(piece)) * (intervalMs + PING_SLACK_MS) + PING_TIMEOUT_MS
  return pingMs + (piece.isAttached ? NEIGHBOUR_WAIT_MS : 0)
}
