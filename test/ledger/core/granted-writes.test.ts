// What grants allow a member to write, and how the rest is refused.

import type { Command, ImportCommand } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, cidrScope, grant, JOE, MAX, MIA, ROOT, worldOfMembers } from '../granted.js'
import {
  allocate,
  block,
  childNetwork,
  deleteNetwork,
  network,
  number,
  numberPool,
  pool,
  release,
  releaseBlock,
  releaseNumber,
  renew,
  restore,
  type World,
} from '../world.js'

const any = { ifRevision: null }
const vlans = numberPool('vlans', {
  kind: 'vlan',
  format: null,
  administrator: null,
  rangeStart: 1,
  rangeEnd: 9,
})
const VLANS = { kind: 'number-pool', id: 1, cidr: null } as const

/** Networks: 1 is 10.0.0.0/8, 2 is 10.1.0.0/24 and 3 is 10.2.0.0/24. */
function planned(...commands: Command[]) {
  const world = worldOfMembers()
  for (const cidr of ['10.0.0.0/8', '10.1.0.0/24', '10.2.0.0/24']) world.network(cidr)
  for (const command of commands) world.result(command)
  return { world, mia: new Caller(world, MIA), max: new Caller(world, MAX) }
}

function reserve(cidr: string): Command {
  return { type: 'reservation.place', uid: cidr, vrf: 'default', cidr, reason: null, ttlMs: null }
}

t.test('each level allows its commands in the scope, and a revoked grant nothing', async t => {
  const { world, mia, max } = planned(
    grant(MIA, 'allocate', '10.1.0.0/16'),
    grant(MAX, 'view', '10.1.0.0/16'),
  )
  t.equal(mia.tries(allocate(2)), 'ok')
  t.equal(max.tries(release(1)), 'not-granted allocate 10.1.0.1')
  t.equal(mia.tries(network('10.1.1.0/24')), 'not-granted manage 10.1.1.0/24')
  t.equal(
    mia.tries({ type: 'vrf.create', name: 'lab', description: null }),
    'not-permitted update 5',
  )
  t.equal(mia.tries(vlans), 'not-permitted update 5')
  t.equal(
    mia.tries({ type: 'bulk', steps: [allocate(2), allocate(3)] }),
    'step-refused 1 network-not-found 3',
  )
  t.equal(
    mia.tries({ type: 'transaction', steps: [release(1), allocate(1)] }),
    'step-refused 1 network-not-found 1',
  )
  t.equal(world.figures(2), '254 1 0 253')
  world.result({ type: 'grant.delete', id: 1 })
  t.equal(mia.tries(release(1)), 'allocation-not-found 1')
})

t.test('a grant adds to the role user, and a narrowed token cuts an admin down', async t => {
  const { world } = planned(reserve('10.1.0.9/32'))
  const joe = new Caller(world, JOE)
  t.equal(joe.tries(allocate(2)), 'not-permitted allocate 4')
  world.result(grant(JOE, 'allocate', '10.1.0.0/16'))
  t.equal(joe.tries(allocate(2)), 'ok')
  t.equal(joe.tries(allocate(3)), 'not-granted allocate 10.2.0.0/24')
  const token = new Caller(world, ROOT, { scopes: [cidrScope('10.1.0.0/16')], level: 'manage' })
  t.equal(token.tries(allocate(2)), 'ok')
  t.equal(token.tries(allocate(3)), 'network-not-found 3')
  t.equal(token.tries(grant(MIA, 'view', '10.1.0.0/16')), 'not-permitted admin 1')
  t.equal(
    token.tries({ type: 'reservation.cancel', id: 1, ...any, reason: null }),
    'reservation-not-yours 1 alice',
  )
})

t.test('what is hidden is refused exactly like what does not exist', async t => {
  const range = {
    type: 'range.create',
    networkId: 3,
    vrf: '',
    outside: false,
    first: '10.2.0.20',
    last: '10.2.0.29',
    details: {},
  } as const
  const lab = { type: 'vrf.create', name: 'lab', description: null } as const
  const things = [
    allocate(3),
    range,
    reserve('10.2.0.9/32'),
    pool('p', '10.3.0.0/24'),
    block('p', 28),
    vlans,
    number('vlans'),
    lab,
  ]
  const full = planned(grant(MIA, 'manage', '10.1.0.0/16'), ...things)
  const empty = planned(grant(MIA, 'manage', '10.1.0.0/16'), deleteNetwork(3), deleteNetwork(1))
  const stale = { ifRevision: 1 }
  const commands: readonly Command[] = [
    ...[allocate(3), allocate(1), allocate(0, { rangeId: 2 }), allocate(3, { count: -1 })],
    allocate(0, { vrf: 'default', address: '10.2.0.1', outside: false }),
    allocate(0, { vrf: 'default', address: '10.1.9.1', outside: false }),
    allocate(0, { vrf: 'default', address: '10.2.0.1', outside: true }),
    { ...allocate(2), facts: { customFields: { nat_inside: 1 } } },
    ...[release(1, 1), restore(1), renew(1, -1), range, reserve('10.2.0.9/32')],
    ...[network('10.2.0.0/24'), network('10.0.0.0/8'), network('10.1.0.0/24', { vrf: 'lab' })],
    ...[childNetwork(1, 24), deleteNetwork(3, 1), pool('q', '10.3.0.0/24'), block('p', 99)],
    ...[releaseBlock('p', '10.3.0.0/28'), number('vlans'), releaseNumber('vlans', '1')],
    { type: 'pool.delete', name: 'p', ...stale },
    { type: 'range.delete', id: 2, ...stale },
    { type: 'range.open', id: 2, ...stale },
    { type: 'reservation.cancel', id: 1, ...stale, reason: null },
    { type: 'reservation.drop', networkId: null, ip: '10.2.0.9' },
    { type: 'network.merge', id: 2, ...any, others: [3] },
    { type: 'network.move', id: 2, ...any, vrf: 'lab' },
    { type: 'network.resize', id: 2, ...any, cidr: '10.0.0.0/14' },
    { type: 'subnet.update', id: 2, ...any, set: { vlanClaimId: 1 } },
  ]
  for (const command of commands) {
    const refusal = full.mia.tries(command)
    t.not(refusal, 'ok')
    t.equal(refusal, empty.mia.tries(command), `${command.type}: ${refusal}`)
  }
})

t.test(
  'adopting from a parent needs manage on the parent, but its block may be filled',
  async t => {
    const { world, mia } = planned(
      grant(MIA, 'manage', '10.1.0.0/16'),
      allocate(1, { ip: '10.1.1.5' }),
    )
    const refusal = 'not-granted manage the network around'
    t.equal(mia.tries(network('10.1.1.0/24')), `${refusal} 10.1.1.0/24`)
    t.equal(
      mia.tries({ type: 'network.resize', id: 2, ...any, cidr: '10.1.0.0/23' }),
      `${refusal} 10.1.0.0/23`,
    )
    t.equal(mia.tries(network('10.1.2.0/24')), 'ok')
    t.equal(
      mia.tries({ type: 'network.merge', id: 2, ...any, others: [4] }),
      `${refusal} 10.1.0.0/22`,
    )
    t.equal(world.allocation(allocate(1, { prefixLength: 24 })).first, 0x0a000100n)
    world.result(grant(MIA, 'manage', '10.0.1.0/24'))
    t.equal(mia.tries(network('10.0.1.0/25')), 'ok')
  },
)

t.test(
  'one grant must allow a merge, a move needs both sides, and a split changes no rights',
  async t => {
    const lab = { type: 'vrf.create', name: 'lab', description: null } as const
    const halves = [grant(MIA, 'manage', '10.1.0.0/25'), grant(MIA, 'manage', '10.1.0.128/25')]
    const { world, mia } = planned(
      lab,
      ...halves,
      grant(MIA, 'view', { kind: 'vrf', id: 2, cidr: null }),
    )
    t.equal(mia.tries(allocate(2)), 'network-not-found 2')
    world.result({ type: 'network.split', id: 2, ...any, prefixLength: 25 })
    t.equal(mia.tries(allocate(2)), 'ok')
    t.equal(
      mia.tries({ type: 'network.merge', id: 2, ...any, others: [4] }),
      'not-granted manage 10.1.0.0/24',
    )
    const move = { type: 'network.move', id: 2, ...any, vrf: 'lab' } as const
    t.equal(mia.tries(move), 'not-granted manage 10.1.0.0/25 in the VRF lab')
    world.result(grant(MIA, 'manage', cidrScope('10.1.0.0/16', 2)))
    t.equal(mia.tries(move), 'ok')
  },
)

t.test("a move counts other users' addresses against the quota in the new VRF", async t => {
  const { world, mia, max } = planned(
    { type: 'vrf.create', name: 'lab', description: null },
    grant(MIA, 'manage', '10.1.0.0/16'),
    grant(MAX, 'allocate', '10.1.0.0/16'),
    grant(MIA, 'manage', cidrScope('10.1.0.0/16', 2), { addressesMax: 2 }),
  )
  const move = { type: 'network.move', id: 2, ...any, vrf: 'lab' } as const
  for (let count = 0; count < 3; count++) t.equal(max.tries(allocate(2)), 'ok')
  t.match(mia.tries(move), /addresses_max/)
  world.result(release(1))
  t.equal(mia.tries(move), 'ok')
})

t.test('a VLAN is linked with view on its pool, and renumbered only with its networks', async t => {
  const { world, mia, max } = planned(
    vlans,
    number('vlans'),
    grant(MIA, 'manage', '10.1.0.0/16'),
    grant(MAX, 'allocate', VLANS),
  )
  const link = { type: 'subnet.update', id: 2, ...any, set: { vlanClaimId: 1 } } as const
  t.equal(mia.tries(link), 'invalid vlan 1 is no VLAN that is allocated')
  world.result(grant(MIA, 'view', VLANS))
  t.equal(mia.tries(link), 'ok')
  const renumber = {
    type: 'number.update',
    pool: 'vlans',
    value: '1',
    ...any,
    set: { value: '2' },
  } as const
  t.equal(max.tries(renumber), 'not-granted manage the networks in VLAN 1')
  world.result(grant(MAX, 'manage', '10.1.0.0/24'))
  t.equal(max.tries(renumber), 'ok')
})

t.test('own_only allows changes to what the same user created, with all that is in it', async t => {
  const own = { ownOnly: true }
  const { mia, max } = planned(
    allocate(2),
    vlans,
    number('vlans'),
    grant(MIA, 'manage', '10.1.0.0/16', own),
    grant(MIA, 'allocate', VLANS, own),
    grant(MAX, 'allocate', '10.1.0.0/16'),
  )
  const refusal = 'grant-limit own_only true'
  t.equal(mia.tries(release(1)), `${refusal} 10.1.0.1`, "nobody's")
  t.same(
    [mia.tries(allocate(2)), mia.tries(renew(2, 1000)), mia.tries(release(2))],
    ['ok', 'ok', 'ok'],
  )
  t.equal(mia.tries(releaseNumber('vlans', '1')), `${refusal} the pool vlans`)
  t.same([mia.tries(number('vlans')), mia.tries(releaseNumber('vlans', '2'))], ['ok', 'ok'])
  t.equal(mia.tries(network('10.1.0.0/25')), `${refusal} the network around 10.1.0.0/25`)
  t.equal(mia.tries(network('10.1.1.0/24')), 'ok')
  t.equal(max.tries(allocate(4)), 'ok')
  const split = { type: 'network.split', id: 4, ...any, prefixLength: 25 } as const
  t.equal(mia.tries(split), `${refusal} 10.1.1.0/24`)
  t.equal(max.tries(release(3)), 'ok')
  t.equal(mia.tries(split), 'ok')
})

t.test('addresses_max counts runs, reservations and holds, also after a restart', async t => {
  const limit = { addressesMax: 6 }
  const hold = { type: 'network.update', id: 2, ...any, set: { holdHours: 1 } } as const
  const { world, mia, max } = planned(
    hold,
    grant(MIA, 'allocate', '10.1.0.0/16', limit),
    grant(MAX, 'allocate', '10.1.0.0/16', limit),
  )
  const refusal = 'grant-limit addresses_max 6 10.1.0.0/24'
  t.equal(mia.tries(allocate(2, { count: 4 })), 'ok')
  t.equal(
    mia.tries({ type: 'bulk', steps: [allocate(2), allocate(2), allocate(2)] }),
    `step-refused 2 ${refusal}`,
  )
  t.same([mia.tries(reserve('10.1.0.99/32')), mia.tries(allocate(2))], ['ok', 'ok'])
  t.equal(mia.tries(release(1)), 'ok')
  t.equal(mia.tries(allocate(2)), refusal, 'the run is on hold')
  world.ledger = world.reopened()
  t.equal(mia.tries(allocate(2)), refusal)
  t.equal(mia.tries(allocate(2, { ip: '10.1.0.99' })), 'ok', 'a reservation counts already')
  t.equal(max.tries(allocate(2, { count: 6 })), 'ok', 'each user has a count of their own')
  world.timeMs += 2 * 3_600_000
  world.result({ type: 'expire', rowsMax: 10 })
  t.same([mia.tries(allocate(2, { count: 4 })), mia.tries(allocate(2))], ['ok', refusal])
})

t.test(
  'prefix_length_min bounds blocks, runs, reservations and networks; another grant may allow more',
  async t => {
    const { world, mia } = planned(grant(MIA, 'manage', '10.1.0.0/16', { prefixLengthMin: 28 }))
    const large = [
      allocate(2, { prefixLength: 27 }),
      allocate(2, { count: 17 }),
      allocate(2, { first: '10.1.0.100', last: '10.1.0.116' }),
      reserve('10.1.0.192/27'),
      childNetwork(2, 27),
      network('10.1.1.0/27'),
    ]
    for (const command of large) t.match(mia.tries(command), /^grant-limit prefix_length_min 28 /)
    t.same([mia.tries(allocate(2, { count: 16 })), mia.tries(childNetwork(2, 28))], ['ok', 'ok'])
    world.result(grant(MIA, 'allocate', '10.1.0.0/24'))
    t.equal(mia.tries(allocate(2, { count: 17 })), 'ok')
  },
)

t.test('an answer is replayed only while its subject is visible', async t => {
  const { world, mia } = planned(grant(MIA, 'allocate', '10.1.0.0/16', { addressesMax: 1 }))
  const key = { scopeHash: 'key', requestHash: 'body' }
  t.same([mia.tries(allocate(2), key), mia.tries(allocate(2), key)], ['ok', 'ok'])
  world.result({ type: 'grant.delete', id: 1 })
  t.equal(mia.tries(allocate(2), key), 'not-granted view what this key made before')
})

function importOf(uid: string, ...commands: ImportCommand[]): Command<'import.create'> {
  const steps = JSON.stringify(commands.map((command, row) => ({ row, command })))
  return {
    type: 'import.create',
    uid,
    name: null,
    about: '{}',
    partCount: 1,
    stepCount: commands.length,
    rows: '',
    steps,
  }
}

function advance(world: World, uid: string) {
  const stored = () => world.rows.imports.imports.byKey(uid)
  world.result({ type: 'import.advance', uid, part: stored()?.part ?? 0, step: 0 })
  return stored()
}

const host = (ip: string) => ({ type: 'allocation.create', vrf: 'default', place: { ip } }) as const

t.test("an import keeps its token's narrowing, whoever applies it", async t => {
  const { world } = planned()
  const narrowing = { scopes: [cidrScope('10.1.0.0/16')], level: 'manage' } as const
  const [token, other, root] = [
    new Caller(world, ROOT, narrowing),
    new Caller(world, ROOT, narrowing),
    new Caller(world, ROOT),
  ]
  t.equal(
    token.tries(
      importOf('a', host('10.1.0.1'), host('10.2.0.1'), {
        type: 'vrf.create',
        name: 'lab',
        description: null,
      }),
    ),
    'ok',
  )
  t.equal(other.tries({ type: 'import.apply', uid: 'a' }), 'import-not-found a')
  t.equal(root.tries({ type: 'import.apply', uid: 'a' }), 'ok')
  t.match(advance(world, 'a'), { state: 'applied', made: 1, refused: 2 })
  t.same([world.figures(2), world.figures(3)], ['254 1 0 253', '254 0 0 254'])
})

t.test('an import needs manage, and it and its undo are checked at each step', async t => {
  const { world, mia, max } = planned(
    grant(MIA, 'manage', '10.1.0.0/16'),
    grant(MIA, 'manage', '10.2.0.0/16'),
    grant(MAX, 'allocate', '10.1.0.0/16'),
  )
  t.equal(max.tries(importOf('a')), 'not-granted manage any scope')
  for (const uid of ['a', 'b']) {
    mia.run(importOf(uid, host('10.1.0.1'), host('10.2.0.1')))
    mia.run({ type: 'import.apply', uid })
  }
  t.match(advance(world, 'a'), { state: 'applied', made: 2 })
  world.result({ type: 'grant.delete', id: 2 })
  world.result(grant(MIA, 'view', '10.2.0.0/16'))
  mia.run({ type: 'import.undo', uid: 'a' })
  t.match(advance(world, 'a'), { state: 'undone', kept: 1 })
  t.same([world.figures(2), world.figures(3)], ['254 0 0 254', '254 1 0 253'])
  world.result({ type: 'grant.delete', id: 1 })
  t.match(advance(world, 'b'), { state: 'stopped', made: 0 })
})

t.test("a member's imports push out their own first", async t => {
  const { world, mia } = planned(grant(MIA, 'manage', '10.1.0.0/16'))
  for (let n = 0; n < 50; n++) world.result(importOf(`other ${n}`))
  for (const uid of ['a', 'b', 'c']) t.equal(mia.tries(importOf(uid)), 'ok')
  const isKept = (uid: string) => world.rows.imports.imports.byKey(uid) !== null
  t.same(['other 0', 'other 1', 'b', 'c'].map(isKept), [false, true, false, true])
})

t.test("a webhook keeps its token's narrowing, and no other narrowed token finds it", async t => {
  const { world } = planned({ type: 'vrf.create', name: 'lab', description: null })
  const narrowing = { scopes: [cidrScope('10.1.0.0/16')], level: 'manage' } as const
  const [token, other] = [new Caller(world, ROOT, narrowing), new Caller(world, ROOT, narrowing)]
  const facts = {
    url: 'https://hooks.example.com/',
    secret: 's'.repeat(32),
    events: [],
    description: null,
  }
  const create = (vrfId: number) =>
    ({ type: 'webhook.create', ...facts, filter: { actions: [], vrfId, cidr: null } }) as const
  t.equal(token.tries(create(2)), 'vrf-not-found 2')
  t.equal(token.tries(create(1)), 'ok')
  t.match(world.rows.webhooks.webhook(1), { narrowing, apiTokenId: 1 })
  t.equal(other.tries({ type: 'webhook.delete', id: 1 }), 'personal-not-found webhook 1')
  t.equal(token.tries({ type: 'webhook.delete', id: 1 }), 'ok')
})
