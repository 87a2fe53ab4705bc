// The holder of a reserved CIDR creates a network in it.
import {
  CLOUD_REASON_PREFIX,
  type Command,
  RESERVED_NETWORK_VERSION,
  reservationText,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { reserveCidr, subnet } from '../../office.js'
import { HOUR_MS, network, pool, World } from '../../world.js'
import { networkStep, SourceWorld } from '../sources/source-world.js'

const IN_THE_WAY = 'reservation-in-the-way'

function activeIn(world: World): string[] {
  return Array.from({ length: world.rows.lastId('reservation') }, (_, index) => index + 1)
    .flatMap(id => world.rows.reservation(id) ?? [])
    .filter(({ status }) => status === 'active')
    .map(reservationText)
}

t.test('a network, subnet or pool takes over the reservation of its CIDR', async t => {
  const cidr = '10.0.16.0/20'
  for (const command of [network(cidr), subnet(cidr), pool('links', cidr)]) {
    const world = new World()
    world.result(reserveCidr(cidr))
    world.result(command)
    t.match(world.rows.reservation(1), { status: 'converted', madeNetworkId: 1 })
    t.strictSame(activeIn(world), [])
  }
})

t.test('what the network does not cover stays reserved on the same terms', async t => {
  const world = new World()
  world.network('10.0.0.0/16')
  world.result(reserveCidr('10.0.0.0/22', { reason: 'project', ttlMs: HOUR_MS }))
  for (const ip of ['10.0.1.7', '10.0.2.7']) world.result(reserveCidr(`${ip}/32`))
  const { holder, reason, expiresMs } = world.rows.reservation(1) ?? {}
  world.network('10.0.1.0/24')
  t.strictSame(activeIn(world), ['10.0.1.7', '10.0.2.7', '10.0.0.0/24', '10.0.2.0/23'])
  t.match(world.rows.reservation(5), { holder, reason, expiresMs, networkId: 1 })
  t.equal(world.figures(2), '254 0 1 253')
  for (const id of [1, 2])
    t.strictSame(world.reopened().statistics(id), world.ledger.statistics(id))
})

t.test('an import, a source and an undo do not take over a reservation', async t => {
  const world = new SourceWorld()
  world.network('10.0.0.0/24')
  world.result(deleteWithContents(1))
  const deletion = world.revision
  world.result(reserveCidr('10.0.0.0/20'))
  for (const source of [null, 'aws'])
    t.match(world.sync([networkStep('10.0.0.0/24')], source), [{ code: IN_THE_WAY }])
  t.equal(world.refusal(undoDeletion(deletion)).code, 'taken-since-deletion')
  const undo = { type: 'transaction', steps: [network('10.0.0.0/24')], undoes: deletion } as Command
  t.match(world.refusal(undo), { refusal: { code: IN_THE_WAY } })
  t.strictSame(activeIn(world), ['10.0.0.0/20'])
})

t.test('the reservation for a cloud network or of a source is not taken over', async t => {
  const world = new SourceWorld()
  world.result(reserveCidr('10.0.0.0/20', { reason: `${CLOUD_REASON_PREFIX}in the VRF prod` }))
  world.sync([{ type: 'reservation.add', uid: 'r', vrf: 'default', cidr: '10.1.0.0/20' }])
  for (const cidr of ['10.0.0.0/24', '10.1.0.0/24'])
    t.equal(world.refusal(network(cidr)).code, IN_THE_WAY)
})

t.test('a network of one address, or of an earlier version, takes over nothing', async t => {
  for (const [version, cidr] of [
    [RESERVED_NETWORK_VERSION, '10.0.0.1/32'],
    [RESERVED_NETWORK_VERSION - 1, '10.0.0.0/24'],
  ] as const) {
    const world = new World(true, version)
    world.result(reserveCidr('10.0.0.0/24'))
    t.equal(world.refusal(network(cidr)).code, IN_THE_WAY)
  }
})
