// Runs random command sequences through the ledger and a slow reference model. After every command, they must agree on
// who has which address or number, and the ledger's history records (Changes) must match its rows. A claim is an
// allocation that is live or on hold.
import * as fc from 'fast-check'
import { Reservation } from '../../src/ledger/core/claims/reservation.js'
import { allocationImage } from '../../src/ledger/core/history/images.js'
import { imageOf } from '../../src/ledger/declarations/record.js'
import {
  asNetwork,
  type Change,
  type Command,
  type Image,
  Network,
  Range,
  type Request,
  withoutCutMarks,
} from '../../src/ledger/index.js'
import { isDeep, runs, testSeed } from '../support/depth.js'
import { foundSeedsOf } from '../support/found-seeds.js'
import { t } from '../support/tap.js'
import { lease, setScope } from './dhcp-scopes.js'
import { History } from './history.js'
import { Model } from './model.js'
import { difference, identical, isExpected, same } from './model-agreement.js'
import {
  EXPECTED,
  note,
  noteMove,
  noteOffice,
  noteRegion,
  noteRestore,
  noteRetirement,
  outcomeName,
  seen,
} from './model-cases.js'
import { directed } from './model-directed.js'
import { checkOverlaps, checkReserved } from './model-invariants.js'
import { noteKept, notePassedOver } from './model-kept-cases.js'
import { keep } from './model-kept-requests.js'
import { checkQueries } from './model-queries.js'
import { checkRegions } from './model-region-queries.js'
import {
  histories,
  historiesOfChoices,
  historiesOfRanges,
  historiesOfRegions,
  historiesOfShapes,
  type Step,
} from './model-requests.js'
import { isLive, rangeOf } from './model-space.js'
import { range } from './range-commands.js'
import { allocate, expire, moveHost, network, release, restore, World } from './world.js'

/** Of each property. */
const RUNS = 120
/** Extra rounds, each with a quarter of the runs above, to reach rare cases. */
const MORE_ROUNDS_MAX = 32

// The limit is for a busy machine.
t.setTimeout(1_200_000)

/** Sends the same requests to a ledger and to the model. */
class Comparison {
  readonly world = new World()
  private readonly model = new Model()
  private checkedChanges = this.world.rows.changes().length
  /** Each entity's image after its latest history record; null if it was deleted. */
  private readonly latest = new Map<string, Image | null>()
  /** By network id, gateway addresses that an allocation or hold still occupies. */
  private readonly waiting = new Map<number, bigint>()

  send(request: Request): void {
    const { world, model } = this
    const outcome = world.apply(request)
    const wanted = model.execute(request, world.revision, world.timeMs)
    if (!isExpected(outcome, wanted))
      throw difference(outcome, wanted, `the answer to ${JSON.stringify(request)}`)
    note(outcomeName(request, outcome, world.revision))
    notePassedOver(model.space, request.command, outcome)
    model.space.whileUnchanged(() => {
      this.checkNetworks()
      checkQueries(this.world.ledger, this.model.space)
      checkRegions(this.world.ledger, this.model)
      this.noteGateways()
      this.checkPools()
      this.checkNumbers()
      this.checkRows()
    })
    const effective = outcome.ok && outcome.originalRevision === world.revision
    this.checkChanges(request.command, effective)
  }

  /** Statistics, nesting and free space must match the model. */
  private checkNetworks(): void {
    const { ledger, rows } = this.world
    const { space } = this.model
    same(rows.image().networks, space.networks, 'the networks')
    for (const network of space.networks) {
      const { id } = network
      same(ledger.network(id), network, `network ${id}`)
      same(ledger.statistics(id), space.statistics(network), `the statistics of network ${id}`)
      same(ledger.parentNetwork(id), space.parent(network) ?? null, `the parent of network ${id}`)
      same(ledger.childNetworks(id), space.children(network), `the children of network ${id}`)
      const free = ledger.freeRanges(id, 0n, 1000).flatMap(({ first, last }) => {
        return Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at))
      })
      same(free, space.free(network), `the free addresses of network ${id}`)
    }
  }

  /** Counts gateways that take over their address once it becomes free. A cell is one address of a network. */
  private noteGateways(): void {
    const { space } = this.model
    for (const network of space.networks) {
      const gateway = network.subnet?.gateway ?? null
      const cell = space.cells(network).find(({ address }) => address === gateway)
      if (gateway === null || cell === undefined) continue
      if (!cell.gateway) this.waiting.set(network.id, gateway)
      else if (this.waiting.get(network.id) === gateway) note('gateway took over')
      if (cell.gateway) this.waiting.delete(network.id)
    }
  }

  private checkPools(): void {
    const { ledger } = this.world
    const { pools, space } = this.model
    const networks = space.networks.filter(network => network.pool !== null)
    networks.sort((a, b) => Number(a.pool?.id) - Number(b.pool?.id))
    same(ledger.poolNetworks(), networks, 'the pools')
    for (const network of space.networks) {
      const { id, pool } = network
      const figures = pool === null ? null : pools.figures(network)
      same(ledger.poolFigures(id), figures, `the figures of the pool of network ${id}`)
      const blocks = space.claims(id, rangeOf(network)).filter(claim => claim.kind === 'block')
      same(ledger.blockCount(id), blocks.filter(isLive).length, `the blocks of network ${id}`)
      if (pool !== null) same(ledger.pool(pool.name), network, `pool ${pool.name}`)
    }
  }

  private checkNumbers(): void {
    const { ledger, rows } = this.world
    const { numbers } = this.model
    same(rows.image().numberPools, numbers.pools, 'the rows of number pools')
    same(ledger.numberPools(), numbers.pools, 'the number pools')
    same(rows.numbers(), numbers.claims, 'the numbers')
    for (const pool of numbers.pools) {
      same(ledger.numberPool(pool.name), pool, `number pool ${pool.name}`)
      same(ledger.numberFigures(pool.id), numbers.figures(pool), `the figures of ${pool.name}`)
    }
  }

  private checkRows(): void {
    const { space } = this.model
    same(this.world.rows.allocations(), space.allocations, 'the allocations')
    same(this.world.rows.reservations(), space.reservations, 'the reservations')
    same(this.world.rows.ranges.all(), space.ranges, 'the ranges')
    same(this.world.rows.outsideNetworks.all().map(asNetwork), space.hidden, 'the hidden networks')
    checkOverlaps(space)
    checkReserved(space)
  }

  /**
   * Each history record must start where the entity's previous one ended, and the last must match its row. A command
   * without effect must write none.
   */
  private checkChanges(command: Command, effective: boolean): void {
    const { revision } = this.world
    const all = this.world.rows.changes()
    const added = all.slice(this.checkedChanges)
    this.checkedChanges = all.length
    noteRetirement(added)
    if (!effective) identical(added, [], 'the Changes of an answer without effect')
    added.forEach((change, at) => {
      identical([change.revision, change.n], [revision, at], 'the place of a Change')
      this.join(withoutCutMarks(change))
      noteMove(command, change)
      noteKept(command, change)
    })
    const { rows } = this.world
    const { networks, ranges } = rows.image()
    for (const row of networks.filter(row => row.revision === revision)) {
      identical(
        this.latest.get(`network ${row.id}`),
        imageOf(Network, row),
        `Changes of network ${row.id}`,
      )
    }
    for (const row of rows.allocations().filter(row => row.revision === revision)) {
      const image = allocationImage(row)
      identical(this.latest.get(`allocation ${row.id}`), image, `Changes of allocation ${row.id}`)
    }
    for (const row of rows.reservations().filter(row => row.revision === revision)) {
      const image = imageOf(Reservation, row)
      identical(this.latest.get(`reservation ${row.id}`), image, `Changes of reservation ${row.id}`)
    }
    for (const row of ranges)
      identical(
        this.latest.get(`range ${row.id}`),
        imageOf(Range, row),
        `Changes of range ${row.id}`,
      )
    const kept = [...this.latest].filter(([name, image]) => /^network/.test(name) && image !== null)
    identical(kept.length, networks.length, 'the networks that history has not seen deleted')
  }

  /** Checks that the record continues from the entity's previous one. */
  private join(change: Change): void {
    const name = `${change.entity} ${change.entityId}`
    identical(change.before, this.latest.get(name) ?? null, `${name} before ${change.action}`)
    this.latest.set(name, change.after)
    noteOffice(change)
    noteRegion(change)
    noteRestore(change)
  }
}

/** A History turns the generated steps into requests. */
function compare(steps: readonly Step[]): void {
  const comparison = new Comparison()
  new History(comparison.world, request => comparison.send(request)).play(steps)
}

/** Each step is a kind of move and two numbers to choose by. Allocations 1 and 2 are ranges. */
function compareLeases(steps: readonly (readonly [number, number, number])[]): void {
  const comparison = new Comparison()
  const { world } = comparison
  const send = (command: Command) => comparison.send(world.request(command))
  send(network('10.0.0.0/28', { holdHours: (steps[0]?.[1] ?? 0) % 2 }))
  for (const at of [1, 4]) send(range(1, `10.0.0.${at}`, `10.0.0.${at + 2}`))
  send(setScope(1, [1, 2]))
  // The scope of network 2 refers to addresses of network 1.
  send(network('10.0.1.0/30'))
  for (const [move, a, b] of steps) {
    const [ip, all] = [`10.0.0.${1 + (a % 7)}`, world.rows.allocations()]
    const claim = all.at(-1 - (a % 4))
    const { id = 99, expiresMs = null } = claim ?? {}
    const asked = lease(1, ip, 1 + (b % 3))
    const mac = (b > 1 && (claim?.details?.otherMacs?.[b % 2] ?? claim?.details?.mac)) || asked.mac
    const [told] = claim ? world.ledger.plan.promisesOf(claim, world.timeMs) : []
    const key = `01${mac.replaceAll(':', '')}`
    const promise: Command = { type: 'dhcp.promise', id, key, mac, seconds: b > 5 ? 600 : 7200 }
    const facts = { mac: asked.mac, otherMacs: a % 3 === 0 ? ['02:00:00:00:00:08'] : [] }
    const fixed = { ...allocate(1, { ip }, { ttlMs: b > 6 ? 600_000 : null }), facts }
    const noWires = { wires: [], relays: [], canProbe: false, allAnswer: [] }
    world.timeMs += (b % 3) * 300_000
    const source = (['ping', 'neighbor', 'snmp', 'dhcp'] as const)[b % 4] ?? 'ping'
    const sightings = [{ ip, mac: a % 4 === 0 ? null : `02:00:00:00:00:0${a % 4}`, source }]
    const scanned = ['10.0.0.0/28']
    const seen: Command = { type: 'sightings.record', vrf: 'default', sightings, scanned }
    if (a === 0) world.timeMs += 25 * 3_600_000
    const moves: readonly Command[] = [
      ...[seen, seen, seen],
      b === 9 ? { type: 'sightings.forget', networkId: 1 } : { type: 'sightings.sweep' },
      allocate(1),
      { type: 'dhcp.end', id, expiresMs: Number(expiresMs) - Number(b === 0), declined: b > 5 },
      setScope(1, [[1], [2], [1, 2]][a % 3] ?? [], {
        leaseSeconds: b > 5 ? 600 : 3600,
        dnsServers: b % 2 ? [ip] : [],
        ...(a % 5 > 0 && { enabled: a % 5 > 1 }),
      }),
      allocate(1, { ip }, { ttlMs: 600_000 }),
      release(id),
      restore(id),
      expire(),
      ...[fixed, fixed, promise, promise, promise, release(id)],
      { ...fixed, force: true },
      { ...release(id), force: true },
      { type: 'dhcp.give-up', id, mac, untilMs: Number(told?.untilMs ?? 0) - Number(b === 0) },
      claim?.details?.dhcp
        ? expire()
        : { type: 'allocation.update', id, ifRevision: null, set: facts },
      { type: 'dhcp.wires', nodeId: 1, addresses: [ip], ...noWires },
      moveHost(id, { networkId: 1, ip }),
      moveHost(id, { networkId: 1 }),
      keep(1, ip),
      setScope(2, [], { dnsServers: [ip, `10.0.0.${8 + (b % 3)}`] }),
      allocate(1, { rangeId: 1 + (b % 2) }),
      { ...asked, isOwn: true },
      { ...asked, isPxe: true },
      { ...asked, isMoving: true, seconds: 600 * (1 + (b % 12)) },
      { ...asked, key: `ff0${b % 3}` },
    ]
    send(moves[move] ?? (b === 9 ? { ...asked, mac: '02:00:00:00:00:09' } : asked))
  }
}

const leaseSteps = fc.array(fc.tuple(fc.nat(36), fc.nat(83), fc.nat(9)), { minLength: 60 })

const properties: Readonly<Record<string, fc.Property<unknown>>> = {
  'whatever is asked': fc.property(histories, compare),
  'whatever is asked of regions and in them': fc.property(historiesOfRegions, compare),
  'however networks are reshaped': fc.property(historiesOfShapes, compare),
  'whatever is asked of ranges and outside networks': fc.property(historiesOfRanges, compare),
  'whichever networks it may choose from': fc.property(historiesOfChoices, compare),
  'whatever DHCP clients ask and scans see': fc.property(leaseSteps, compareLeases),
}

/** Shrinking a long history can take hours, and would hide the failure for that long. */
const SHRINKING_MS_MAX = 20_000

/** @returns the path of the first case that fails, without shrinking it, or null if all pass */
async function firstFailure(
  property: fc.Property<unknown>,
  { numRuns, seed }: ReturnType<typeof runs>,
): Promise<string | null> {
  let path: string | null = null
  const notePath: fc.Plugin<unknown> = () => ({
    onAllRunsComplete: ({ failed, counterexamplePath }) => {
      if (failed) path = counterexamplePath ?? ''
    },
  })
  const unreported = { noDefaultPlugins: true, plugins: [notePath] }
  await fc.assert(property, { numRuns, seed, endOnFailure: true, ...unreported })
  return path
}

async function checkProperty(
  property: fc.Property<unknown>,
  { numRuns, seed }: ReturnType<typeof runs>,
): Promise<void> {
  const counterexamplePath = await firstFailure(property, { numRuns, seed })
  if (counterexamplePath === null) return
  const plugins = [fc.interruptAfterTimeLimit(SHRINKING_MS_MAX, { failOnInterrupt: true })]
  await fc.assert(property, { numRuns, seed, plugins, path: counterexamplePath })
  throw new Error(`case ${counterexamplePath} of seed ${seed} failed, but not when repeated`)
}

for (const [name, property] of Object.entries(properties))
  t.test(`${name}, the ledger answers as the model that counts addresses`, async () => {
    await checkProperty(property, runs(RUNS))
    // The soak runs at the shallow depth, so that its faults are among the first tenth.
    for (const seed of isDeep ? foundSeedsOf('model') : [])
      await checkProperty(property, { numRuns: RUNS / 10, seed })
  })

t.test('what chance seldom meets is decided as by the model', async () => {
  for (const commands of directed) {
    const comparison = new Comparison()
    for (const command of commands) comparison.send(comparison.world.request(command))
  }
})

// Every case in EXPECTED must have occurred, which needs all runs.
if (isDeep)
  t.test('all that can come of it came of it', async t => {
    // Some cases occur in only 2 or 3 % of sequences, so run more until all have been seen.
    const isUnseen = (what: string) => !seen.has(what)
    for (let round = 1; round <= MORE_ROUNDS_MAX && EXPECTED.some(isUnseen); round++) {
      t.comment(`round ${round}, for ${EXPECTED.filter(isUnseen).join('; ')}`)
      for (const property of Object.values(properties))
        await checkProperty(property, { numRuns: RUNS / 4, seed: testSeed + round })
    }
    for (const what of EXPECTED) t.ok((seen.get(what) ?? 0) > 0, `${what} happened`)
  })
