// The client classes with which a Kea export keeps a scope's restrictions.
import { formats, Warnings } from '../../src/export/index.js'
import { fieldsOfRules } from '../../src/ledger/index.js'
import type { DhcpRule } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

type Guarded = { readonly 'client-class'?: string; readonly pool?: string }

/** The tests of the subnet and of its pools, which begin at .10 and .20. */
function testsOf(...rules: Partial<DhcpRule<string>>[]): Record<string, string | undefined> {
  const blank = { name: 'a', match: {}, settings: {}, ranges: [], deny: false }
  const filled = rules.map((rule, at) => ({ ...blank, name: `rule-${at}`, ...rule }))
  const lan = { vrf: 'default', network: '10.0.0.0/24', dhcp_settings: fieldsOfRules(filled) }
  const pools = [1, 2].map(tens => ({
    entry: 'named-range' as const,
    ...lan,
    address: `10.0.0.${tens}0`,
    last_address: `10.0.0.${tens}9`,
    dhcp: true as const,
  }))
  const warnings = new Warnings()
  const { kinds, open } = formats.kea
  const zones = { domain: 'example.com', reverseZone: '0.0.10.in-addr.arpa', servedZone: null }
  const writer = open({ kinds, revision: 1, warnings, ...zones })
  const { Dhcp4: config } = JSON.parse(writer.head + writer.write(pools) + writer.end)
  const testOf = (guarded: Guarded): string =>
    config['client-classes']?.find(({ name }: { name: string }) => name === guarded['client-class'])
      ?.test ?? 'all'
  const [subnet] = config.subnet4
  const ofPools = (subnet.pools ?? []).map((one: Guarded) => [one.pool?.slice(7, 9), testOf(one)])
  const warned = warnings.kept[0] && { warned: warnings.kept[0].value }
  return { subnet: testOf(subnet), ...Object.fromEntries(ofPools), ...warned }
}

const phones = { match: { mac: ['00:04:f2:*'] }, ranges: ['10.0.0.10-10.0.0.19'] }
const isPhone = "substring(hexstring(pkt4.mac, ':'), 0, 9) == '00:04:f2:'"

t.test('the first rule that denies or has ranges decides', async t => {
  t.strictSame(testsOf(), { subnet: 'all', 10: 'all', 20: 'all' })
  t.strictSame(testsOf(phones, { match: { static: false }, deny: true }), {
    subnet: 'all',
    10: isPhone,
    20: `(not (${isPhone})) and (not (not (member('KNOWN'))))`,
  })
  const isAllowed = 'not (option[60].hex == 0x69742773)'
  t.strictSame(testsOf({ match: { vendor_class: ["it's"] }, deny: true }), {
    subnet: isAllowed,
    10: isAllowed,
    20: isAllowed,
  })
})

t.test('a condition that Kea cannot test opens no pool', async t => {
  t.strictSame(testsOf(phones, { match: { hostname: ['guest-*'] }, deny: true }), {
    subnet: 'all',
    10: isPhone,
    warned: 'rule-1',
  })
})
