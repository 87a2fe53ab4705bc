// Tests that an export means to its reader what it means here, and that whatever it leaves out has a warning.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import type { Test } from 'tap'
import { type Entry, type FormatName, formats, Warnings } from '../../src/export/index.js'
import type { Warning } from '../../src/export/warnings.js'
import { numberFormats } from '../http/contract/openapi-validator.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'
import { netboxForms, netboxImportErrors } from './netbox-form.js'

const lan = { vrf: 'default', network: '10.0.0.0/24' }
const network = { entry: 'network', ...lan, gateway: '10.0.0.1' } as const
const macOf = (number: number) => `02:00:00:00:00:${number.toString(16).padStart(2, '0')}`
const host = (last: number, hostname: string, mac = macOf(last)) =>
  ({ entry: 'address', ...lan, address: `10.0.0.${last}`, hostname, mac }) as const
const span = (entry: 'range' | 'named-range', first: number, last: number) =>
  ({ entry, ...lan, address: `10.0.0.${first}`, last_address: `10.0.0.${last}` }) as const

/** Writes a file without a node. */
function write(format: FormatName, entries: readonly Entry[]) {
  const warnings = new Warnings()
  const { kinds, open } = formats[format]
  const zones = { domain: 'example.com', reverseZone: '0.0.10.in-addr.arpa', servedZone: null }
  const writer = open({ kinds, revision: 1, warnings, ...zones })
  const held = entries.filter(({ entry }) => kinds.includes(entry))
  const text = writer.head + held.map(entry => writer.write([entry])).join('') + writer.end
  return { text, warnings: warnings.kept }
}

async function serverWith(t: Test, entries: readonly object[]) {
  const server = await startImportServer(t)
  const { json } = await server.ask('POST', '', JSON.stringify({ revision: 1, entries }))
  await server.ask('POST', `/${json.id}/apply`)
  t.equal((await server.finished(json.id)).summary.refused, 0)
  const { harness } = server
  const text = async (query: string) =>
    (await fetch(`${harness.url}/api/v1/export?${query}`)).text()
  return { harness, text }
}

/** The command that checks each format, less the file's path. */
const checkers = {
  zone: ['named-checkzone', '-k', 'fail', 'example.com'],
  'reverse-zone': ['named-checkzone', '-k', 'fail', '0.0.10.in-addr.arpa'],
  dnsmasq: ['dnsmasq', '--test', '-C'],
  dhcpd: ['dhcpd', '-t', '-4', '-cf'],
  kea: ['kea-dhcp4', '-t'],
} as const

function testLoads(t: Test, format: keyof typeof checkers, texts: readonly string[]) {
  const [program, ...args] = checkers[format]
  const skip = spawnSync(program, ['-v']).error !== undefined && `${program} is not installed`
  return t.test(`${program} loads the ${format} file`, { skip }, async t => {
    const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
    t.teardown(() => rmSync(directory, { recursive: true }))
    const path = join(directory, 'file')
    for (const text of texts) {
      // `dnsmasq --test` does not open a dhcp-hostsfile, so its lines are given as options.
      writeFileSync(path, format === 'dnsmasq' ? text.replace(/^(?=\w)/gm, 'dhcp-host=') : text)
      const { status, stdout, stderr } = spawnSync(program, [...args, path], { encoding: 'utf8' })
      t.equal(status, 0, `${stdout}${stderr}`.slice(-300))
    }
  })
}

t.test('each format leaves out the names that its reader would refuse or misread', async t => {
  const names = 'web ignore infinite 4711 12h _probe 10.48.0.99 label_printer localhost db.other'
  const entries = names.split(' ').map((name, at) => host(10 + at, name))
  const notInDns = '_probe.example.com label_printer.example.com'
  const expected = {
    dnsmasq: 'ignore infinite 4711 12h _probe 10.48.0.99',
    zone: '_probe.example.com 10.48.0.99 label_printer.example.com db.other',
    'reverse-zone': notInDns,
    hosts: '4711 10.48.0.99 localhost',
    kea: '',
    dhcpd: '',
  }
  for (const [format, leftOut] of Object.entries(expected)) {
    const { text, warnings } = write(format as FormatName, entries)
    t.equal(warnings.map(({ value }) => value).join(' '), leftOut, format)
    const data = text.replace(/^[#;].*\n/gm, '').split(/[\s,]/)
    for (const { value, message } of warnings) {
      t.match(text, ` Warning: ${message}\n`)
      t.notOk(
        data.includes(value) ||
          (data.includes(value.replace('.example.com', '')) && format === 'zone'),
        value,
      )
    }
  }
  t.match(write('dnsmasq', entries).text, `\n${macOf(11)},10.0.0.11\n`, 'the address stays')
})

t.test('files with random names load, and every host is in them or has a warning', async t => {
  const pieces = [...'_-.*a1hw"\\;#,$@ :[é\n', 'web', 'ignore', '0x1f', '10.0.0.9', 'x'.repeat(62)]
  const name = fc
    .array(fc.constantFrom(...pieces, ...'ab12.-_', '.example.com'), { minLength: 1, maxLength: 5 })
    .map(parts => parts.join(''))
  const lists = await fc.sample(fc.array(name, { minLength: 240, maxLength: 240 }), {
    numRuns: Number(process.env.EXPORT_LIVES ?? 4),
    seed: 38,
  })
  const files = lists.map(names => names.map((one, at) => host(at + 2, one, macOf(at % 230))))
  for (const format of Object.keys(checkers) as (keyof typeof checkers)[]) {
    const texts = files.map(entries => write(format, [network, ...entries]).text)
    const isNamed = (text: string, last: number) =>
      new RegExp(`10\\.0\\.0\\.${last}\\b|^${last}\\tIN PTR`, 'm').test(text)
    t.ok(texts.every(text => files[0]?.every((_, at) => isNamed(text, at + 2))))
    await testLoads(t, format, texts)
  }
  for (const entries of files) {
    const [format, netbox] = [
      'netbox-ip-addresses',
      { vrfs: new Set(''), taken: new Set('') },
    ] as const
    t.same(netboxImportErrors(format, write(format, entries).text, netbox), [])
  }
})

t.test('what a format cannot hold has a warning, in the file too', async t => {
  const six = { vrf: 'default', network: '2001:db8::/64' }
  const entries: Entry[] = [
    { entry: 'network', vrf: 'default', network: '0.0.0.0/0', gateway: '9.0.0.1' },
    { entry: 'block', ...lan, block: '10.0.0.128/25' },
    network,
    span('named-range', 20, 29),
    host(8, 'zeros', '00:00:00:00:00:00'),
    host(9, 'ones', 'ff:ff:ff:ff:ff:ff'),
    host(10, 'twin-a'),
    host(11, 'twin-b', macOf(10)),
    { ...span('range', 25, 35), hostname: 'farm', mac: macOf(25) },
    { ...network, network: '10.0.0.128/25', gateway: '10.0.0.129' },
    { ...host(130, 'twin-c', macOf(10)), network: '10.0.0.128/25' },
    { ...host(1, 'top'), network: '255.255.255.255/32', address: '255.255.255.255' },
    { entry: 'network', ...six, gateway: 'fe80::1' },
    { ...host(5, 'six'), ...six, address: '2001:db8::5' },
    { ...host(6, 'far'), network: undefined, address: '192.0.2.6', outside: true },
  ]
  const top = 'unusable 255.255.255.255'
  const [twin, run] = ['same-mac 10.0.0.11', 'run 10.0.0.25-10.0.0.35']
  const expected = {
    hosts: [run],
    zone: [run],
    dnsmasq: [twin, run, top],
    dhcpd: [twin, run, top, 'ipv4-only 2001:db8::5'],
    kea: [
      ...[
        'zero-prefix 0.0.0.0/0',
        twin,
        run,
        'nested 10.0.0.128/25',
        top,
        'ipv4-only 2001:db8::/64',
      ],
      ...['ipv4-only 2001:db8::5', 'no-network 192.0.2.6'],
    ],
    'netbox-prefixes': ['zero-prefix 0.0.0.0/0', 'same-cidr 10.0.0.128/25'],
    'netbox-ip-addresses': ['link-local 2001:db8::/64'],
    'netbox-ip-ranges': ['overlap 10.0.0.25-10.0.0.35'],
  }
  for (const [format, codes] of Object.entries(expected)) {
    const { text, warnings } = write(format as FormatName, entries)
    t.strictSame(
      warnings.map(({ code, subject }) => `${code} ${subject}`),
      codes,
      format,
    )
    for (const { message } of warnings) t.match(text, message)
  }
  await testLoads(t, 'kea', [write('kea', entries).text, write('kea', []).text])
})

t.test(
  "Kea's pools are the DHCP ranges without what is taken or used here, whatever the filter",
  async t => {
    const { harness, text } = await serverWith(t, [
      { ...network, gateway: '10.0.0.22' },
      { ...span('named-range', 20, 49), tags: ['lab', 'status=dhcp'] },
      { ...span('named-range', 60, 62), name: 'printers' },
      host(25, 'with-mac'),
      { ...host(27, 'without-mac'), mac: undefined },
      span('range', 30, 33),
      { entry: 'reservation', ...lan, address: '10.0.0.40' },
      { ...span('range', 100, 120), tags: ['status=dhcp'] },
      span('range', 130, 140),
    ])
    const ip = '10.0.0.45'
    await harness.call('PATCH', '/api/v1/networks/net-1', { hold_hours: 1 })
    const held = await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ip })
    await harness.call('POST', `/api/v1/allocations/${held.json.id}/release`)
    await harness.call('POST', '/api/v1/zones', { name: 'lab.example' })
    for (const [name, type, data] of [
      ['nas', 'A', '10.0.0.36'],
      ['vip', 'A', '10.0.0.110'],
      ['laptop', 'A', '10.0.0.48'],
      ['laptop', 'DHCID', 'AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA='],
    ])
      t.has(await harness.call('POST', '/api/v1/zones/lab.example/records', { name, type, data }), {
        status: 201,
      })
    // This leaves 10.0.0.42 as a former gateway.
    for (const gateway of ['10.0.0.42', '10.0.0.22'])
      await harness.call('PATCH', '/api/v1/networks/net-1', { gateway })
    const free = '20-21 23-24 26-26 28-29 34-35 37-39 41-41 43-44 46-49'
    const poolsByFilter = {
      '': `${free} 100-109 111-120`,
      'tags=lab': free,
      'network=10.0.0.0/26': free,
      'entries=address': '',
    }
    for (const [filter, pools] of Object.entries(poolsByFilter)) {
      const [subnet] = JSON.parse(await text(`format=kea&${filter}`)).Dhcp4.subnet4
      const found = (subnet.pools ?? []).map(({ pool }: { pool: string }) => pool)
      t.equal(found.join().replace(/10\.0\.0\.| /g, ''), pools.replaceAll(' ', ','), filter)
      t.same(subnet['option-data'], [{ name: 'routers', data: '10.0.0.22' }])
    }
    const scope = { ...span('range', 1, 9), tags: ['status=dhcp'], gateway: '10.0.0.1' }
    t.match(write('kea', [scope]).text, '"10.0.0.2 - 10.0.0.9"', 'nor the gateway inside a scope')
    await testLoads(t, 'kea', [await text('format=kea')])
  },
)

t.test("NetBox's files have the VLANs that prefixes name, and no formula", async t => {
  const pool = (name: string) => ({ entry: 'pool', pool: name, kind: 'vlan', administrator: name })
  const vlan = (number: string) => ({ entry: 'number', pool: 'west', kind: 'vlan', number })
  const { text } = await serverWith(t, [
    { ...network, vlan: 30, vlan_pool: 'west', description: '=1+1' },
    { entry: 'network', vrf: 'default', network: '10.0.1.0/24', vlan: 77 },
    { ...host(5, 'web'), description: '@SUM(A1)\nmore' },
    ...['west', 'east'].map(name => ({ ...pool(name), number: 1, last_number: 50 })),
    { ...vlan('30'), name: '-office' },
    vlan('31'),
  ])
  for (const filter of ['', '&network=10.0.0.0/8']) {
    const netbox = { vrfs: new Set<string>(), taken: new Set<string>() }
    for (const format of Object.keys(netboxForms)) {
      const file = await text(`format=${format}${filter}`)
      t.same(netboxImportErrors(format, file, netbox), [], format)
      const cells = (parse(file, { bom: true }) as string[][]).flat()
      t.same(
        cells.filter(cell => /^[=+@-]/.test(cell)),
        [],
      )
    }
  }
  t.match(await text('format=netbox-prefixes'), "10.0.0.0/24,active,,'=1+1,,false,west,30\r\n")
  t.match(await text('format=netbox-vlans'), "west,30,'-office,active,,")
})

t.test('the files of DHCP servers warn once of the rules and the wire of a scope', async t => {
  const { harness, text } = await serverWith(t, [network, host(10, 'a'), host(11, 'b')])
  const rules = [
    { name: 'phones "1"', settings: { lease_time: 600 } },
    { name: 'strangers', match: { known: false }, deny: true },
  ]
  const [{ id }] = (await harness.call('GET', '/api/v1/networks')).json
  const body = { rules, shares_wire_with: ['10.0.1.0/24', '10.0.2.1'] }
  t.equal((await harness.call('PUT', `/api/v1/networks/${id}/dhcp`, body)).status, 200)
  for (const format of ['kea', 'dhcpd', 'dnsmasq'] as const) {
    const { warnings } = (await harness.call('GET', `/api/v1/export/warnings?format=${format}`))
      .json
    t.same(
      warnings.map(({ code, subject, value }: Warning) => [code, subject, value]),
      [
        ['rules', lan.network, format === 'kea' ? 'phones "1"' : 'phones "1", strangers'],
        ['shared-wire', lan.network, '10.0.1.0/24, 10.0.2.1/32'],
      ],
      format,
    )
    const file = await text(`format=${format}`)
    t.match(file, /cannot hold all of these DHCP rules.*: phones/)
    await testLoads(t, format, [file])
  }
})

t.test('the API and the command line give the warnings', async t => {
  const hosts = [host(10, 'twin-a'), host(11, 'twin_b', macOf(10))]
  const { harness, text } = await serverWith(t, [network, ...hosts])
  const message = '10.0.0.11: left out, as 10.0.0.10 in the same network has the same MAC'
  t.strictSame((await harness.call('GET', '/api/v1/export/warnings?format=kea')).json, {
    total: 1,
    warnings: [{ code: 'same-mac', subject: '10.0.0.11', value: '10.0.0.10', message }],
  })
  t.equal((await harness.call('GET', '/api/v1/export/warnings?format=xlsx')).json.total, 0)
  const cli = (...args: string[]) => ipam(['export', ...args], { IPAM_SERVER: harness.url })
  t.has(await cli('--format', 'kea'), { code: 0, err: `warning: ${message}\n` })
  t.match((await cli('--format', 'zone', '--domain', 'Shop.example')).err, /^[^\n]*twin_b.*\n$/)
  t.equal((await cli('--format', 'hosts')).err, '')
  t.match(await text('format=zone&domain=a..b'), /labels must have/)

  const { paths } = (await harness.call('GET', '/openapi.json')).json
  const { schema } = paths['/api/v1/export'].get.responses[200].content['application/json']
  const isValid = new Ajv({ strict: false, formats: numberFormats }).compile(schema)
  for (const format of ['json', 'kea'])
    t.ok(isValid(JSON.parse(await text(`format=${format}`))), `${format} matches its schema`)
})
