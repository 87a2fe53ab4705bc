// The address of a gateway that is cleared, changed or merged away is not handed out.
import { t } from '../../../support/tap.js'
import { subnet, updateSubnet } from '../../office.js'
import { allocate, deleteNetwork, World } from '../../world.js'

const FIRST = 0x0a000001n

function routedWorld(): World {
  const world = new World()
  world.network(subnet('10.0.0.0/25', { gateway: '10.0.0.1' }))
  return world
}

for (const gateway of [null, '10.0.0.126'])
  t.test(`automatic choice skips a gateway that was changed to ${gateway}`, async t => {
    const world = routedWorld()
    world.network(updateSubnet(1, { gateway }))
    t.equal(world.allocation(allocate(1)).first, FIRST + 1n)
    t.equal(world.allocation(allocate(1, { ip: '10.0.0.1' })).first, FIRST, 'it can be named')
  })

t.test('a former gateway can be the gateway again, and does not prevent a deletion', async t => {
  const world = routedWorld()
  world.network(updateSubnet(1, { gateway: '10.0.0.126' }))
  world.network(updateSubnet(1, { gateway: '10.0.0.1' }))
  t.equal(world.figures(1), '126 1 1 124')
  t.match(world.run(deleteNetwork(1)), { ok: true })
})

t.test('an undo that removes a gateway reserves nothing', async t => {
  const world = routedWorld()
  const steps = [
    { type: 'subnet.update', id: 1, ifRevision: null, set: { gateway: null } },
  ] as const
  t.match(world.run({ type: 'transaction', steps, undoes: 1 }), { ok: true })
  t.equal(world.figures(1), '126 0 0 126')
})

t.test('a merge keeps the address of the gateway that it drops', async t => {
  const world = routedWorld()
  world.network(subnet('10.0.0.128/25', { gateway: '10.0.0.129' }))
  t.match(world.run({ type: 'network.merge', id: 2, others: [1], ifRevision: null }), {
    result: { network: { subnet: { gateway: FIRST + 128n } } },
    warnings: [{ code: 'gateway-merged-away', cidr: '10.0.0.0/25', ip: '10.0.0.1' }],
  })
  t.equal(world.allocation(allocate(2)).first, FIRST + 1n)
})

t.test('an otherwise empty subnet hands its gateway over to a parent that has its own', async t => {
  const world = routedWorld()
  world.network(subnet('10.0.0.0/24', { gateway: '10.0.0.254' }))
  world.result({ type: 'network.delete', id: 1, ifRevision: null, toParent: true })
  t.equal(world.allocation(allocate(2)).first, FIRST + 1n)
})

t.test('a merge is refused if its result could not use the gateway that it would get', async t => {
  const world = new World()
  world.network(subnet('10.0.0.0/31', { gateway: '10.0.0.0' }))
  world.network(subnet('10.0.0.128/25'))
  const merge = { type: 'network.merge', id: 2, others: [1], ifRevision: null } as const
  t.match(world.refusal(merge), { code: 'left-outside', what: '10.0.0.0' })
})
