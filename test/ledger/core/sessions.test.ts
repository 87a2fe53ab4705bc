// Exactly-once requests. Each node has a session per process start and numbers its requests. The ledger keeps their
// outcomes from `awaitedFrom` (the lowest sequence the node still waits for) and refuses older requests as stale.
// A session's `start` is the number of that process start.

import { COMMAND_VERSION, type Request } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, World } from '../world.js'

function setUp() {
  const world = new World()
  world.network('10.0.0.0/24')
  const request = (overrides: Partial<Request>) => {
    const session = { nodeId: 7, start: 1 }
    return world.request(allocate(1), { session, awaitedFrom: 0, ...overrides })
  }
  const allocatedCount = () => Number(world.ledger.statistics(1)?.allocated)
  const storedSession = () => {
    const session = world.rows.image().sessions.find(({ nodeId }) => nodeId === 7)
    const sequences = [...(session?.outcomes.keys() ?? [])].sort((a, b) => a - b)
    return { start: session?.start, awaitedFrom: session?.awaitedFrom, sequences }
  }
  return { world, request, taken: allocatedCount, kept: storedSession }
}

const stale = (revision: number) => {
  return { revision, originalRevision: revision, ok: false, refusal: { code: 'stale-request' } }
}

t.test('a duplicate request is applied once and gets the same response', async t => {
  const { world, request, taken: allocatedCount } = setUp()
  const first = world.apply(request({ sequence: 0 }))
  const second = world.apply(request({ sequence: 0 }))
  t.strictSame(second, first)
  t.equal(second.revision, 3, 'the revision of the first attempt')
  t.strictSame(world.lastChanges(), [])
  t.equal(allocatedCount(), 1)
})

t.test('a refusal is stored like any other outcome', async t => {
  const { world, request } = setUp()
  const wrong = request({ sequence: 0, command: allocate(99) })
  const refused = world.apply(wrong)
  t.match(refused, { ok: false, refusal: { code: 'network-not-found' } })
  t.strictSame(world.apply(wrong), refused)
})

t.test('outcomes below awaitedFrom are discarded', async t => {
  const { world, request, taken: allocatedCount, kept: storedSession } = setUp()
  for (const sequence of [0, 1, 2, 5]) world.apply(request({ sequence }))
  t.strictSame(storedSession(), { start: 1, awaitedFrom: 0, sequences: [0, 1, 2, 5] })
  world.apply(request({ sequence: 6, awaitedFrom: 2 }))
  t.strictSame(storedSession(), { start: 1, awaitedFrom: 2, sequences: [2, 5, 6] })
  t.strictSame(world.apply(request({ sequence: 1 })), stale(world.revision))
  t.strictSame(world.lastChanges(), [])
  world.apply(request({ sequence: 4, awaitedFrom: 1 }))
  t.strictSame(
    storedSession(),
    { start: 1, awaitedFrom: 2, sequences: [2, 4, 5, 6] },
    'awaitedFrom only rises',
  )
  world.apply(request({ sequence: 1000, awaitedFrom: 1000 }))
  t.strictSame(storedSession(), { start: 1, awaitedFrom: 1000, sequences: [1000] })
  t.equal(allocatedCount(), 7)
})

t.test('a request below its own awaitedFrom is refused as stale', async t => {
  const { world, request, taken: allocatedCount } = setUp()
  t.strictSame(world.apply(request({ sequence: 3, awaitedFrom: 4 })), stale(world.revision))
  t.strictSame(world.apply(request({ sequence: 7, awaitedFrom: 9 })), stale(world.revision))
  t.equal(allocatedCount(), 0)
})

t.test("a node's restart drops its old session, but not those of other nodes", async t => {
  const { world, request, taken: allocatedCount, kept: storedSession } = setUp()
  const other = world.apply(request({ sequence: 0, session: { nodeId: 8, start: 1 } }))
  world.apply(request({ sequence: 0 }))
  const fresh = request({ sequence: 0, session: { nodeId: 7, start: 2 } })
  t.match(world.apply(fresh), { ok: true, revision: world.revision })
  t.strictSame(storedSession(), { start: 2, awaitedFrom: 0, sequences: [0] })
  t.strictSame(world.apply(request({ sequence: 0 })), stale(world.revision))
  t.strictSame(world.apply(request({ sequence: 1 })), stale(world.revision))
  t.equal(allocatedCount(), 3)
  const again = request({ sequence: 0, session: { nodeId: 8, start: 1 } })
  t.strictSame(world.apply(again), other)
})

t.test('sessions survive reloading the ledger', async t => {
  const { world, request, taken: allocatedCount } = setUp()
  const answers = [0, 1, 2].map(sequence => world.apply(request({ sequence })))
  world.apply(request({ sequence: 3, awaitedFrom: 1 }))
  world.ledger = world.reopened()
  t.strictSame(world.apply(request({ sequence: 2 })), answers[2])
  t.strictSame(world.apply(request({ sequence: 0 })), stale(world.revision))
  t.equal(allocatedCount(), 4)
})

t.test('an unknown command or command version throws', async t => {
  const { world, request } = setUp()
  t.throws(
    () => world.apply(request({ sequence: 0, version: COMMAND_VERSION + 1 })),
    new RegExp(`command version ${COMMAND_VERSION + 1} is not known`),
  )
  t.throws(
    () => world.apply(request({ sequence: 1, version: 0 })),
    /command version 0 is not known/,
  )
  const unknownCommand = { type: 'network.explode' } as unknown as Request['command']
  t.throws(() => world.apply(request({ sequence: 2, command: unknownCommand })), /unknown command/)
  const steps = [{ type: 'vrf.create', name: 'x', description: null }]
  const bulkWithUnknownStep = { type: 'bulk', steps } as unknown as Request['command']
  t.throws(
    () => world.apply(request({ sequence: 3, command: bulkWithUnknownStep })),
    /unknown step of a bulk/,
  )
})
