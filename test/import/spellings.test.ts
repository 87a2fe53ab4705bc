// Tests import variants: tables that are not CSV, encodings, date notations, leases and title rows.

import workbooks from 'node-xlsx'
import { type Choices, noChoices } from '../../src/import/choices.js'
import { english } from '../../src/import/clauses/clause.js'
import type { Item } from '../../src/import/rows.js'
import { t } from '../support/tap.js'
import { type ParsedFile, parseImportFile } from './read.js'

const read = (file: string | Uint8Array, choices: Partial<Choices> = {}): ParsedFile =>
  parseImportFile(Buffer.from(file as string), { ...noChoices, ...choices })

/** The rows' items without their empty fields. */
function itemsOf({ rows }: ParsedFile): object[] {
  const isSet = (value: unknown) =>
    value !== null &&
    value !== false &&
    (typeof value !== 'object' || Object.keys(value).length > 0)
  const setFieldsOf = (item: Item) =>
    Object.fromEntries(
      Object.entries(item).filter(([name, value]) => name !== 'type' && isSet(value)),
    )
  return rows.map(row =>
    'item' in row ? setFieldsOf(row.item) : { [row.result]: english(row.reason) },
  )
}

const host = { ip: '10.0.0.1', hostname: 'srv1' }

t.test('tables that are not CSV', t => {
  const files: readonly (readonly [name: string, file: string, items: object[]])[] = [
    [
      'terminal output',
      'IP Address   Host Name\n----------   ---------\n10.0.0.1     srv1\n',
      [host],
    ],
    ['Markdown', '| IP | Name |\n|---|:---:|\n| 10.0.0.1 | srv1 |\n', [host]],
    [
      'a web page',
      '<table><tr><th>IP</th><th>Name</th></tr><tr><td>10.0.0.1</td><td>srv1</td></tr></table>',
      [host],
    ],
    [
      'an API response',
      '{"results":[{"address":"10.0.0.1","dns_name":"srv1","vrf":null}]}',
      [host],
    ],
    ['JSON with a trailing comma', '// ours\n[{"ip":"10.0.0.1","name":"srv1"},]', [host]],
    [
      'lines of JSON',
      '{"ip":"10.0.0.1","name":"srv1"}\n{"ip":"10.0.0.3"}',
      [host, { ip: '10.0.0.3' }],
    ],
    ['with unknown headers', 'Endpunkt;Kennung\n10.0.0.1;srv1\n', [host]],
    ["with Excel's sep= line", '\n"sep=;"\nIP;Name\n10.0.0.1;srv1', [host]],
    [
      'with a quoted cell that extends beyond the sample used to detect the separator',
      `IP,Name,Notes\n10.0.0.1,srv1,"${'x\n'.repeat(40_000)}"`,
      [host],
    ],
  ]
  for (const [name, file, items] of files) t.match(itemsOf(read(file)), items, name)
  t.end()
})

t.test('encodings are detected without a BOM', t => {
  const chinese = Buffer.from(
    'SVC12Na3LNb3u/rD+yyxuNeiCjEwLjAuMC4xLHNydjEstOa0orf+zvHG9wo=',
    'base64',
  )
  t.match(read(chinese), { encoding: 'gb18030', notes: [/IP地址/] })
  t.match(itemsOf(read(chinese)), [{ ...host, description: '存储服务器' }])
  const damaged = Buffer.concat([
    Buffer.from('IP;Name;Notiz\n10.0.0.1;srv1;Büro Süd äöü '),
    Buffer.from([0xfc]),
  ])
  t.match(read(damaged).notes, [/Read as .*choose another encoding/], 'one corrupt byte')
  t.match(itemsOf(read(damaged, { encoding: 'utf-8' })), [
    { ...host, description: /^Büro Süd äöü/ },
  ])
  const padded = 'IP;Name\n10.0.0.1;srv1\0\0\n'
  t.match(itemsOf(read(padded)), [host], 'padded with NULs')
  t.end()
})

t.test('merged, formula and boolean cells in a workbook', t => {
  const data = [
    ['Subnet', 'IP', 'Name', 'Gateway'],
    ['10.0.0.0/25', '10.0.0.1', 'srv1', true],
    [null, '10.0.0.2', 'srv2', false],
    [null, { t: 'n', f: 'A1&".3"' }, 'srv3', null],
  ]
  // Merges A2:A4, from start `s` to end `e`. Above, `{ t, f }` is a formula cell without a result.
  const merged = { '!merges': [{ s: { c: 0, r: 1 }, e: { c: 0, r: 3 } }] }
  const sheets = [{ name: 'Plan', data: data as unknown[][], options: merged }]
  const ods = { writeOptions: { bookType: 'ods' as const } }
  const [first, second] = [
    { ...host, isGateway: true, prefixLength: 25 },
    { ip: '10.0.0.2', prefixLength: 25 },
  ]
  const xlsx = itemsOf(read(workbooks.build(sheets)))
  t.match(xlsx, [first, second, { refused: /formula without a result/ }])
  t.match(itemsOf(read(workbooks.build(sheets, ods))).slice(0, 2), [first, second], 'ODS')
  t.end()
})

t.test("the user's column mappings and cell corrections are applied", t => {
  const file = 'Endpunkt;Kennung;Raum Nr;Etikett\n10.0.0.1;srv1;R 1;a\n10.0.0.400;srv2;;b'
  const columns = { Kennung: 'owner', 'Raum Nr': 'field', Etikett: 'none' } as const
  const cells = [{ sheet: null, row: 3, column: 'Endpunkt', text: '10.0.0.4' }]
  const reading = read(file, { columns, cells })
  t.match(itemsOf(reading), [
    { ip: '10.0.0.1', owner: 'srv1', customFields: { 'Raum Nr': 'R 1' } },
    { ip: '10.0.0.4', owner: 'srv2' },
  ])
  t.same(reading.columns, [
    { title: 'Endpunkt', use: 'address' },
    { title: 'Kennung', use: 'owner' },
    { title: 'Raum Nr', use: 'field' },
    { title: 'Etikett', use: 'none' },
  ])
  t.same(reading.rows[1]?.cells, ['10.0.0.4', 'srv2', '', 'b'])
  t.match(reading.notes, [
    'Columns that were guessed from their contents: Endpunkt.',
    'Columns that are left out: Etikett.',
  ])
  t.end()
})

t.test('dates in every notation', t => {
  const day = Date.UTC(2030, 4, 4)
  // A date without a time is valid through the end of that day.
  const nextDay = day + 86_400_000
  const cases: readonly (readonly [string, number | null | RegExp])[] = [
    ['2030-05-04', nextDay],
    ['04.05.2030', nextDay],
    ['4. Mai 2030', nextDay],
    ['May 4, 2030', nextDay],
    ['2030年5月4日', nextDay],
    ['2030-05-04T10:00:00+02:00', day + 8 * 3_600_000],
    ['4.5.2030 22:30', day + 22.5 * 3_600_000],
    ['5/4/2030 10:30 PM', /is ambiguous/],
    ['31.02.2030', /is not a date/],
    ['never', null],
  ]
  for (const [text, expiry] of cases) {
    const [row] = read(`IP;Name;Valid until\n10.0.0.1;srv1;${text}`).rows
    if (row === undefined || !('item' in row) || row.item.type !== 'address') t.fail(text)
    else if (expiry instanceof RegExp) t.match(english(row.notes), expiry, text)
    else t.equal(row.item.expiresMs, expiry, text)
  }
  const column = 'IP;Name;Valid until\n10.0.0.1;srv1;5/4/2030\n10.0.0.2;srv2;5/31/2030'
  t.match(
    itemsOf(read(column))[0],
    { expiresMs: nextDay },
    'other rows show that the month comes first',
  )
  t.end()
})

t.test('active leases are imported unless they are declined', t => {
  const nowMs = Date.UTC(2026, 5, 1)
  const expiry = Date.UTC(2026, 5, 2)
  const files: readonly (readonly [name: string, file: string])[] = [
    [
      'netsh',
      'IP Address - Subnet Mask - Unique ID\n10.0.0.1 - 255.255.255.0 - 00-00-5e-00-53-01 -2/6/2026 00:00:00 -D- pc-1.corp\n10.0.0.2 - 255.255.255.0 - 00-00-5e-00-53-02 -31/5/2026 00:00:00 -D- old\n10.0.0.3 - 255.255.255.0 - 00-00-5e-00-53-03 - INACTIVE -R- printer',
    ],
    [
      'dhcpd',
      'lease 10.0.0.1 {\n ends 2 2026/06/02 00:00:00;\n binding state active;\n hardware ethernet 00:00:5e:00:53:01;\n client-hostname "pc-1.corp";\n}\nlease 10.0.0.2 { ends 2 2026/05/31 00:00:00; binding state active; }\nhost printer { fixed-address 10.0.0.3; }',
    ],
    [
      'Kea',
      `address,hwaddr,client_id,valid_lifetime,expire,subnet_id,fqdn_fwd,fqdn_rev,hostname,state\n10.0.0.1,00:00:5e:00:53:01,,3600,${expiry / 1000},1,0,0,pc-1.corp,0\n10.0.0.2,,,3600,1,1,0,0,,0`,
    ],
    [
      'PowerShell',
      'IPAddress,ClientId,HostName,AddressState,LeaseExpiryTime\n10.0.0.1,00-00-5e-00-53-01,pc-1.corp,Active,2/6/2026 00:00:00\n10.0.0.2,00-00-5e-00-53-02,,Active,31/5/2026 00:00:00\n10.0.0.3,00-00-5e-00-53-03,printer,ActiveReservation,',
    ],
  ]
  const pc = { ip: '10.0.0.1', hostname: 'pc-1.corp', mac: '00:00:5e:00:53:01' }
  for (const [name, file] of files) {
    const [lease, old, printer] = itemsOf(read(file, { nowMs }))
    t.match(lease, { ...pc, expiresMs: expiry, tags: ['status=dhcp'] }, name)
    t.match(old, { 'left-out': /expired/ }, name)
    if (name !== 'Kea') t.match(printer, { ip: '10.0.0.3', hostname: 'printer' }, name)
    t.match(itemsOf(read(file, { leases: false, nowMs }))[0], { 'left-out': /skips leases/ }, name)
  }
  t.end()
})

t.test('title rows, totals rows and range columns', t => {
  const file = [
    'Office plan',
    'As of: 12.03.2026',
    'Network 10.0.0.0, mask 255.255.255.0 (VLAN 30 – web), gateway: 10.0.0.1',
    'IP;Name;Status',
    '10.0.0.5;srv5;In-Use',
    '10.0.0.1;;Gateway',
    'Total;2;',
  ].join('\n')
  t.match(itemsOf(read(file)), [
    { cidr: '10.0.0.0/24', gateway: '10.0.0.1', vlanId: 30, description: 'Office plan' },
    { ip: '10.0.0.5', hostname: 'srv5', prefixLength: 24 },
    { ip: '10.0.0.1', isGateway: true },
    { 'left-out': 'a row of totals' },
  ])
  const ranges =
    'Network,Start IP address,End IP address\n10.0.0.0/24,10.0.0.10,10.0.0.50\n10.1.0.0/16,10.1.0.0,10.1.255.255'
  t.match(itemsOf(read(ranges)), [
    { cidr: '10.0.0.0/24' },
    { first: '10.0.0.10', last: '10.0.0.50' },
    { cidr: '10.1.0.0/16' },
  ])
  t.end()
})

t.test('of two columns with the same meaning, the first with values is used', t => {
  const owners = (text: string) =>
    parseImportFile(Buffer.from(text)).rows.map(
      row => 'item' in row && 'owner' in row.item && row.item.owner,
    )
  t.same(owners('IP,Owner,Customer\n10.0.0.1,,Shop\n10.0.0.2,,Shop'), ['Shop', 'Shop'])
  t.same(owners('IP,Owner,Customer\n10.0.0.1,Ann,Shop\n10.0.0.2,Ben,'), ['Ann', 'Ben'])
  t.end()
})
