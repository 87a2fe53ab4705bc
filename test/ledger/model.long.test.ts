// Runs random command sequences through the ledger and a slow reference model, comparing outcomes, queries, rows and
// history records (Changes) after every command. A claim is an allocation that is live or on hold.
import fc from 'fast-check'
import t from 'tap'
import { allocationImage } from '../../src/ledger/changes/images.js'
import {
  type Change,
  type Command,
  type Image,
  isSingleAddress,
  Network,
  networkRange,
  type Outcome,
  type Request,
  usableRange,
} from '../../src/ledger/index.js'
import { imageOf } from '../../src/ledger/records/record.js'
import { Reservation } from '../../src/ledger/reservations/entities.js'
import { History } from './history.js'
import { Model } from './model.js'
import { checkQueries, same } from './model-queries.js'
import { checkRegions } from './model-region-queries.js'
import { histories, historiesOfRegions, type Step } from './model-requests.js'
import { contains, isHeld, isLive, type ModelSpace, rangeOf, touches } from './model-space.js'
import { reserve } from './office.js'
import { region, retire, updateRegion } from './regions-world.js'
import { allocate, block, network, pool, World } from './world.js'

const RUNS = 240
/** Runs with sequences that concentrate on regions. */
const RUNS_OF_REGIONS = 120
/** On a slow machine the runs above end early. The last test still goes on until every case has occurred. */
const BUDGET = { interruptAfterTimeLimit: 20_000 }
/** Extra rounds, each with a quarter of the runs above, to reach rare cases. */
const MORE_ROUNDS_MAX = 16

/** How often each case occurred in all runs. A comparison proves nothing about a case that never occurs. */
const seen = new Map<string, number>()

function note(what: string): void {
  seen.set(what, (seen.get(what) ?? 0) + 1)
}

/**
 * The commands, refusals and special cases that the random sequences must reach. `step x` is the refusal x inside a
 * bulk request or transaction. The special cases are defined where they are passed to `note`.
 */
const EXPECTED = [
  'network.create',
  'network.update',
  'network.delete',
  'allocation.create',
  'allocation.release',
  'allocation.renew',
  'allocation.restore',
  'bulk',
  'expire',
  'retried',
  'replayed',
  'held',
  'stale-request',
  'idempotency-key-reused',
  'network-exists',
  'network-in-use',
  'network-not-found',
  'invalid',
  'claim-in-the-way',
  'allocation-ended',
  'allocation-not-found',
  'revision-mismatch',
  'block-in-use',
  'larger-than-network',
  'no-space',
  'address-taken',
  'address-not-usable',
  'address-outside-network',
  'address-in-child',
  'step no-space',
  'subnet.create',
  'subnet.update',
  'subnet-exists',
  'gateway-in-the-way',
  'reservation.create',
  'reservation.cancel',
  'reservation-not-found',
  'reservation-ended',
  'reservation-not-yours',
  'reservation-in-the-way',
  'reservation.place',
  'reservation.convert',
  'reservation.dismiss',
  'reservation-active',
  'range-taken',
  'network-in-the-way',
  'became a region',
  'became a host',
  'an address in a CIDR',
  'a CIDR around an address',
  'a CIDR over an edge',
  'a CIDR in a pool',
  'waited and moved in',
  'address-in-no-network',
  'country.create',
  'country.update',
  'country.delete',
  'country-exists',
  'country-not-found',
  'country-range-taken',
  'region.create',
  'region.update',
  'region.retire',
  'hosts.create',
  'host.update',
  'tags.apply',
  'region-exists',
  'region-not-found',
  'region-name-taken',
  'region-reserved',
  'step region-reserved',
  'hostname-taken',
  'host-not-found',
  'not-signed-in',
  'the next region of a country',
  'a network became a region',
  'a host of a network inside a region',
  'a region kept',
  'hosts went with their region',
  'reservations went with their region',
  'taken by a gateway',
  'taken by a reservation',
  'reservation.converted',
  'reservation.expired',
  'reservation.moved',
  'gateway moved',
  'gateway took over',
  'network kept',
  'pool.create',
  'pool.update',
  'pool.delete',
  'block.allocate',
  'block.release',
  'number-pool.create',
  'number-pool.update',
  'number-pool.delete',
  'number.allocate',
  'number.release',
  'transaction',
  'sweep',
  'pool-not-found',
  'pool-exists',
  'network-has-pool',
  'pool-in-use',
  'pool-exhausted',
  'block-not-found',
  'number-taken',
  'number-not-found',
  'step invalid',
  'step pool-not-found',
]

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
    same(outcome, wanted, `the answer to ${JSON.stringify(request)}`)
    note(outcomeName(request, outcome, world.revision))
    this.checkNetworks()
    checkQueries(this.world.ledger, this.model.space)
    checkRegions(this.world.ledger, this.model)
    this.noteGateways()
    this.checkPools()
    this.checkNumbers()
    this.checkRows()
    const effective = outcome.ok && outcome.originalRevision === world.revision
    this.checkChanges(effective)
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
    checkOverlaps(space)
    checkReserved(space)
  }

  /**
   * Each history record must start where the entity's previous one ended, and the last must match its row. A command
   * without effect must write none.
   */
  private checkChanges(effective: boolean): void {
    const { revision } = this.world
    const all = this.world.rows.changes()
    const added = all.slice(this.checkedChanges)
    this.checkedChanges = all.length
    noteRetirement(added)
    if (!effective) same(added, [], 'the Changes of an answer without effect')
    added.forEach((change, at) => {
      same([change.revision, change.n], [revision, at], 'the place of a Change')
      this.join(change)
    })
    const { networks, allocations, reservations } = this.model.space
    for (const row of networks.filter(row => row.revision === revision)) {
      same(
        this.latest.get(`network ${row.id}`),
        imageOf(Network, row),
        `Changes of network ${row.id}`,
      )
    }
    for (const row of allocations.filter(row => row.revision === revision)) {
      const image = allocationImage(row)
      same(this.latest.get(`allocation ${row.id}`), image, `Changes of allocation ${row.id}`)
    }
    for (const row of reservations.filter(row => row.revision === revision)) {
      const image = imageOf(Reservation, row)
      same(this.latest.get(`reservation ${row.id}`), image, `Changes of reservation ${row.id}`)
    }
    const kept = [...this.latest].filter(([name, image]) => /^network/.test(name) && image !== null)
    same(kept.length, networks.length, 'the networks that history has not seen deleted')
  }

  /** Checks that the record continues from the entity's previous one. */
  private join(change: Change): void {
    const name = `${change.entity} ${change.entityId}`
    same(change.before, this.latest.get(name) ?? null, `${name} before ${change.action}`)
    this.latest.set(name, change.after)
    noteOffice(change)
    noteRegion(change)
  }
}

/** Counts the special cases that involve subnets and reservations. */
function noteOffice({ action, n, before, after }: Change): void {
  if (action.startsWith('reservation.')) note(action)
  if (action === 'reservation.converted' && after?.made_network_id != null) note('became a region')
  // It was reserved outside all networks, and a network has now been created around it.
  if (action === 'reservation.moved' && before?.network_id === null) note('waited and moved in')
  const gone = before?.gateway != null && after?.gateway === null
  // A pool was deleted, but its network stays because it is also a subnet.
  if (action === 'pool.deleted' && after?.vlan_id !== undefined) note('network kept')
  if (action === 'network.updated' && n > 0 && gone) note('gateway moved')
}

function noteRegion({ action, regionId, before, after }: Change): void {
  const became = before?.region_name === undefined && after?.region_name !== undefined
  if (action === 'network.updated' && became) note('a network became a region')
  if (action === 'pool.deleted' && after?.region_name !== undefined) note('a region kept')
  const isInside = regionId !== undefined && after?.network_id !== regionId
  if (action === 'allocation.created' && isInside) note('a host of a network inside a region')
}

function noteRetirement(changes: readonly Change[]): void {
  const actions = new Set(changes.map(({ action }) => action))
  if (!actions.has('network.deleted')) return
  if (actions.has('allocation.released')) note('hosts went with their region')
  if (actions.has('reservation.cancelled')) note('reservations went with their region')
}

/** The case to count. `retried`: a node resent the request. `replayed`: the outcome came from an idempotency key. */
function outcomeName(request: Request, outcome: Outcome, revision: number): string {
  if (outcome.revision !== revision) return 'retried'
  if (outcome.originalRevision !== revision) return 'replayed'
  if (outcome.ok && outcome.result.type === 'conversion' && outcome.result.allocation !== null) {
    note('became a host')
  }
  const { command } = request
  if (outcome.ok && command.type === 'region.create' && 'country' in command.place) {
    note('the next region of a country')
  }
  if (outcome.ok) return command.type
  const { refusal } = outcome
  if (refusal.code === 'address-taken') note(`taken by a ${refusal.holder.kind}`)
  return refusal.code === 'step-refused' ? `step ${refusal.refusal.code}` : refusal.code
}

/**
 * No two claims overlap, and live addresses are usable in their network. Checked on the model, whose rows equal the
 * ledger's.
 */
function checkOverlaps(space: ModelSpace): void {
  for (const network of space.networks) {
    const claims = space.claims(network.id, { first: 0n, last: 1n << 128n })
    claims.forEach((claim, at) => {
      const next = claims[at + 1]
      if (next !== undefined && next.first <= claim.last) {
        throw new Error(`claims ${claim.id} and ${next.id} overlap`)
      }
    })
    const own = new Map(space.cells(network).map(cell => [cell.address, cell]))
    for (const claim of claims.filter(claim => claim.kind !== 'block' && isLive(claim))) {
      for (let at = claim.first; at <= claim.last; at += 1n) {
        if (!own.get(at)?.usable) throw new Error(`claim ${claim.id} has ${at} outside its network`)
      }
    }
  }
  if (space.allocations.some(isHeld)) note('held')
}

/** Nothing overlaps a reservation, except an address reserved inside a CIDR by the same holder. */
function checkReserved(space: ModelSpace): void {
  const active = space.reservations.filter(({ status }) => status === 'active')
  for (const one of active) {
    const range = networkRange(one)
    const what = `reservation ${one.id}`
    for (const other of active) {
      if (other.id <= one.id || other.family !== one.family) continue
      if (!touches(range, networkRange(other))) continue
      const [outer, inner] = one.prefixLength < other.prefixLength ? [one, other] : [other, one]
      const isNested = isSingleAddress(inner) && !isSingleAddress(outer)
      if (!isNested || outer.holder !== inner.holder) throw new Error(`${what} and ${other.id}`)
      note(outer.id < inner.id ? 'an address in a CIDR' : 'a CIDR around an address')
    }
    const networks = space.networks.filter(({ family }) => family === one.family)
    const isAround = (network: Network) => contains(rangeOf(network), range)
    // 999 exceeds every prefix length, so this finds the most specific network.
    const around = space.around(1, one.family, range, 999)[0]
    same(one.networkId, around?.id ?? null, `the network of ${what}`)
    if (isSingleAddress(one)) continue
    if (networks.some(other => touches(rangeOf(other), range) && !isAround(other))) {
      throw new Error(`${what} has a network in it`)
    }
    const live = space.allocations.filter(claim => isLive(claim) && claim.family === one.family)
    const home = around === undefined ? [] : live.filter(claim => claim.networkId === around.id)
    if (home.some(claim => touches(claim, range))) throw new Error(`${what} is allocated too`)
    if (around?.pool != null) note('a CIDR in a pool')
    // The reservation includes an address that hosts cannot use, such as the network's first.
    if (around !== undefined && !contains(usableRange(around), range)) note('a CIDR over an edge')
  }
}

/** A History turns the generated steps into requests. */
function compare(steps: readonly Step[]): void {
  const comparison = new Comparison()
  new History(comparison.world, request => comparison.send(request)).play(steps)
}

t.test('whatever is asked, the ledger answers as the model that counts addresses', async () => {
  fc.assert(fc.property(histories, compare), { numRuns: RUNS, ...BUDGET })
})

t.test('whatever is asked of regions and in them, it answers as the model, too', async () => {
  fc.assert(fc.property(historiesOfRegions, compare), { numRuns: RUNS_OF_REGIONS, ...BUDGET })
})

/** A fixed sequence for cases that random ones rarely reach. The first two commands create networks 1 and 2. */
const directed: readonly Command[] = [
  network('10.0.0.0/24'),
  pool('kept', '10.0.1.0/24'),
  region('10.0.0.0/24', { name: 'north' }),
  region('10.0.1.0/24', { name: 'south' }),
  block('kept', 30),
  { type: 'pool.delete', name: 'kept', ifRevision: null },
  allocate(2),
  reserve('10.0.1.9'),
  reserve('10.0.1.10'),
  network('10.0.1.8/31'),
  retire(2),
  retire(2, true, 'moved'),
  updateRegion(1, { status: 'Reserved' }),
  { type: 'bulk', steps: [allocate(1)] },
  allocate(1),
]

// Compares the ledger with the model on the fixed sequence above.
t.test('what chance seldom meets is decided as by the model', async () => {
  const comparison = new Comparison()
  for (const command of directed) comparison.send(comparison.world.request(command))
})

// Every case in EXPECTED must have occurred.
t.test('all that can come of it came of it', async t => {
  // Some cases occur in only 2 or 3 % of sequences, so run more until all have been seen.
  const isUnseen = (what: string) => !seen.has(what)
  for (let round = 0; round < MORE_ROUNDS_MAX && EXPECTED.some(isUnseen); round++) {
    fc.assert(fc.property(histories, compare), { numRuns: RUNS / 4 })
    fc.assert(fc.property(historiesOfRegions, compare), { numRuns: RUNS_OF_REGIONS / 4 })
  }
  for (const what of EXPECTED) t.ok((seen.get(what) ?? 0) > 0, `${what} happened`)
})
