// Addresses are shifted as numbers, wherever they stand, and what cannot be shifted is named.
import { Shift, shiftSettings } from '../../src/export/index.js'
import { type CustomFields, fieldsOfRules, rulesOfFields } from '../../src/ledger/index.js'
import { cidrOf } from '../../src/service/networks/copy/places.js'
import { t } from '../support/tap.js'

const shift = new Shift(
  [
    ['10.3.0.0/16', '10.144.0.0/16'],
    ['192.0.2.0/25', '192.0.2.128/25'],
    ['2001:db8:3::/48', '2001:db8:4::/48'],
  ].map(([from = '', to = '']) => ({ from: cidrOf('from', from), to: cidrOf('to', to) })),
)
const hexOf = (text: string): string => Buffer.from(text).toString('hex')

function shifted(settings: CustomFields): { settings: CustomFields; told: string[] } {
  const told: string[] = []
  const listener = {
    outside: (address: string) => told.push(`outside ${address}`),
    text: (name: string, before: string, after: string) => before !== after && told.push(name),
    unshifted: (name: string) => told.push(`unshifted ${name}`),
    wire: (place: string) => told.push(`wire ${place}`),
  }
  return { settings: shiftSettings(settings, shift, listener), told }
}

t.test('only whole addresses inside a source are shifted', async t => {
  for (const [text, expected = text] of [
    ['router 10.3.0.1.', 'router 10.144.0.1.'],
    ['http://10.3.0.5:8080/10.3.0.6', 'http://10.144.0.5:8080/10.144.0.6'],
    ['10.3.0.1-10.3.0.9,10.3.1.0/24', '10.144.0.1-10.144.0.9,10.144.1.0/24'],
    ['10.3.0.1/8', '10.144.0.1/8'],
    ['192.0.2.20-49', '192.0.2.148-177'],
    ['192.0.2.20-192.0.2.49', '192.0.2.148-192.0.2.177'],
    ['gw:10.3.0.1', 'gw:10.144.0.1'],
    ['[2001:DB8:3:0::1]:53, 2001:db8:3::/48', '[2001:db8:4::1]:53, 2001:db8:4::/48'],
    ['2001:db8:3:1:2:3:4:5.', '2001:db8:4:1:2:3:4:5.'],
    ['2001:db8:3:a::1:2-2001:db8:3:a::', '2001:db8:4:a::1:2-2001:db8:4:a::'],
    ['110.3.0.1 10.30.0.1 10.3.0.256 v10.3.0.1 1.10.3.0.1 10.3.0.1.5'],
    ['192.0.2.0/24 10.0.0.0/8 2001:db8::/32 2001:db8:30::1 fe80::1 12:30:45'],
  ] as const)
    t.equal(shift.text(text), expected, text)
})

t.test('options are shifted by their type, and unknown bytes are named', async t => {
  const { settings, told } = shifted({
    dhcp_lease_time: 3600,
    dhcp_dns_servers: '10.3.0.53, 10.1.20.53',
    dhcp_boot_ipxe: 'http://10.3.0.5/menu',
    dhcp_option_150: '0a0300050a010005',
    dhcp_option_252: hexOf('http://10.3.0.8/wpad.dat'),
    dhcp_option_249: '180a03070a030001080a0a030001',
    dhcp_option_43: 'f1040a030009',
    dhcp_option_224: `0108${hexOf('10.3.0.9')}`,
    dhcp_option_26: '05dc',
    dhcp_shares_wire_with: '10.3.9.0/24, 10.1.0.1/32',
  })
  t.strictSame(settings, {
    dhcp_lease_time: 3600,
    dhcp_dns_servers: '10.144.0.53, 10.1.20.53',
    dhcp_boot_ipxe: 'http://10.144.0.5/menu',
    dhcp_option_150: '0a9000050a010005',
    dhcp_option_252: hexOf('http://10.144.0.8/wpad.dat'),
    dhcp_option_249: '180a90070a900001080a0a900001',
    dhcp_option_43: 'f1040a030009',
    dhcp_option_224: `0108${hexOf('10.3.0.9')}`,
    dhcp_option_26: '05dc',
    dhcp_shares_wire_with: '10.144.9.0/24',
  })
  t.strictSame(told, [
    'outside 10.1.20.53',
    'boot_ipxe',
    'outside 10.1.0.5',
    'option 252',
    'unshifted option 43',
    'unshifted option 224',
    'wire 10.1.0.1/32',
  ])
})

t.test('rules are shifted whole, wherever their pieces were cut', async t => {
  const rulesIn = (prefix: string, hex: string) =>
    Array.from({ length: 30 }, (_, at) => ({
      name: `rule ${at}`,
      match: { circuit_id: [`${prefix}.0.1:port${at}`] },
      settings: { dns_servers: [`${prefix}.0.53`], options: [{ code: 150, hex }] },
      ranges: [`${prefix}.${at}.10-${prefix}.${at}.19`],
      deny: false,
    }))
  const fields = fieldsOfRules(rulesIn('10.3', '0a030005'))
  t.ok(Object.keys(fields).length > 3, 'they are in several pieces')
  t.same(rulesOfFields(shifted(fields).settings), { rules: rulesIn('10.144', '0a900005') })
})
