// An address pool grows into free space, and gives up space that it does not use.
import { type Command, POOL_RESIZE_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MAX, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { reserve, reserveCidr, updateSubnet } from '../../office.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import { allocate, block, network, pool, release, releaseBlock, World } from '../../world.js'

const grow = resize(2, '10.0.0.0/23')
const shrink = resize(2, '10.0.1.0/24')

/** The pool `links` is the network 2, inside 10.0.0.0/16. It is full, so its blocks include its first and last address. */
function withFullPool(world = new World(), fields: Partial<Command<'pool.create'>> = {}): World {
  world.network(network('10.0.0.0/16', { holdHours: 1 }))
  world.pool(pool('links', '10.0.1.0/24', fields))
  for (const holder of ['a', 'b']) world.block(block('links', 25, { holder }))
  return world
}

t.test('a full pool grows, and keeps its identity, blocks and holders', async t => {
  const world = withFullPool()
  const before = world.ledger.pool('links')
  t.equal(world.refusal(block('links', 25)).code, 'pool-exhausted')
  t.match(world.network(grow), { id: 2, pool: before?.pool, prefixLength: 23 })
  t.equal(world.poolFigures('links'), '512 256 256')
  t.equal(world.block(block('links', 25, { holder: 'b' })), '10.0.1.128/25')
  t.equal(world.block(block('links', 24)), '10.0.0.0/24')
  for (const id of [1, 2])
    t.strictSame(world.reopened().statistics(id), world.ledger.statistics(id))
})

t.test('a pool does not grow into space that is in use', async t => {
  const host = allocate(1, { ip: '10.0.0.9' })
  const range = {
    ...{ type: 'range.create', networkId: 1, vrf: '', outside: false },
    ...{ first: '10.0.0.8', last: '10.0.0.9', details: { name: 'printers' } },
  } as Command
  const cases: readonly (readonly [readonly Command[], object])[] = [
    [[network('10.0.0.0/26')], { code: 'network-in-the-way', network: '10.0.0.0/26' }],
    [[pool('other', '10.0.0.0/24')], { code: 'network-in-the-way', network: '10.0.0.0/24' }],
    [[host], { code: 'range-taken', taken: '10.0.0.9', holder: { kind: 'allocation' } }],
    [[host, release(3)], { code: 'range-taken', holder: { kind: 'hold' } }],
    [[reserve('10.0.0.9')], { code: 'range-taken', holder: { kind: 'reservation' } }],
    [[reserveCidr('10.0.0.0/24')], { code: 'range-taken', taken: '10.0.0.0/24' }],
    [[range], { code: 'range-in-the-way' }],
    [[updateSubnet(1, { gateway: '10.0.0.1' })], { code: 'gateway-in-the-way' }],
    [[grant(MAX, 'view', '10.0.0.0/25')], { code: 'grant-in-the-way', scope: '10.0.0.0/25' }],
  ]
  for (const [commands, refusal] of cases) {
    const world = withFullPool(worldOfMembers())
    for (const command of commands) world.result(command)
    t.match(world.refusal(grow), refusal)
  }
})

t.test('a pool gives up only space that it does not use', async t => {
  const world = withFullPool()
  world.result(grow)
  world.block(block('links', 26))
  t.match(world.refusal(shrink), { code: 'left-outside', what: '10.0.0.0/26' })
  world.result(releaseBlock('links', '10.0.0.0/26'))
  world.network('10.0.0.0/26')
  t.match(world.refusal(shrink), { code: 'network-in-the-way', network: '10.0.0.0/26' })
  world.result({ type: 'network.delete', id: 3, ifRevision: null })
  world.result(shrink)
  t.equal(world.poolFigures('links'), '256 256 0')
})

t.test('the order of releases outlasts a resize, a rollback and a restart', async t => {
  const world = withFullPool(new World(), { strategy: 'least_recently_released' })
  for (const cidr of ['10.0.1.128/25', '10.0.1.0/25']) world.result(releaseBlock('links', cidr))
  world.result(grow)
  world.result(releaseBlock('links', world.block(block('links', 25))))
  world.refusal({ type: 'transaction', steps: [shrink, block('nothing', 25)] })
  world.result(shrink)
  world.ledger = world.reopened()
  world.result(grow)
  t.strictSame(
    [1, 2, 3, 4].map(() => world.block(block('links', 25))),
    ['10.0.0.128/25', '10.0.1.128/25', '10.0.1.0/25', '10.0.0.0/25'],
  )
})

t.test('the grants on a pool follow it, which takes an admin', async t => {
  const world = withFullPool(worldOfMembers())
  world.result(grant(MIA, 'manage', '10.0.1.0/24'))
  world.result(grant(MAX, 'manage', '10.0.0.0/16'))
  const [mia, max, root] = [new Caller(world, MIA), new Caller(world, MAX), new Caller(world, ROOT)]
  t.match(mia.tries(grow), /^not-granted/)
  t.equal(max.tries(grow), 'carry-not-permitted grants')
  t.equal(root.tries(grow), 'ok')
  t.equal(mia.tries(block('links', 25)), 'ok')
})

t.test('a pool is not split, merged or moved, and was not resized by earlier versions', async t => {
  const world = withFullPool()
  world.result(vrf('red'))
  world.network('10.0.0.0/24')
  for (const command of [split(2, 25), merge(2, 3), merge(3, 2), move(2, 'red')])
    t.match(world.refusal(command), { code: 'network-fixed', facet: 'pool' })
  const earlier = withFullPool(new World(true, POOL_RESIZE_VERSION - 1))
  t.equal(earlier.refusal(grow).code, 'network-fixed')
})
