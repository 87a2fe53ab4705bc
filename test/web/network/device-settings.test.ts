// Tests what a network's page derives for configuring a device, without a browser.
import { t } from '../../support/tap.js'
import { importWebModule } from '../module.js'

type SettingsModule = {
  netmaskOf(network: object): string | null
  broadcastOf(network: object): string | null
  areOnSameVlan(a: object, b: object): boolean
}

const { readNetwork } = await importWebModule<{ readNetwork(row: object): object }>(
  'networks/tree/tree.ts',
)
const { netmaskOf, broadcastOf, areOnSameVlan } = await importWebModule<SettingsModule>(
  'addresses/head/device-settings.ts',
)
const network = (cidr: string, more = {}): object =>
  readNetwork({ cidr, vrf: 'default', tags: [], ...more })

t.test('the netmask and the broadcast address', async t => {
  const cases = [
    ['0.0.0.0/0', '0.0.0.0', '255.255.255.255'],
    ['10.1.2.0/23', '255.255.254.0', '10.1.3.255'],
    ['10.1.2.4/30', '255.255.255.252', '10.1.2.7'],
    ['10.1.2.4/31', '255.255.255.254', null],
    ['10.1.2.4/32', '255.255.255.255', null],
    ['2001:db8::/24', null, null],
  ] as const
  for (const [cidr, ...expected] of cases)
    t.strictSame([netmaskOf(network(cidr)), broadcastOf(network(cidr))], expected, cidr)
  t.equal(broadcastOf(network('10.1.2.0/24', { all_usable: true })), null)
})

t.test('a VLAN number counts only within one VRF and site', async t => {
  const berlin = { vlan_id: 20, site: 'berlin' }
  const named = (id: string): object => ({ ...berlin, vlan: { id } })
  const isSame = (a: object, b: object): boolean =>
    areOnSameVlan(network('10.0.0.0/24', a), network('2001:db8::/64', b))
  t.ok(isSame(berlin, berlin))
  t.ok(isSame(berlin, named('num-1')))
  t.ok(isSame(named('num-1'), { ...named('num-1'), site: 'paris' }))
  t.notOk(isSame(named('num-1'), named('num-2')))
  t.notOk(isSame(berlin, { ...berlin, site: 'paris' }))
  t.notOk(isSame(berlin, { ...berlin, vrf: 'lab' }))
  t.notOk(isSame(berlin, { ...berlin, vlan_id: 200 }))
  t.notOk(isSame({}, {}))
})
