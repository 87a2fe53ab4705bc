// Bugs in the ledger's rules and memory that only showed where two features meet, each with its fewest commands.
import t from 'tap'
import { type Command, formatCidr } from '../../src/ledger/index.js'
import { region, retire } from './regions-world.js'
import { allocate, World } from './world.js'

const anywhere = { vrf: 'default', outside: true }

function range(first: string, last: string): Command {
  return { type: 'range.create', networkId: null, ...anywhere, first, last, details: {} }
}

t.test('a retired region leaves no range behind', async t => {
  const world = new World()
  const { id } = world.network(region('10.0.0.0/24'))
  world.result(range('10.0.0.10', '10.0.0.19'))
  t.match(world.refusal(retire(id)), { code: 'network-in-use', allocations: 0, ranges: 1 })
  world.result(retire(id, true))
  t.same(world.rows.ranges.all(), [])
  t.equal(world.ledger.plan.range(1), null)
})

t.test("a country's next region has no address or range from outside every network", async t => {
  const world = new World()
  world.result(allocate(0, { ...anywhere, address: '10.1.0.0' }))
  world.result(range('10.1.1.250', '10.1.2.5'))
  const country = world.ledger.regions().countryOfX(1)
  t.equal(formatCidr(world.network(region(country?.code ?? ''))), '10.1.3.0/24')
})
