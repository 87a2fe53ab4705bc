// Copies over HTTP: what is refused, what the preview tells, members, retries, and a target that is taken on the way.
import { finishImports } from '../../export/properties/quick-import.js'
import { type Json, TestNode } from '../../export/properties/test-node.js'
import { t } from '../../support/tap.js'
import { inDefault, startScoped } from '../access/scoped.js'

const COPY = 'POST networks/copy'
const toCologne = { pairs: [{ from: '10.3.0.0/16', to: '10.4.0.0/16' }], site: 'cologne' }

async function startBerlin(t: { teardown(close: () => Promise<void>): void }) {
  const node = await TestNode.empty(Date.UTC(2026, 0, 1))
  t.teardown(() => node.close())
  const ask = (line: string, body?: object) => {
    const [method = '', path = ''] = line.split(' ')
    return node.call(method, `/api/v1/${path}`, body)
  }
  const make = async (line: string, body?: object): Promise<Json> => {
    const { status, json, text } = await ask(line, body)
    if (status >= 300) throw new Error(`${line}: ${text}`)
    return json
  }
  await make('POST networks', { cidr: '10.0.0.0/8' })
  await make('POST networks', { cidr: '10.3.0.0/16', site: 'berlin' })
  await make('POST number-pools', { name: 'campus', kind: 'vlan', range_start: 2, range_end: 99 })
  const vlan = await make('POST number-pools/campus/allocate', { value: '10', name: 'office' })
  const office = await make('POST networks', { cidr: '10.3.10.0/24', vlan: vlan.id })
  const rowsOf = async ({ id }: Json): Promise<string[]> =>
    (await make(`GET imports/${id}/rows`)).map(
      (row: Json) => `${row.result} ${row.type} ${row.value}`,
    )
  return { node, ask, make, office, rowsOf }
}

t.test('a wrong target is refused before anything is written', async t => {
  const { node, ask, make } = await startBerlin(t)
  await make('POST networks', { cidr: '10.5.1.0/24' })
  await make('POST allocations', { ip: '10.6.0.9' })
  await make('POST reservations', { cidr: '10.7.0.0/24', reason: 'Later' })
  await make('POST ranges', { first: '10.7.255.0', last: '10.8.0.9' })
  await make('POST networks', { cidr: '10.9.0.0/16' })
  const index = node.gateway.store.appliedIndex()
  const from = '10.3.0.0/16'
  for (const [pairs, status, error] of [
    [[{ from, to: '10.5.0.0/16' }], 409, /10\.5\.0\.0\/16 has 10\.5\.1\.0\/24/],
    [[{ from, to: '10.6.0.0/16' }], 409, /has 10\.6\.0\.9/],
    [[{ from, to: '10.7.0.0/16' }], 409, /has 10\.7\./],
    [[{ from, to: '10.8.0.0/16' }], 409, /has 10\.8\.0\.0/],
    [[{ from, to: '10.9.0.0/16' }], 409, /but 10\.9\.0\.0\/16 is a network already/],
    [[{ from, to: '10.4.0.0/17' }], 400, /must be an IPv4 \/16/],
    [[{ from, to: '2001::/16' }], 400, /must be an IPv4 \/16/],
    [[{ from, to: from }], 400, /overlaps the source/],
    [[{ from, to: '10.4.0.1/16' }], 400, /pairs\[0\]\.to/],
    [[{ from }], 400, /either a target or a parent/],
    [[{ from, parent: '10.9.0.0/16' }], 400, /no free block/],
    [[{ from: '10.3.0.0/17', to: '10.4.0.0/17' }], 404, /not found/],
    [
      [
        { from, to: '10.4.0.0/16' },
        { from: '10.3.10.0/24', to: '11.0.0.0/24' },
      ],
      400,
      /overlaps the source/,
    ],
    [
      [
        { from, to: '10.4.0.0/16' },
        { from: '10.5.1.0/24', to: '10.4.0.0/24' },
      ],
      400,
      /overlaps the target/,
    ],
  ] as const)
    t.match(await ask(COPY, { pairs }), { status, json: { error } }, JSON.stringify(pairs))
  t.equal(node.gateway.store.appliedIndex(), index)
})

t.test('a parent gives each source a block of its own', async t => {
  const { make } = await startBerlin(t)
  await make('POST networks', { cidr: '10.0.0.0/16' })
  const pairs = ['10.3.0.0/16', '10.0.0.0/16'].map(from => ({ from, parent: '10.0.0.0/8' }))
  t.match(await make(COPY, { pairs }), { name: '10.3.0.0/16=10.1.0.0/16 10.0.0.0/16=10.2.0.0/16' })
})

t.test('the preview counts and names what stays behind', async t => {
  const { make, office, rowsOf } = await startBerlin(t)
  const others = await make('POST number-pools/campus/allocate', { value: '20', name: 'hamburg' })
  await make('POST number-pools/campus/allocate', { value: '30', name: 'storage' })
  await make('POST networks', { cidr: '10.2.0.0/24', vlan: others.id })
  await make('POST allocations', { ip: '10.3.10.5', hostname: 'pc' })
  await make('POST zones', { name: 'corp.example', networks: ['10.3.0.0/16'] })
  await make('POST zones/corp.example/records', { name: 'www', type: 'A', data: '10.3.10.80' })
  await make('POST grants', {
    user: 'exporter',
    scope: { vrf: 'default', cidr: '10.3.0.0/16' },
    level: 'view',
  })
  await make(`PUT networks/${office.id}/dhcp`, {
    dns_servers: ['10.1.20.53'],
    domain: 'berlin.corp.example',
    boot: { ipxe: 'http://10.3.0.5/menu' },
    options: [{ code: 43, hex: 'f1040a030009' }],
    shares_wire_with: ['10.2.0.0/24'],
  })
  const planned = await make(COPY, toCologne)
  t.strictSame(await rowsOf(planned), [
    'add number pool cologne',
    'add number VLAN cologne/10 (office)',
    'add number VLAN cologne/30 (storage)',
    'add network 10.4.0.0/16',
    'add network 10.4.10.0/24',
    'add dhcp 10.4.10.0/24',
  ])
  t.strictSame(planned.notes, [
    'Kept in DHCP settings, as they lie outside: 10.1.20.53.',
    'These texts still name the old site: 10.4.10.0/24 (domain).',
    'Not shifted, though these bytes may hold an address of the source: 10.4.10.0/24 (option 43).',
    'An address in a text is shifted too: 10.4.10.0/24 (boot_ipxe).',
    'The copies share no wire with these, which lie outside: 10.2.0.0/24.',
    'These zones have the source, but no zone publishes the copy: corp.example.',
    'Hosts and names of gateways, which are not copied: 1.',
    'DNS records, which are not copied: 1.',
    'Grants, which are not copied: 1.',
  ])
  const { notes } = await make(COPY, { pairs: toCologne.pairs })
  t.ok(
    notes.includes('Without a new site, the copies of these networks have no VLAN: 10.3.10.0/24.'),
  )
})

t.test('the preview names each shifted router or server at which no host will exist', async t => {
  const { make, office } = await startBerlin(t)
  const custom_fields = { dhcp_dns_servers: '10.3.20.2' }
  await make('POST networks', { cidr: '10.3.20.0/24', gateway: '10.3.20.1', custom_fields })
  await make(`PUT networks/${office.id}/dhcp`, {
    router: '10.3.10.254',
    dns_servers: ['10.3.20.2', '10.3.20.1', '10.0.0.53'],
    rules: [{ name: 'guests', match: { known: false }, settings: { ntp_servers: ['10.3.20.3'] } }],
  })
  const notes: Json[] = (await make(COPY, toCologne)).note_parts.flat()
  t.strictSame(
    notes.filter(({ code }) => code === 'row-copy-no-host').map(({ fields }) => fields),
    [
      { ip: '10.4.10.254', list: '10.4.10.0/24' },
      { ip: '10.4.20.2', list: '10.4.10.0/24, 10.4.20.0/24' },
      { ip: '10.4.20.3', list: '10.4.10.0/24' },
    ],
  )
})

t.test('a target that is taken after the preview is not filled', async t => {
  const { node, ask, make, rowsOf } = await startBerlin(t)
  const planned = await make(COPY, toCologne)
  const apply = `POST imports/${planned.id}/apply`
  const early = await make('POST networks', { cidr: '10.4.10.0/24' })
  t.match(await ask(apply), { status: 409, json: { reason: 'target-not-empty' } })
  await make(`DELETE networks/${early.id}`)

  await make(apply)
  const late = await make('POST networks', { cidr: '10.4.10.0/24' })
  finishImports(node)
  t.match(await make(`GET imports/${planned.id}`), { state: 'stopped', done: 2, made: 2 })
  t.ok((await rowsOf(planned)).includes('refused network 10.4.0.0/16'))
  t.equal((await make(`GET networks/${late.id}`)).revision, late.revision, 'it is untouched')

  await make(`DELETE networks/${late.id}`)
  await make(apply)
  finishImports(node)
  t.match(await make(`GET imports/${planned.id}`), { state: 'applied', summary: { refused: 0 } })
  t.match(await make('GET networks?cidr=10.4.10.0/24'), [{ vlan_id: 10 }])
})

t.test('a copy gets the name of its site, and keeps labels that it would lose', async t => {
  const { node, make } = await startBerlin(t)
  await make('PATCH networks/net-2', {
    description: 'Berlin',
    location: 'Berlin HQ',
    tenant: 'acme',
  })
  const copy = async (from: string, to: string, site?: string): Promise<Json> => {
    const { id, notes } = await make(COPY, { pairs: [{ from, to }], site })
    await make(`POST imports/${id}/apply`)
    finishImports(node)
    return { ...(await make(`GET networks?cidr=${to}`))[0], notes: notes.join(' ') }
  }
  t.match(await copy('10.3.0.0/16', '10.4.0.0/16', 'Munich'), {
    description: 'Munich',
    location: 'Berlin HQ',
    notes: 'old site: 10.4.0.0/16 (location).',
  })
  const office = '10.3.10.0/24'
  t.match(await copy(office, '10.5.0.0/24'), { site: 'berlin', tenant: 'acme' })
  t.match(await copy(office, '10.6.0.0/24', 'bonn'), { site: 'bonn', tenant: 'acme' })
  t.strictSame((await copy(office, '10.3.11.0/24')).tags, [])
  t.match(await copy(office, '10.4.11.0/24'), {
    inherited: { site: 'munich', tenant: 'acme' },
    notes: 'parent network: 10.4.11.0/24 (site=Munich).',
  })
})

t.test('an undo leaves a scope that has been enabled', async t => {
  const { node, make, office } = await startBerlin(t)
  await make(`PUT networks/${office.id}/dhcp`, {})
  const { id } = await make(COPY, toCologne)
  await make(`POST imports/${id}/apply`)
  finishImports(node)
  const [copy] = await make('GET networks?cidr=10.4.10.0/24')
  t.match(await make(`GET networks/${copy.id}/dhcp`), { enabled: false })
  await make(`PATCH networks/${copy.id}/dhcp`, { enabled: true })
  await make(`POST imports/${id}/undo`)
  finishImports(node)
  t.match(await make(`GET networks/${copy.id}/dhcp`), { enabled: true })
})

t.test('our own export brings long and many settings back whole', async t => {
  const { node, make, office } = await startBerlin(t)
  const custom_fields = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`f${at}`, at]))
  await make(`PATCH networks/${office.id}`, { custom_fields })
  await make(`PUT networks/${office.id}/dhcp`, {
    search: Array.from({ length: 32 }, (_, at) => `${'x'.repeat(60)}${at}.example`),
    options: Array.from({ length: 32 }, (_, at) => ({ code: 160 + at, hex: 'ab'.repeat(1024) })),
  })
  for (const format of ['json', 'csv']) {
    const other = await TestNode.empty(node.nowMs, 'c-2')
    const body = await node.exportAs(format)
    const upload = await fetch(`${other.harness.url}/api/v1/imports`, { method: 'POST', body })
    await other.call('POST', `/api/v1/imports/${((await upload.json()) as Json).id}/apply`)
    finishImports(other)
    await other.call('PUT', '/api/v1/networks/10.3.10.0%2F24/dhcp', { take_over: true })
    t.strictSame(await other.entries(), await node.entries(), format)
    await other.close()
  }
})

t.test(
  'a member copies into her grant, without a site, and a retry gets the same import',
  async t => {
    const { anna, admin, grant, gateway } = await startScoped(t, 'manage')
    await admin('PUT networks/net-3/dhcp', { dns_servers: ['10.1.2.53'] })
    grant(inDefault('10.2.0.0/24'), 'view')
    const pair = (from: string, to: string) => ({ pairs: [{ from, to }] })
    const body = pair('10.1.2.0/24', '10.1.3.0/24')
    t.match(await anna(COPY, { ...body, site: 'x' }), {
      status: 403,
      json: { error: /without a site/ },
    })
    t.match(await anna(COPY, pair('10.1.2.0/24', '10.9.0.0/24')), {
      status: 403,
      json: { reason: 'not-permitted', error: /manage on the target 10\.9\.0\.0\/24/ },
    })
    t.match(await anna(COPY, pair('10.1.2.0/24', '10.2.0.0/24')), { status: 403 })
    t.match(await anna(COPY, pair('10.0.0.0/8', '11.0.0.0/8')), {
      json: { error: /not found/ },
    })
    t.match(await anna(COPY, pair('10.2.0.0/24', '10.1.4.0/24')), { status: 201 })

    const key = { 'Idempotency-Key': 'once' }
    const { json: planned } = await anna(COPY, body, key)
    await anna(`POST imports/${planned.id}/apply`)
    for (let [running] = gateway.store.reads.imports.running(1); running;) {
      const { uid, part, step } = running
      gateway.apply({ type: 'import.advance', uid, part, step })
      running = gateway.store.reads.imports.running(1)[0]
    }
    const scope = await anna('GET networks/10.1.3.0%2F24/dhcp')
    t.match(scope.json, { enabled: false, dns_servers: ['10.1.3.53'] })
    t.match(await anna(COPY, body, key), { status: 201, json: { id: planned.id } })
    t.match(await anna(COPY, pair('10.1.2.0/24', '10.1.5.0/24'), key), { status: 422 })
  },
)

t.test("a target that is chosen in a parent skips somebody else's grant", async t => {
  const { admin, grant } = await startScoped(t, 'manage')
  await admin('POST networks', { cidr: '172.16.0.0/16' })
  grant(inDefault('172.16.0.0/24'), 'view')
  const { json } = await admin(COPY, { pairs: [{ from: '10.1.2.0/24', parent: '172.16.0.0/16' }] })
  t.match(await admin(`GET imports/${json.id}/rows`), { json: [{ value: '172.16.1.0/24' }] })
})
