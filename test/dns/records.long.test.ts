// Records of every type, their TTLs and edits, and delegations: as `dig` gets them, and as secondaries copy them.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { dataInZoneFile } from '../../src/ledger/index.js'
import { GOOD_DATA } from '../ledger/record-samples.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate, call } from '../system/http.js'
import { runIpam } from '../system/run-ipam.js'
import { until } from '../system/until.js'
import { dig, needs } from './dig.js'
import { create, createCorpZone, type DnsAddress, startDnsNodes } from './nodes.js'
import { missing, startSecondary } from './secondaries.js'
import { editZone } from './transfer/transfer-client.js'

const PROGRAMS = ['BIND', 'Knot', 'NSD'] as const
const skip = needs('dig', 'named-checkzone').skip || PROGRAMS.map(missing).find(Boolean) || false
const [node] = await startDnsNodes(t, 1)
const { url } = node
const network_id = await createCorpZone(url)
await create(url, 'zones', { name: '10.0.0.0/8' })

const RECORDS = '/api/v1/zones/corp.example/records'
const add = (
  name: string,
  type: string,
  data: string | undefined,
  more = {},
  zone = 'corp.example',
) => create(url, `zones/${zone}/records`, { name, type, data, ...more })
const host = (hostname: string, ip: string, custom_fields = {}) =>
  allocate(url, { network_id, hostname, ip, custom_fields })
const edit = (id: string, body: object, headers = {}) =>
  call(url, `${RECORDS}/${id}`, { method: 'PATCH', body, headers })
const short = (lines: readonly string[]) =>
  lines.map(line => line.replaceAll(/\.corp\.example\.| IN/g, '')).sort()
const answers = async (question: string, server: DnsAddress = node) =>
  short((await dig(server, question)).answers)

t.test('a record is edited in one step, and its set shares its TTL', { skip }, async t => {
  const { id } = await add('www', 'A', '10.9.0.1')
  t.strictSame(await answers('www.corp.example'), ['www 60 A 10.9.0.1'])
  const other = await add('www', 'A', '10.9.0.2', { ttl: 30 })
  await host('www', '10.9.0.3', { dns_ttl: 5 })
  t.strictSame(
    await answers('www.corp.example'),
    [1, 2, 3].map(n => `www 30 A 10.9.0.${n}`),
  )

  const read = await call(url, `${RECORDS}/${id}`)
  t.match(read.body, { ttl: 30, strings: null })
  const headers = { 'if-match': read.headers.get('etag') }
  t.match(await edit(id, { name: 'old', type: 'cname', data: 'www' }, headers), {
    status: 200,
    body: { id, name: 'old.corp.example', type: 'CNAME', ttl: 30 },
  })
  t.equal((await edit(id, { data: 'web' }, headers)).status, 412)
  await edit(other.id, { ttl: null })
  t.strictSame(await answers('old.corp.example'), [
    'old 30 CNAME www',
    'www 60 A 10.9.0.2',
    'www 60 A 10.9.0.3',
  ])
  const refused = {
    type: [{ type: 'AAA' }, { type: 'SOA' }, { type: 'RRSIG' }, { type: 'ANY' }],
    data: [{ type: 'CAA' }, { strings: ['a'], data: 'b' }],
    name: [{ name: '@' }, { name: '*', type: 'NS' }],
    strings: [{ strings: ['a'] }],
    ttl: [{ ttl: 2 ** 31 }],
  }
  for (const [field, bodies] of Object.entries(refused))
    for (const body of bodies)
      t.match(await edit(id, body), { status: 400, body: { field } }, JSON.stringify(body))
})

t.test('the command line adds and edits strings', { skip }, async t => {
  const ipam = (...words: string[]) => runIpam('record', ...words, '--server', url)
  await ipam('add', 'corp.example', 'ipp', 'txt', '--strings', 'txtvers=1', 'note=Room 1')
  await ipam('edit', 'corp.example', 'ipp', '--ttl', '7')
  t.strictSame(await answers('ipp.corp.example TXT'), ['ipp 7 TXT "txtvers=1" "note=Room 1"'])
  await ipam(
    'edit',
    'corp.example',
    'ipp',
    '--type',
    'caa',
    '--data',
    '0',
    'issue',
    'ca.example; a=b',
  )
  t.strictSame(await answers('ipp.corp.example CAA'), ['ipp 7 CAA 0 issue "ca.example; a=b"'])
})

t.test('a host has its own TTL, and may give only one of its records', { skip }, async t => {
  await host('a', '10.8.0.1', { dns_only: 'address', dns_ttl: 86_400 })
  const { id } = await host('p', '10.8.0.2', { dns_only: 'ptr' })
  t.strictSame(await answers('a.corp.example'), ['a 86400 A 10.8.0.1'])
  t.equal((await dig(node, '-x 10.8.0.1')).status, 'NXDOMAIN')
  t.equal((await dig(node, 'p.corp.example')).status, 'NXDOMAIN')
  t.strictSame(await answers('-x 10.8.0.2'), ['2.0.8.10.in-addr.arpa. 60 PTR p'])
  const body = { custom_fields: { dns_only: null, dns_ttl: '30' } }
  await call(url, `/api/v1/allocations/${id}`, { method: 'PATCH', body })
  t.strictSame(await answers('p.corp.example'), ['p 30 A 10.8.0.2'])
  await t.rejects(add('2.0.8', 'PTR', 'mail', {}, '10.in-addr.arpa'), /must be a full name/)
  await add('2.0.8', 'PTR', 'mail.corp.example', {}, '10.in-addr.arpa')
  t.strictSame(await answers('-x 10.8.0.2'), ['2.0.8.10.in-addr.arpa. 60 PTR mail'])
  t.notMatch(
    JSON.stringify((await call(url, '/api/v1/zones/10.in-addr.arpa/names')).body),
    'p.corp.example',
  )
})

t.test('a name below an NS record gets a referral with glue', { skip }, async t => {
  await host('pc.annex.corp.example', '10.7.0.1')
  t.strictSame(await answers('pc.annex.corp.example'), ['pc.annex 60 A 10.7.0.1'])
  await add('annex', 'NS', 'ns.annex.corp.example', { ttl: 3600 })
  await add('annex', 'DS', '1 13 9 00')
  await add('into', 'CNAME', 'pc.annex.corp.example')
  await dig(node, 'pc.annex.corp.example')
  await host('ns.annex.corp.example', '10.7.0.53')
  for (const question of ['pc.annex', 'ns.annex', 'x.y.annex', 'annex', 'into']) {
    const { status, flags, authority, text } = await dig(node, `${question}.corp.example`)
    t.strictSame(
      [status, flags.includes('aa'), short(authority)],
      ['NOERROR', question === 'into', ['annex 3600 NS ns.annex']],
      question,
    )
    t.match(text, /ADDITIONAL SECTION:\nns.annex.corp.example.\s+60\s+IN\s+A\s+10.7.0.53\n/)
  }
  t.strictSame(await answers('annex.corp.example DS'), ['annex 60 DS 1 13 9 00'])
})

t.test('the DS of a lower zone of ours is denied by the zone above', { skip }, async t => {
  await create(url, 'zones', { name: 'upper.example' })
  await add('away', 'NS', 'ns.other.example', {}, 'upper.example')
  for (const name of ['lower.upper.example', 'far.away.upper.example'])
    await create(url, 'zones', { name, ns: ['ns.other.example'] })
  for (const [question, zone] of [
    ['lower.upper.example DS', 'upper.example'],
    ['lower.upper.example MX', 'lower.upper.example'],
    ['upper.example DS', 'upper.example'],
  ] as const) {
    const { status, flags, authority } = await dig(node, question)
    t.strictSame(
      [status, flags.includes('aa'), authority.map(line => line.split(' IN SOA ')[0])],
      ['NOERROR', true, [`${zone}. 5`]],
      question,
    )
  }
  const { authority } = await dig(node, 'far.away.upper.example DS')
  t.strictSame(authority, ['away.upper.example. 60 IN NS ns.other.example.'])
})

t.test('a part of a /24 is delegated by CNAMEs (RFC 2317)', { skip }, async t => {
  const part = '0/25.0.4.10.in-addr.arpa'
  await create(url, 'zones', { name: part })
  await add('5.0.4', 'CNAME', `5.${part}`, {}, '10.in-addr.arpa')
  await add('5', 'PTR', 'web.corp.example', {}, encodeURIComponent(part))
  t.strictSame(await answers('-x 10.4.0.5'), [`5.0.4.10.in-addr.arpa. 60 CNAME 5.${part}.`])
  t.strictSame(await answers(`5.${part} PTR`), [`5.${part}. 60 PTR web`])
})

/** The zone's lines as BIND prints them. */
async function compiled(text: string): Promise<string[]> {
  const file = join(temporaryDirectory(t), 'zone')
  writeFileSync(file, text)
  const flags = ['-i', 'none', '-k', 'ignore', '-o', '-', 'corp.example', file]
  const { stdout } = await promisify(execFile)('named-checkzone', flags)
  return stdout
    .replaceAll(/[ \t]+/g, ' ')
    .trim()
    .split('\n')
    .sort()
}

const copyOf = async (server: DnsAddress) => compiled((await dig(server, 'corp.example AXFR')).text)

t.test(
  'BIND reads every type from a transfer as from its text, and the zone file is the same',
  { skip },
  async t => {
    await editZone(url, 'corp.example', { secondaries: ['127.0.0.1:9'], ns_ttl: 7200 })
    for (const [n, [type, data]] of GOOD_DATA.entries()) await add(`t${n}`, type, data)
    await add('empty', 'TXT', undefined, { strings: [''] })
    const lines = GOOD_DATA.map(
      ([type, given, data = given], n) => `t${n} 60 ${type} ${dataInZoneFile({ type, data })}\n`,
    )
    const isSample = (line: string) => /^t\d/.test(line)
    const copy = await copyOf(node)
    const written = await compiled(`@ 1 SOA a. b. 1 1 1 1 1\n@ 1 NS a.\n${lines.join('')}`)
    t.strictSame(copy.filter(isSample), written.filter(isSample))
    t.equal(copy.filter(isSample).length, GOOD_DATA.length)
    t.ok(copy.includes('corp.example. 7200 IN NS localhost.'))
    t.strictSame(
      await compiled(
        String((await call(url, '/api/v1/export?format=zone&domain=corp.example')).body),
      ),
      copy,
    )
  },
)

t.test('secondaries follow TTLs, our lower zones and their glue', { skip }, async t => {
  const [port = 0] = await freePorts(1)
  const servers = PROGRAMS.map((_, n) => ({ host: `127.0.0.${1 + 10 * n}`, port }))
  await editZone(url, 'corp.example', { secondaries: servers.map(({ host }) => `${host}:${port}`) })
  await create(url, 'zones', {
    name: 'lab.corp.example',
    networks: ['10.6.0.0/16'],
    ns: ['ns.lab.corp.example'],
  })
  await create(url, 'zones', { name: 'local.corp.example' })
  const zones = [{ name: 'corp.example', key: null }]
  for (const [n, program] of PROGRAMS.entries())
    startSecondary(t, program, { listen: servers[n] as DnsAddress, primaries: [node], zones })
  const allSay = async (question: string, pattern: RegExp) => {
    for (const server of servers)
      await until(`${server.host} answers ${question} with ${pattern}`, () =>
        dig(server, `${question} +norecurse +time=1 +tries=1`).then(
          ({ text }) => pattern.test(text),
          () => false,
        ),
      )
    t.pass(question)
  }
  await allSay(
    'pc.lab.corp.example',
    /AUTHORITY SECTION:\nlab.corp.example.\s+60\s+IN\s+NS\s+ns.lab/,
  )
  await allSay('pc.local.corp.example', /NXDOMAIN/)
  await host('ns', '10.6.0.53')
  await allSay('pc.lab.corp.example', /ns.lab.corp.example.\s+60\s+IN\s+A\s+10.6.0.53/)
  const { id } = await host('pool', '10.5.0.1', { dns_ttl: 600 })
  await allSay('pool.corp.example', /\s600\s+IN\s+A/)
  await call(url, `/api/v1/allocations/${id}`, {
    method: 'PATCH',
    body: { custom_fields: { dns_ttl: 900 } },
  })
  await allSay('pool.corp.example', /\s900\s+IN\s+A/)
  const other = await host('pool', '10.5.0.2')
  await allSay('pool.corp.example', /(\s60\s+IN\s+A\s.*){2}/s)
  await call(url, `/api/v1/allocations/${other.id}/release`, { method: 'POST', body: {} })
  await allSay('pool.corp.example', /ANSWER: 1,.*\s900\s+IN\s+A/s)
})
