// Replaying the same log must give the same results and state, with or without restarts.
import * as fc from 'fast-check'
import { Ledger, type LogEntryStamp, type Outcome, type Request } from '../../src/ledger/index.js'
import { runs } from '../support/depth.js'
import { MemoryRows } from '../support/memory-rows.js'
import { t } from '../support/tap.js'
import { History } from './history.js'
import { histories } from './model-requests.js'
import { GENESIS, World } from './world.js'

/** `at` is the entry's log index and timestamp. */
type Entry = { readonly request: Request; readonly at: LogEntryStamp }

/** Plays a random sequence of requests. Returns the log, the outcomes, the state and query results (`seen`). */
function playAndRecord(steps: Parameters<History['play']>[0]) {
  // false: the genesis command is not applied here but sent below, so that it is in the log.
  const world = new World(false)
  const log: Entry[] = []
  const outcomes: Outcome[] = []
  const send = (request: Request) => {
    outcomes.push(world.apply(request))
    log.push({ request, at: { revision: world.revision, timeMs: world.timeMs } })
  }
  send(world.request(GENESIS))
  new History(world, send).play(steps)
  const { rows } = world
  const seen = queryAll(loadLedger(rows), rows)
  return { log, outcomes, state: stateOf(rows), seen }
}

function stateOf(rows: MemoryRows) {
  const { claims, endedClaims: _, numberClaims, reservations, references, ...image } = rows.image()
  return {
    ...image,
    changes: rows.changes(),
    allocations: rows.allocations(),
    claims: [...claims()],
    reservations: rows.reservations(),
    activeReservations: [...reservations()],
    references: [...references()],
    numbers: rows.numbers(),
    liveNumbers: [...numberClaims()],
  }
}

function loadLedger(rows: MemoryRows): Ledger {
  const ledger = new Ledger(rows)
  // Loading is a generator that works in slices. Run it to its end.
  const slices = ledger.load(rows.image())
  while (!slices.next().done);
  return ledger
}

/** @param reopenEvery the ledger is reloaded from its rows after this many entries; 0 = never. */
function replay(log: readonly Entry[], reopenEvery: number) {
  const rows = new MemoryRows()
  let ledger = new Ledger(rows)
  const outcomes = log.map(({ request, at }, index) => {
    if (reopenEvery > 0 && index % reopenEvery === 0) ledger = loadLedger(rows)
    return ledger.execute(structuredClone(request), at)
  })
  return { outcomes, state: stateOf(rows), seen: queryAll(ledger, rows) }
}

/** The ledger's in-memory state, as far as its queries expose it. */
function queryAll(ledger: Ledger, rows: MemoryRows) {
  const { networks, numberPools } = rows.image()
  const perNetwork = networks.map(({ id }) => ({
    network: ledger.network(id),
    parent: ledger.parentNetwork(id),
    children: ledger.childNetworks(id),
    statistics: ledger.statistics(id),
    free: ledger.freeRanges(id, 0n, 100),
    pool: ledger.poolFigures(id),
    blocks: ledger.blockCount(id),
  }))
  const numbers = numberPools.map(({ id }) => ledger.numberFigures(id))
  const lists = [ledger.poolNetworks(), ledger.numberPools(), ledger.hasPendingDeletions()]
  const uses = ledger.tagUses()
  const tags = [...uses.names()]
    .sort()
    .map(tag => [
      ...[tag, uses.count(tag, 'network'), uses.count(tag, 'allocation'), uses.count(tag)],
    ])
  return { ofNetworks: perNetwork, numbers, lists, tags }
}

t.test('the same log gives the same answers, rows and history on every node', async t => {
  await fc.assert(
    fc.property(histories, fc.integer({ min: 1, max: 9 }), (steps, reopenEvery) => {
      const { log, ...wanted } = playAndRecord(steps)
      t.strictSame(replay(log, 0), wanted, 'without restarts')
      t.strictSame(replay(log, reopenEvery), wanted, 'with repeated restarts')
    }),
    runs(40),
  )
})
