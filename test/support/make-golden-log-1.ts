// Generates test/fixtures/golden-log-1.jsonl, a recorded log that later versions must replay with the same results. It
// is generated only once, from a fixed seed, and has every command that predates pools.
import type { Command } from '../../src/ledger/index.js'
import { GoldenRecorder, writeGoldenFixture } from './golden-recorder.js'

const RANDOM_ENTRIES = 1200

const recorder = new GoldenRecorder(20_261_123)
const { entries, startMs } = recorder
const randomBelow = (end: number) => recorder.randomIntBelow(end)
const pick = <T>(items: readonly T[]): T => recorder.pick(items)
/** The value one time in three, otherwise null. */
const maybe = <T>(value: T): T | null => recorder.maybe(value)
const add = (command: Command, idempotencyKey: string | null = null) =>
  recorder.add(command, idempotencyKey)

const vrfs = ['default', 'default', 'default', 'lab', 'nowhere']
const cidrs = [
  '10.0.0.0/8',
  '10.1.0.0/16',
  '10.1.2.0/24',
  '10.1.2.128/25',
  '10.2.0.0/29',
  '10.2.0.8/31',
  '10.2.0.10/32',
  '192.0.2.0/24',
  '2001:db8::/32',
  '2001:db8:1::/48',
  '2001:db8:1::/64',
  '2001:db8:2::/126',
  '10.1.2.3/24 ',
]
const addresses = [
  '10.1.2.1',
  '10.1.2.0',
  '10.2.0.1',
  '10.2.0.9',
  '10.1.2.130',
  '2001:db8:2::1',
  'x',
]

const tagLists = [[], [], ['a'], ['b', 'x=y'], ['a=1', 'b'], ['a=1', 'a=2']]
const randomId = () => 1 + randomBelow(14)
/** A random allocation id, from a range that grows with the log. */
const allocationId = () => 1 + randomBelow(10 + Math.floor(entries.length / 4))
const randomText = () => maybe(pick(['web-1', 'Büro “3”', '']))

function randomAllocation(): Extract<Command, { type: 'allocation.create' }> {
  const place = pick([
    { count: 1 },
    { count: 1 },
    { count: 1 + randomBelow(6) },
    { count: 1 << randomBelow(30) },
    { ip: pick(addresses) },
    { prefixLength: pick([28, 30, 32, 64, 96, 8, 200]) },
  ])
  const ttlMs = randomBelow(3) === 0 ? randomBelow(4_000_000) : null
  return {
    type: 'allocation.create',
    networkId: randomBelow(4) === 0 ? randomId() : 1 + randomBelow(9),
    place,
    hostname: randomText(),
    description: randomText(),
    tags: pick(tagLists),
    ttlMs,
  }
}

const randomRelease = () =>
  ({
    type: 'allocation.release',
    id: allocationId(),
    ifRevision: randomBelow(8) === 0 ? randomBelow(900) : null,
  }) as const

function randomCommand(): Command {
  const ifRevision = randomBelow(4) === 0 ? randomBelow(900) : null
  switch (randomBelow(16)) {
    case 0:
      return {
        type: 'network.create',
        vrf: pick(vrfs),
        place:
          randomBelow(3) === 0
            ? { parentId: randomId(), prefixLength: pick([24, 28, 30, 48, 64]) }
            : { cidr: pick(cidrs) },
        description: randomText(),
        tags: pick(tagLists),
        holdHours: pick([0, 0, 1, 24]),
      }
    case 1:
      return {
        type: 'network.update',
        id: randomId(),
        ifRevision,
        set: pick([{ description: randomText() }, { tags: pick(tagLists) }, { holdHours: 2 }, {}]),
      }
    case 2:
      return { type: 'network.delete', id: randomId(), ifRevision }
    case 3:
      return {
        type: 'vrf.create',
        name: pick(['lab', 'office', 'default']),
        description: randomText(),
      }
    case 4:
      return pick<Command>([
        {
          type: 'vrf.update',
          id: 1 + randomBelow(4),
          ifRevision,
          set: { name: pick(['lab', 'home']) },
        },
        { type: 'vrf.delete', id: 1 + randomBelow(4), ifRevision },
      ])
    case 5:
      return {
        type: 'allocation.update',
        id: allocationId(),
        ifRevision,
        set: pick([{ hostname: randomText() }, { description: 'moved' }, { tags: pick(tagLists) }]),
      }
    case 6:
      return { type: 'allocation.renew', id: allocationId(), ifRevision, ttlMs: maybe(6_000_000) }
    case 7:
    case 8:
      return randomRelease()
    case 9: {
      const steps = Array.from({ length: 1 + randomBelow(3) }, () =>
        randomBelow(4) ? { ...randomAllocation(), place: { count: 1 }, tags: [] } : randomRelease(),
      )
      return { type: 'bulk', steps }
    }
    case 10:
      return { type: 'expire', rowsMax: 1 + randomBelow(20) }
    default:
      return randomAllocation()
  }
}

const noAttributes = { hostname: null, description: null, tags: [], ttlMs: null }
const allocation = (
  networkId: number,
  place: ReturnType<typeof randomAllocation>['place'],
): Command => {
  return { type: 'allocation.create', networkId, place, ...noAttributes }
}
const network = (cidr: string): Command => {
  const otherFields = { description: null, tags: [], holdHours: 0 }
  return { type: 'network.create', vrf: 'default', place: { cidr }, ...otherFields }
}
const deletion = (id: number): Command => ({ type: 'network.delete', id, ifRevision: null })
const releaseOf = (id: number): Command => ({ type: 'allocation.release', id, ifRevision: null })

/** Cases that random commands rarely hit. Networks 1 to 9 are the first nine CIDRs. */
const handPicked: readonly Command[] = [
  allocation(3, { ip: '10.1.2.1' }),
  allocation(3, { ip: '10.1.2.1' }),
  allocation(3, { ip: '10.1.2.0' }),
  // Allocation 2 is the block 192.0.2.16/28; network 10 is made in it.
  allocation(8, { prefixLength: 28 }),
  network('192.0.2.16/30'),
  allocation(10, { count: 1 }),
  releaseOf(2),
  network('192.0.2.0/26'),
  deletion(10),
  releaseOf(3),
  deletion(10),
  releaseOf(2),
  // Addresses of 10.0.0.0/8 that move into a new inner network, and then into one inside that.
  allocation(1, { count: 1 }),
  allocation(1, { count: 3 }),
  allocation(1, { ip: '10.0.0.7' }),
  network('10.0.0.0/29'),
  network('10.0.0.0/28'),
  network('10.0.0.4/30'),
  releaseOf(4),
  allocation(2, { count: 2 }),
  releaseOf(7),
  allocation(2, { ip: '10.1.0.1' }),
  deletion(2),
]

function record(): typeof entries {
  recorder.begin()
  for (const cidr of cidrs.slice(0, 9)) {
    const place = { cidr }
    const otherFields = { description: null, tags: [], holdHours: cidr === '10.1.0.0/16' ? 1 : 0 }
    add({ type: 'network.create', vrf: 'default', place, ...otherFields })
  }
  for (const command of handPicked) add(command)
  for (let at = 0; at < RANDOM_ENTRIES; at++) {
    if (at % 400 === 399) recorder.restart()
    add(randomCommand(), randomBelow(12) === 0 ? `key-${randomBelow(20)}` : null)
  }
  const beforeMs = startMs + Math.floor((recorder.timeMs - startMs) / 4)
  const times = { changesBeforeMs: beforeMs, idempotencyBeforeMs: beforeMs }
  const prune = { ...times, changesMax: null, idempotencyMax: null }
  add({ type: 'prune', ...prune, rowsMax: 50 })
  add({ type: 'prune', ...prune, rowsMax: 1000 })
  for (let at = 0; at < 50; at++) add(randomCommand())
  return entries
}

await writeGoldenFixture(1, record)
