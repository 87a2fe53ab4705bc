// Tests importing files that are long, slow to upload or too large, and fields that only some files have.
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Test } from 'tap'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

const hosts = (count: number, description = '') =>
  Array.from(
    { length: count },
    (_, n) => `10.0.${n >> 7}.${(n % 128) + 1},host-${n},${description}`,
  )

async function importLines(t: Test, lines: readonly string[]) {
  const server = await startImportServer(t)
  const { json } = await server.ask('POST', '', lines.join('\n'))
  await server.ask('POST', `/${json.id}/apply`)
  const { summary } = await server.finished(json.id)
  const get = async (path: string) => (await server.harness.call('GET', `/api/v1/${path}`)).json
  return { summary, get, rows: await get(`imports/${json.id}/rows`) }
}

t.test('overlaps and duplicates are detected between rows that are far apart', async t => {
  const { rows, summary } = await importLines(t, [
    'IP,Hostname,Description',
    '10.0.9.1-10.0.9.9,,dhcp',
    ...hosts(700),
    '10.0.0.1,other,',
    '10.0.9.5,printer,',
  ])
  const entries = rows.filter(({ type }: { type: string }) => type !== 'network')
  t.match(entries, [{ value: '10.0.9.1-10.0.9.4' }, { value: '10.0.9.6-10.0.9.9' }])
  t.match(entries.at(-2), { result: 'refused', reason: /rows 3 and 703 .* host-0 and as other/ })
  // The two parts of the split range, 701 single addresses, and the seven /24 networks created for them.
  t.match(summary, { add: 2 + 701 + 7, refused: 1 })
})

t.test('a file with very long descriptions is imported completely', async t => {
  const { summary } = await importLines(t, [
    'IP,Hostname,Description',
    ...hosts(120, '网'.repeat(4000)),
  ])
  t.match(summary, { add: 121, refused: 0 })
})

t.test('VRFs whose names share a prefix are kept apart', async t => {
  const { summary } = await importLines(t, ['IP,Hostname,VRF', '10.0.0.5,x,a b', '10.0.0.1-9,y,a'])
  t.match(summary, { add: 6, refused: 0 })
})

t.test('two VLAN groups may contain the same VLAN id', async t => {
  const { summary, get } = await importLines(t, [
    'vid,name,group',
    '10,a,Köln',
    '10,b,Bonn',
    '10,c,Bonn',
  ])
  t.match(summary, { add: 4, refused: 1 })
  t.match(await get('number-pools/Bonn/allocations'), [{ value: '10', name: 'b' }])
})

t.test('the mask of an address and a link-local gateway are kept', async t => {
  const { get } = await importLines(t, [
    ...['Subnet,Gateway', '2001:db8::/64,fe80::1', '10.0.0.0/24,10.0.0.254', ''],
    ...['IP,Hostname', '10.0.0.1/32,loopback', '10.0.0.2/24,plain'],
  ])
  t.match(await get('networks'), [{ gateway: '10.0.0.254' }, { gateway: 'fe80::1' }])
  const [loopback, plain] = await get('allocations')
  t.same([loopback.custom_fields, plain.custom_fields ?? {}], [{ mask_length: 32 }, {}])
})

t.test(
  'blocks are placed in their network in any row order, and overlapping rows are refused',
  async t => {
    const { rows } = await importLines(t, [
      'entry,vrf,network,block,address,last_address,tags,kind,pool',
      'network,default,10.0.1.0/24,,,,',
      'block,default,10.0.0.0/16,10.0.0.0/20,,,',
      'block,default,10.0.0.0/16,10.0.8.0/24,,,',
      'address,default,10.0.0.0/16,,10.0.0.7,,',
      'reservation,default,10.0.0.0/16,,10.0.99.1,10.0.99.5,',
      'address,default,10.0.1.0/24,,10.0.1.7,,[1]',
      'block,default,10.0.1.0/24,10.0.1.0/28,,,',
      'pool,default,10.0.0.0/16,,,,,ip,sites',
    ])
    t.match(rows, [
      { result: 'add', value: '10.0.1.0/24' },
      { result: 'add', value: '10.0.0.0/20' },
      { result: 'refused', reason: /in the block of row 3/ },
      { result: 'refused', reason: /in the block of row 3/ },
      { result: 'refused', reason: /not a CIDR/ },
      { result: 'refused', reason: /not a list of tags/ },
      { result: 'refused', reason: /10.0.1.0\/28 for block: is not free in 10.0.1.0\/24/ },
      { result: 'add', value: '10.0.0.0/16', reason: 'the file has no row for it' },
      { result: 'add', reason: 'its pool sites' },
    ])
  },
)

t.test('the CLI preview shows a refused row from the end of a long file', async t => {
  const { harness } = await startImportServer(t)
  const file = join(t.testdir(), 'long.csv')
  writeFileSync(file, ['IP,Hostname,Description', ...hosts(300), '10.0.0.300,typo,'].join('\n'))
  const { out } = await ipam(['import', file, '--dry-run'], { IPAM_SERVER: harness.url })
  t.match(out, /^ROW.*\n302 +refused/)
  t.match(out, /and 104 more rows/)
})

t.test('a slow upload is accepted; one of 2 GB is refused before it is sent', async t => {
  const { url } = await startHarness(t, { headersTimeoutMs: 200, requestTimeoutMs: 200 })
  const send = (bytes: number) => {
    const headers = { 'content-length': bytes }
    const sending = request(`${url}/api/v1/imports`, { method: 'POST', headers, agent: false })
    t.teardown(() => void sending.destroy())
    sending.write('%PDF')
    return { sending, status: once(sending, 'response').then(([answer]) => answer.statusCode) }
  }
  t.equal(await send(2 ** 31).status, 413)
  const slow = send(8)
  await wait(1500)
  slow.sending.end('-1.7')
  t.equal(await slow.status, 422, 'the upload was read completely')
})

t.test('an export can still be imported after a title is added and columns are moved', async t => {
  const { get } = await importLines(t, [
    'Our addresses,,,',
    'VRF, Entry, Network, Hold hours',
    'default, Network, 10.0.0.0/24, 5',
    '   ',
  ])
  t.match(await get('networks'), [{ cidr: '10.0.0.0/24', hold_hours: 5 }])
  const other = await importLines(t, ['Entry,VRF,IP', '1,lab,10.0.0.7'])
  t.match(
    await other.get('allocations'),
    [{ ip: '10.0.0.7' }],
    'an "Entry" column of row numbers is not taken for an export',
  )
})
