// Which DHCP packets are let in, and which options a node refuses.

import { loadConfig } from '../../../src/config/index.js'
import { REMEMBERED_MAX, RecentMap, shortKeyOf } from '../../../src/dhcp/recent-map.js'
import { Limits } from '../../../src/dhcp/transport/limits.js'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import { Ports } from '../../../src/dhcp/transport/ports.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { type Message, numberOf, option, packet } from '../messages.js'

/** @returns a function that tells why a packet is refused; without `source` it is a broadcast */
function gate(relays: readonly string[] = []) {
  const limits = new Limits(relays)
  return (message: Message, nowMs = 0, source?: string) => {
    const arrival = { source: numberOf(source ?? '0.0.0.0'), isBroadcast: source === undefined }
    return limits.refuse(readRequest(packet(message)) as Request, arrival, nowMs)
  }
}

t.test(
  "a relay must be listed with both addresses, and another unicast come from its client's",
  async t => {
    const refuse = gate(['10.1.0.1', '10.3.0.0/16'])
    const relayed = { type: 'discover', giaddr: '10.3.7.1' } as const
    t.equal(refuse(relayed, 0, '10.1.0.1'), null)
    t.equal(refuse(relayed, 0, '10.1.0.2'), 'unknown-relay')
    t.equal(refuse(relayed), 'unknown-relay')
    t.equal(refuse({ ...relayed, giaddr: '10.4.0.1' }, 0, '10.1.0.1'), 'unknown-relay')
    t.equal(gate()(relayed, 0, '10.1.0.1'), 'unknown-relay')
    t.equal(refuse({ type: 'request', ciaddr: '10.1.0.5' }, 0, '10.1.0.5'), null)
    t.equal(refuse({ type: 'request', ciaddr: '10.1.0.5' }, 0, '10.1.0.6'), 'wrong-source')
    t.equal(refuse({ type: 'discover' }, 0, '0.0.0.0'), 'wrong-source')
  },
)

t.test('a client gets 20 packets in 10 s', async t => {
  for (const type of ['discover', 'decline'] as const) {
    const refuse = gate()
    t.same(
      Array.from({ length: 20 }, () => refuse({ type })),
      Array(20).fill(null),
    )
    t.equal(refuse({ type }, 9999), 'too-often')
    t.equal(refuse({ type, client: 2 }, 9999), null)
    t.equal(refuse({ type }, 10_000), null)
  }
})

t.test('what was set longest ago is forgotten first', async t => {
  const map = new RecentMap<number, boolean>()
  for (let key = 0; key < REMEMBERED_MAX; key++) map.set(key, true)
  map.set(0, true)
  t.equal(map.get(1), true)
  map.set(-1, true)
  t.same(
    [-1, 0, 1, 2000].map(key => map.get(key)),
    [true, true, undefined, true],
  )
})

t.test('a long client identifier is remembered in short form, and stays distinct', async t => {
  t.ok(shortKeyOf('ab'.repeat(1200)).length <= 64)
  const raw = (last: string) => [...option(61, 'x'.repeat(255)), ...option(61, last)]
  const refuse = gate()
  for (let n = 0; n < 20; n++) refuse({ type: 'discover', raw: raw('a') })
  t.equal(refuse({ type: 'discover', raw: raw('a') }), 'too-often')
  t.equal(refuse({ type: 'discover', raw: raw('b') }), null)

  const desk = await openDesk(t, { pingCheck: false })
  const requested = '10.1.0.150'
  t.equal(await desk.offer(1, { raw: raw('a'), requested }), requested)
  t.not(await desk.offer(2, { raw: raw('b'), requested }), requested)
  t.equal(await desk.offer(1, { raw: raw('a') }), requested, 'its offer still stands')
})

t.test('options that cannot work are refused', async t => {
  const load = (environment: { [name: string]: string }) =>
    loadConfig({ file: null, flags: {}, environment }).config.dhcp
  t.same(load({}), { interfaces: [], relays: [] })
  t.same(load({ IPAM_DHCP_INTERFACES: 'e0, e1,e0' }).interfaces, ['e0', 'e1'])
  const vlans = (length: number) => Array.from({ length }, (_, n) => `e0.${n}`).join()
  t.equal(load({ IPAM_DHCP_INTERFACES: vlans(64) }).interfaces.length, 64)
  t.throws(() => load({ IPAM_DHCP_INTERFACES: vlans(65) }), /64 interfaces, not 65/)
  t.throws(() => load({ IPAM_DHCP_RELAYS: 'fd00::/8' }), /dhcp.relays must be IPv4, not fd00::/)
  const platform = Object.getOwnPropertyDescriptor(process, 'platform') as PropertyDescriptor
  t.teardown(() => Object.defineProperty(process, 'platform', platform))
  Object.defineProperty(process, 'platform', { value: 'darwin' })
  const quiet = () => {}
  const ports = new Ports(['en0'], { debug: quiet, info: quiet, warn: quiet, error: quiet }, quiet)
  await t.rejects(ports.listen(), /on en0 \(dhcp.interfaces\): that needs Linux/)
})
