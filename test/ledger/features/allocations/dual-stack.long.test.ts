// Which networks a filter chooses for a dual-stack host, and when it warns.
import { type Command, DUAL_STACK_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { dualStack } from '../../dual-stack-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { updateSubnet } from '../../office.js'
import { allocate, network, number, numberPool, World } from '../../world.js'

type Plan = readonly (readonly [cidr: string, site: string | null, vlanId?: number])[]

const TWO_VLANS: Plan = [
  ['10.0.30.0/30', 'a', 30],
  ['10.0.31.0/30', 'a', 31],
  ['fd00:1::/64', 'a', 31],
  ['fd00:2::/64', 'a', 30],
]

function worldOf(plan: Plan, world = new World()): World {
  for (const [cidr, site, vlanId] of plan) {
    const { id } = world.network(network(cidr, { tags: site ? [`site=${site}`] : [] }))
    if (vlanId) world.result(updateSubnet(id, { vlanId }))
  }
  return world
}

/** The ids of the chosen networks, and the codes of the warnings. */
function choice(world: World, command: Command = dualStack()): string {
  const outcome = world.run(command)
  if (!outcome.ok) return JSON.stringify(outcome.refusal)
  const { result, warnings = [] } = outcome
  const results = result.type === 'transaction' ? result.results : [result]
  const rows =
    result.type === 'bulk'
      ? result.allocations
      : results.flatMap(one => (one.type === 'allocation' ? one.allocation : []))
  return [...rows.map(row => row.networkId), ...warnings.map(({ code }) => code)].join(' ')
}

t.test('hosts fill one VLAN after the other, and a holder keeps its addresses', async t => {
  const world = worldOf(TWO_VLANS)
  const held = dualStack({}, { holder: 'vm' })
  const { steps } = dualStack()
  t.equal(choice(world, held), '1 4')
  t.equal(choice(world, { type: 'bulk', steps: [...steps, ...steps] }), '1 4 2 3')
  t.equal(choice(world, held), '1 4')
  t.same(world.lastChanges(), [])
  t.equal(choice(world, { type: 'transaction', steps: steps.toReversed() }), '3 2')
  t.match(choice(world), /"step":0.*networks-full/)
})

t.test('a holder with one address gets the other on the same VLAN', async t => {
  for (const id of [2, 3]) {
    const world = worldOf(TWO_VLANS)
    world.result({ ...allocate(id), holder: 'vm' })
    t.equal(choice(world, dualStack({}, { holder: 'vm' })), '2 3')
  }
})

t.test('steps are independent for two hosts, and in the previous version', async t => {
  const steps = dualStack().steps.map((step, index) => ({ ...step, hostname: `h${index}` }))
  t.equal(choice(worldOf(TWO_VLANS), { type: 'transaction', steps }), '1 3')
  t.equal(choice(worldOf(TWO_VLANS, new World(true, DUAL_STACK_VERSION - 1))), '1 3')
})

t.test('a VLAN number counts within a site, and a VLAN record across sites', async t => {
  const world = worldOf([
    ['10.0.0.0/24', 'a', 30],
    ['fd00:1::/64', 'b', 30],
  ])
  const split = { code: 'dual-stack-split', cidr: '10.0.0.0/24' }
  t.has(world.refusal(dualStack()), { step: 1, refusal: { ...split, other: 'fd00:1::/64' } })
  worldOf([['fd00:2::/64', 'a', 31]], world)
  t.has(world.refusal(dualStack()), { step: 1, refusal: split })
  t.equal(world.figures(1), '254 0 0 254')
  world.result(numberPool('v', { kind: 'vlan', format: null, administrator: null, rangeStart: 1 }))
  const vlanClaimId = world.number(number('v')).id
  for (const id of [1, 2]) world.result(updateSubnet(id, { vlanClaimId }))
  t.equal(choice(world), '1 2')
})

t.test('a plan without VLANs is paired by site, without a warning', async t => {
  t.equal(
    choice(
      worldOf([
        ['10.0.0.0/24', 'a'],
        ['fd00:1::/64', 'b'],
        ['fd00:2::/64', 'a'],
      ]),
    ),
    '1 3',
  )
})

t.test('a pair needs a grant for both networks', async t => {
  const world = worldOf(TWO_VLANS, worldOfMembers())
  for (const cidr of ['10.0.0.0/16', 'fd00:1::/64']) world.result(grant(MIA, 'allocate', cidr))
  t.equal(new Caller(world, MIA).tries(dualStack()), 'ok')
  t.same(
    [1, 2].map(id => world.rows.allocation(id)?.networkId),
    [2, 3],
  )
})

t.test(
  'the only pair among 500 sites is found, and an exhausted search splits no host',
  async t => {
    const world = new World()
    for (let index = 0; index < 1500; index++) {
      const site = `s${index % 500}`
      worldOf(
        [
          [`10.${index >> 8}.${index & 255}.0/24`, site, 30],
          [`fd00:${index}::/64`, site, index === 1499 ? 30 : 31],
        ],
        world,
      )
    }
    const steps = Array.from({ length: 20 }, () => dualStack().steps).flat()
    t.equal(choice(world), '999 3000')
    t.has(world.refusal({ type: 'transaction', steps }), { refusal: { code: 'dual-stack-split' } })
  },
)

t.test('a filter skips a parent network only if that looks like a container', async t => {
  const bySite = { type: 'transaction', steps: dualStack({ site: 'a' }).steps.slice(0, 1) } as const
  const plan: Plan = [
    ['10.1.0.0/16', 'a'],
    ['10.1.1.0/24', null],
  ]
  const world = worldOf(plan)
  t.equal(choice(world, bySite), '2')
  t.equal(choice(worldOf(plan, new World(true, 20)), bySite), '1 network-has-subnets')
  t.equal(choice(world, allocate(1)), '1')
  world.result(updateSubnet(1, { gateway: '10.1.0.254' }))
  t.equal(choice(world, bySite), '1')
  t.equal(
    choice(
      worldOf([
        ['10.1.0.0/24', 'a'],
        ['10.1.0.128/31', null],
      ]),
      bySite,
    ),
    '1',
  )
  t.equal(choice(worldOf(plan, new World(true, DUAL_STACK_VERSION - 1)), bySite), '1')
})
