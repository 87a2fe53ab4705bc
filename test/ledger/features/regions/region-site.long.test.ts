// Finding a country's next free region, checked against brute force, and the cost of the search in a crowded country. A
// region is a 10.X.Y.0/24 network; X identifies its country. A site is a /24 where a region could go.

import * as fc from 'fast-check'
import type { Country } from '../../../../src/ledger/features/regions/entities.js'
import { lowestFreeRegion } from '../../../../src/ledger/features/regions/region-queries.js'
import {
  formatAddress,
  formatCidr,
  type Network,
  networkRange,
  type Reservation,
} from '../../../../src/ledger/index.js'
import { AddressSpace } from '../../../../src/ledger/space/networks/address-space.js'
import { rangeOfX } from '../../../../src/ledger/space/networks/region-cidr.js'
import { UndoList } from '../../../../src/ledger/space/undo-list.js'
import { runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { reserveCidr } from '../../office.js'
import { stepsToNextRegion } from '../../region-steps.js'
import { allocate, network, World } from '../../world.js'

/** 10.250.0.0, the first address of the test country. */
const BASE = 0x0afa0000n
const SITE_SIZE = 256n
const SITES = Array.from({ length: 512 }, (_, at) => BASE + BigInt(at) * SITE_SIZE)

const timestamps = { createdMs: 0, updatedMs: 0, revision: 0 }
/** Covers 10.250.0.0 to 10.251.255.255. */
const COUNTRY: Country = {
  id: 99,
  code: 'ZZ',
  name: 'Zed',
  continent: 'x',
  xFirst: 250,
  xLast: 251,
  ...timestamps,
}

/** Offsets within the first four sites, so that the random steps collide. */
const offset = fc.integer({ min: 0, max: 1023 })
const anyPrefixLength = fc.constantFrom(22, 23, 24, 25, 26, 30, 31, 32)
const cidr = fc.tuple(offset, anyPrefixLength).map(([at, prefixLength]) => {
  const bits = BigInt(32 - prefixLength)
  const first = ((BASE + BigInt(at)) >> bits) << bits
  return formatCidr({ family: 4, first, prefixLength })
})
const step = fc.oneof(
  { weight: 2, arbitrary: cidr.map(text => network(text)) },
  fc.constantFrom('10.0.0.0/8', '10.250.0.0/16').map(text => network(text)),
  { weight: 2, arbitrary: cidr.map(text => reserveCidr(text)) },
  fc
    .tuple(fc.integer({ min: 1, max: 6 }), offset)
    .map(([id, at]) => allocate(id, { ip: formatAddress(4, BASE + BigInt(at)) })),
)

/** Brute force: the lowest site with no network (/24 or smaller), allocation or reservation in it. */
function lowestFree({ rows }: World): bigint | undefined {
  const smallNetworks = rows.image().networks.filter(({ prefixLength }) => prefixLength >= 24)
  const reserved: Reservation[] = []
  for (let id = 1; ; id += 1) {
    const one = rows.reservation(id)
    if (one === null) break
    // A network that is created in a reservation converts it.
    if (one.status === 'active') reserved.push(one)
  }
  const taken = [...[...smallNetworks, ...reserved].map(networkRange), ...rows.allocations()]
  return SITES.find(
    site => !taken.some(({ first, last }) => first < site + SITE_SIZE && site <= last),
  )
}

t.test('the next region is the lowest empty site', async t => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 30 }), steps => {
      const world = new World()
      const { id: _, createdMs, updatedMs, revision, ...facts } = COUNTRY
      world.result({ type: 'country.create', ...facts })
      for (const one of steps) world.run(one)
      return world.ledger.regions().nextRegion('ZZ')?.first === lowestFree(world)
    }),
    runs(400),
  )
  t.pass()
})

t.test('reservations outside any network are read in pages', async t => {
  const world = new World()
  for (const site of SITES) {
    world.result(reserveCidr(formatCidr({ family: 4, first: site, prefixLength: 24 })))
  }
  let queryCount = 0
  const rows = {
    ...world.rows,
    reservationsOutside: (...args: Parameters<World['rows']['reservationsOutside']>) => {
      queryCount += 1
      return world.rows.reservationsOutside(...args)
    },
  } as unknown as World['rows']
  const space = new AddressSpace(new UndoList())
  t.equal(lowestFreeRegion({ space, rows }, rangeOfX(COUNTRY.xFirst, COUNTRY.xLast)), null)
  t.ok(queryCount < 16, `${queryCount} times`)
  t.equal(lowestFreeRegion({ space, rows }, rangeOfX(250, 252))?.first, BASE + 512n * 256n)
})

t.test('a country full of small allocations or networks is not scanned one by one', async t => {
  const world = new World()
  const outer: Network = world.network('10.0.0.0/8')
  const crowded = new AddressSpace(new UndoList())
  // It takes over no allocations (`[]`) and lies in no allocated block ('none').
  crowded.addNetwork(outer, [], 'none')
  const node = crowded.node(outer.id)
  if (node === null) throw new Error('the network was just made')
  for (let at = 0n; at < 200_000n; at += 2n) {
    const first = 0x0a010000n + at
    crowded.claim(node, { first, last: first, kind: 'address' })
  }
  const crowdedSteps = stepsToNextRegion(crowded, world.rows)
  t.ok(crowdedSteps < 100, `${crowdedSteps} steps with every other address taken`)

  const divided = new AddressSpace(new UndoList())
  for (let at = 0; at < 60_000; at += 1) {
    const first = 0x0a010000n + BigInt(at)
    divided.addNetwork({ ...outer, id: 1000 + at, first, prefixLength: 32 }, [], 'none')
  }
  const dividedSteps = stepsToNextRegion(divided, world.rows)
  t.ok(dividedSteps < 10_000, `${dividedSteps} steps with networks of one address`)
})
