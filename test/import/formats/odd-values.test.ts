// Tests files whose format is valid, but whose values have a type or a size that their program does not usually write.
import {
  AS_CELLS,
  sheetXmlOf,
  workbookOf,
  wrapInWorkbook,
} from '../../fuzz/import-plans/workbooks.js'
import { t } from '../../support/tap.js'
import { summarizeRows } from '../summary.js'

const netboxRows = (netbox: unknown): string[] => summarizeRows(JSON.stringify({ netbox }))
const INSERT = 'INSERT INTO ipaddresses (ip_addr, state) VALUES'

t.test('NetBox data with a wrong type is refused, and the message names the place', async t => {
  for (const [netbox, message] of [
    [null, 'netbox must be an object'],
    [{ 'ipam/vlans': {} }, 'netbox.ipam/vlans must be a list'],
    [{ 'ipam/vlans': [{}, { vid: 'x' }] }, 'netbox.ipam/vlans[1].vid must be a whole number'],
    [
      { 'ipam/asns': [{ tenant: { slug: 1 } }] },
      'netbox.ipam/asns[0].tenant.slug must be a string',
    ],
  ] as const)
    t.throws(() => netboxRows(netbox), {
      reason: 'file-not-readable',
      message: `The NetBox data cannot be read: ${message}.`,
    })
})

t.test('in NetBox data, null is a missing value, and a wrong address refuses its row', async t => {
  const rows = netboxRows({
    'ipam/prefixes': [{ prefix: '10.0.0.0/24', vrf: null, tags: ['core'] }],
    'ipam/ip-ranges': [{ start_address: '10.0.0.9/24', end_address: '10.0.0.5/24' }],
    'ipam/ip-addresses': [{ address: '10.0.0.5/240' }],
  })
  t.same(rows, [
    'network 10.0.0.0/24 tags=core',
    'refused 10.0.0.9-10.0.0.5: the range ends (10.0.0.5) before it starts (10.0.0.9)',
    'refused 10.0.0.5/240: it is not an address',
  ])
})

t.test("a cloud's tag may have any value, or none", async t => {
  const Tags = [{ Key: 'a' }, { Key: 'b', Value: { toString: 1 } }]
  t.same(summarizeRows(JSON.stringify({ Vpcs: [{ CidrBlock: '10.0.0.0/16', Tags }] })), [
    'network 10.0.0.0/16 tags=a=,b={"toString":1}',
  ])
  const vnet = { addressSpace: { addressPrefixes: ['10.0.0.0/16'] }, tags: { a: null, b: {} } }
  t.same(summarizeRows(JSON.stringify([vnet])), ['network 10.0.0.0/16 tags=a=,b={}'])
})

t.test('a JSON key named constructor is empty in the objects that lack it', async t => {
  const file = '[{"ip": "10.0.0.5", "constructor": "a"}, {"ip": "10.0.0.6"}]'
  t.same(summarizeRows(file, { columns: { constructor: 'owner' as const } }), [
    'address 10.0.0.5 owner=a',
    'address 10.0.0.6',
  ])
})

t.test('a phpIPAM row without a valid address is refused', async t => {
  const tooLarge = 2n ** 128n + 5n
  t.same(summarizeRows(`${INSERT} ('x', 2), ('${tooLarge}', 2), ('167772165', 'constructor');`), [
    'refused x: it is not an address',
    `refused ${tooLarge}: it is not an address`,
    'address 10.0.0.5',
  ])
})

t.test('a workbook may have an invalid date, or a merged boolean', async t => {
  const withDate = wrapInWorkbook(Buffer.from(`${AS_CELLS}IP,Comment\n10.0.0.5,@112233445566`))
  t.same(summarizeRows(withDate), ['address 10.0.0.5 description=#ERROR'])
  const cells = sheetXmlOf('IP,Comment\n10.0.0.5,true\n10.0.0.6,')
  t.same(summarizeRows(workbookOf(`${cells}<mergeCells><mergeCell ref="B2:B3"/></mergeCells>`)), [
    'address 10.0.0.5 description=true',
    'address 10.0.0.6 description=true',
  ])
})

t.test('the limit on columns applies to an aligned table too', async t => {
  t.throws(() => summarizeRows(`IP        Name${'  x'.repeat(1000)}\n10.0.0.5  a`), {
    message: 'Row 1 has more than 1000 columns.',
  })
})
