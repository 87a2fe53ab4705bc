// Tests --columns, and the cells of CSV.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { csvLine, csvPieces } from '../../../src/cli/output/csv.js'
import { formatCell } from '../../../src/cli/output/output.js'
import { startHarness } from '../../http/harness.js'
import { PASSWORD, startOffice } from '../../http/subnet/office.js'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

const csvOf = (rows: readonly object[], choice: null): string =>
  [...csvPieces(rows, choice)].join('')

t.test('--columns picks and orders the columns of CSV and of tables', async t => {
  const harness = await startHarness(t, {}, '10.0.0.0/24')
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  t.match(await cli('list -o csv --columns IP,hostname'), { code: 0, out: /^ip,hostname\n$/ })
  await cli('allocate -n net-1 -H web-1 -t a,b')
  await cli('allocate -n net-1 -H web-2')
  for (const [line, out] of [
    [
      'list -o csv --columns HostName,ip --sort -id',
      'hostname,ip\nweb-2,10.0.0.2\nweb-1,10.0.0.1\n',
    ],
    ['list -o csv --columns id,mac_address', 'id,mac_address\nalloc-1,\nalloc-2,\n'],
    ['network list -o csv --columns tenant,id', 'tenant,id\n,net-1\n'],
    ['list --columns tags,Network_ID', 'TAGS  NETWORK_ID\na,b   net-1\n-     net-1\n'],
  ] as const)
    t.same(await cli(line), { code: 0, out, err: '' }, line)
  for (const [line, err] of [
    ['list -o csv --columns ip,size', /no column size; choose from: id, network_id, ip,/],
    ['list --columns colour', /no column colour; choose from: .*hostname/],
    ['list --columns ip,', /needs names/],
    ['list --json --columns ip', /for tables and CSV/],
  ] as const)
    t.match(await cli(line), { code: 2, out: /^$/, err }, line)
})

t.test('the --columns of the changelog give the headers of e91f449', async t => {
  const office = await startOffice(t)
  const environment = {
    IPAM_SERVER: office.harness.url,
    IPAM_API_TOKEN: await office.token('admin'),
    IPAM_PASSWORD: PASSWORD,
  }
  const cli = (line: string) => ipam(line.split(' '), environment)
  await cli('network add 10.0.0.0/24')
  await cli('allocate -n net-1')
  await cli('reservation add 10.0.0.9')
  await cli('token create --user manager')
  for (const [line, header] of [
    [
      'list',
      'id,network_id,ip,end_ip,hostname,description,status,allocated_at,expires_at,released_at,allocated_cidr,tags,held_until,revision',
    ],
    ['network list', 'id,cidr,description,tags,created_at,updated_at,vrf,hold_hours,revision'],
    [
      'reservation list',
      'id,network_id,ip,cidr,reason,reserved_by,status,created_at,expires_at,revision',
    ],
    [
      'token list --user manager',
      'token_id,hint,description,expires_at,ip_restrictions,created_at,is_revoked',
    ],
  ] as const) {
    const { out } = await cli(`${line} -o csv --columns ${header}`)
    t.match(out, new RegExp(`^${header}\n\\w.+\n$`), line)
  }
})

t.test(
  'an import takes --columns, and refuses an unknown one before it changes anything',
  async t => {
    const { harness } = await startImportServer(t)
    const file = join(t.testdir(), 'plan.csv')
    writeFileSync(file, 'network,ip,hostname\n10.5.0.0/24,10.5.0.5,old-1\n')
    const cli = (...args: string[]) => ipam([...args, '-o', 'csv'], { IPAM_SERVER: harness.url })
    t.match(await cli('import', file, '--yes', '--columns', 'size'), { code: 2, err: /no column/ })
    t.equal((await cli('network', 'list')).out, '\n')
    const header = 'row,sheet,result,type,value,reason,changes,cells'
    const { out } = await cli('import', file, '--dry-run', '--columns', header)
    t.match(out, new RegExp(`^${header}\n.*10.5.0.0/24`))
  },
)

t.test('a watched change cannot become a formula in a spreadsheet', async t => {
  t.equal(csvLine(['7', '=a "b"', '@anna', '']), `"7","'=a ""b""","'@anna",""\n`)
})

t.test('CSV has a column for each field of any row, and then one for each figure', async t => {
  const rows = [
    { id: 1, fullness: { size: 4, percent: 25 } },
    { id: 2, site: 'ulm' },
  ]
  t.equal(csvOf(rows, null), 'id,fullness,site,fullness_size\n1,25,,4\n2,,ulm,\n')
})

t.test('no control character reaches the terminal, however deep it lies', async t => {
  const text = 'a\u001b[2J\u009b'
  const escaped = 'a\\u001b[2J\\u009b'
  t.equal(
    csvOf([{ text, list: [text, '\u202e'], nested: { text }, lines: ['a\nb'] }], null),
    `text,list,nested,lines\n${escaped},"${escaped},\\u202e","{""text"":""${escaped}""}","a\nb"\n`,
  )
  t.equal(formatCell({ text }), `{"text":"${escaped}"}`)
})
