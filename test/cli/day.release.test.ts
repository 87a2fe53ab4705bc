// A network engineer's day on the command line: three nodes, two VRFs and IPv6, with questions at a real terminal.

import { ipam } from '../support/command-line.js'
import { makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { Terminal } from '../support/terminal.js'

process.env.TZ = 'Europe/Berlin'

const PASSWORD = 'correct horse battery'
const directory = t.testdir()
const nodes = await makeCluster({
  directory,
  nodes: 3,
  environment: { IPAM_ADMIN_PASSWORD: PASSWORD },
})
t.teardown(() => Promise.all(nodes.map(node => node.end('SIGKILL'))))
for (const node of nodes) node.start()
await Promise.all(nodes.map(node => node.ready()))
const [server = ''] = nodes.map(node => node.url)
const environment = { IPAM_SERVER: server, IPAM_API_TOKEN: '', NO_COLOR: '1', HOME: directory }

async function post(path: string, body: object) {
  const headers = {
    'content-type': 'application/json',
    authorization: `Bearer ${environment.IPAM_API_TOKEN}`,
  }
  const response = await fetch(server + path, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  })
  return (await response.json()) as { readonly access_token: string }
}
environment.IPAM_API_TOKEN = (
  await post('/api/auth/login', { username: 'admin', password: PASSWORD })
).access_token

const run = (line: string, ...more: string[]) => ipam([...line.split(' '), ...more], environment)
/** @returns what it printed @throws if it fails */
async function cli(line: string, ...more: string[]): Promise<string> {
  const { code, out, err } = await run(line, ...more)
  if (code !== 0) throw new Error(`${line}: ${err}`)
  return out + err
}
const json = async (line: string) => JSON.parse(await cli(`${line} --json`))

async function answered(line: string, answer: string) {
  const terminal = new Terminal(line.split(' '), { environment })
  await terminal.answer('Go on?', `${answer}\r`)
  return terminal.ended()
}

t.test('the plan is laid out with its gateways, VLANs and fields, and shown as a tree', async t => {
  await post('/api/custom-fields', { entity_type: 'ip', field_name: 'rack', field_type: 'number' })
  await post('/api/custom-fields', {
    entity_type: 'subnet',
    field_name: 'watched',
    field_type: 'boolean',
  })
  await cli('vrf add lab')
  await cli('number create campus vlan 100 199')
  await cli('number allocate campus --name servers')
  await cli(
    'network add 10.1.2.0/24 --gateway 10.1.2.1 --gateway-name gw --vlan servers --site hamburg -f watched=yes',
  )
  for (const cidr of ['10.1.0.0/22', '10.1.3.0/24', '2001:db8::/48', '2001:db8:0:1::/64'])
    await cli('network add', cidr)
  await cli('network add 10.1.2.0/24 --vrf lab --all-usable --vlan 30')
  await cli('network edit net-1 -t prod --role servers')
  t.match(await json('network show net-1'), {
    gateway_name: 'gw',
    vlan_id: 100,
    site: 'hamburg',
    role: 'servers',
    custom_fields: { watched: true },
  })
  t.match(await cli('network show net-1'), /^fullness: +<1%: 1 of \d+ taken/m)
  t.match(
    await cli('network list'),
    /net-2 {2}10.1.0.0\/22 .* 50% .*\nnet-1 {4}10.1.2.0.*\nnet-3 {4}10.*\nnet-4 {2}2001.*\nnet-5 {4}2001/,
  )
  t.match(await json('network list'), [{ id: 'net-1' }, { id: 'net-2' }])
  t.match(await cli('search vlan 100'), /^campus\/100 +vlan/m)
})

t.test('addresses are handed out, edited and renewed', async t => {
  t.match(
    await cli(
      'allocate --ip 10.1.2.3 -H db --mac aa:bb:cc:00:00:01 -f rack=12 --until',
      '2099-07-01 15:00',
    ),
    /until 2099-07-01 15:00:\d\d \+02:00/,
  )
  await cli('allocate --ip 10.1.2.3 --vrf lab -H lab-db')
  await cli('range add 2001:db8:0:1::20-49 --name printers')
  t.match(await cli('allocate --range printers'), '2001:db8:0:1::20 allocated')
  t.match(await cli('search printers'), /^2001:db8:0:1::20-2001:db8:0:1::49 +range/m)
  t.match(await run('edit 10.1.2.3 --owner anna'), { code: 1, err: /several VRFs/ })
  t.match(await run('edit 10.1.2.3 -f rack=high'), { code: 2, err: /rack takes a number/ })
  const edited = await json('edit 10.1.2.3 --vrf default --owner anna --mac aa:bb:cc:00:00:02')
  t.match(edited, { assigned_to: 'anna', mac_address: /:02$/, custom_fields: { rack: 12 } })
  t.equal(edited.former_mac_addresses, undefined, 'a replaced MAC is no conflict')
  t.match(await json('renew 10.1.2.3 --vrf default --forever'), { expires_at: null })
  await cli('reservation add 10.1.2.9 -H fw')
  t.match(await json('edit 10.1.2.9 --owner bob'), { hostname: 'fw', assigned_to: 'bob' })
  t.match(await json('renew 10.1.2.9 --until 2099-01-01'), { expires_at: '2098-12-31T23:00:00Z' })
  t.match(await cli('reservation cancel 10.1.2.9'), 'cancelled')
})

t.test('the past can be asked about, and a mistake undone', async t => {
  t.match(await cli('who 10.1.2.3'), /VRF default .*: allocated.*: +db.*VRF lab .*: +lab-db/s)
  const before = new Date().toISOString()
  await cli('release 10.1.2.3 --vrf lab')
  t.match(await cli('who 10.1.2.3 --vrf lab'), ': nobody.')
  t.match(await cli('who 10.1.2.3 --vrf lab --at', before), /lab-db.*until:/s)
  t.match(await cli('who 10.1.2.3 --at', '2001-12-01 15:00'), '15:00:00 +01:00: cannot know')
  for (const at of ['2026-02-30', '2026-03-29 02:30', 'noon'])
    t.match(await run('who 10.1.2.3 --at', at), { code: 2 }, at)
  const [{ revision }] = await json('history 10.1.2.3 --vrf lab')
  t.match(await answered(`undo ${revision}`, 'y'), {
    code: 0,
    out: /Released 10.1.2.3 from lab-db/,
  })
  t.match(await json('who 10.1.2.3 --vrf lab'), { holder: { hostname: 'lab-db' } })
})

t.test('what deletes or reshapes asks on a terminal, and only there', async t => {
  await cli('network edit 10.1.3.0/24 --site hamburg --role servers')
  const merge = 'network merge net-1 10.1.3.0/24'
  t.match(await answered(merge, ''), {
    code: 1,
    out: /delete {2}10.1.3.0\/24.*nothing was changed/s,
  })
  await cli('vrf add spare')
  for (const line of [
    merge,
    'range delete printers',
    'number delete campus --with-contents',
    'vrf delete spare',
  ]) {
    t.match(await cli(`${line} --dry-run`), /^This would.*Nothing was changed/s, line)
    t.match(await run(line), { code: 0, err: /^$/ }, line)
  }
  const split = new Terminal('network split net-1 24 --yes'.split(' '), { environment })
  t.match(await split.ended(), { code: 0, out: /^Split into 10.1.2.0\/24, 10.1.3.0\/24/ })
  t.match(await run('network delete net-1'), { code: 1, err: /10.1.2.0\/24/ })
})

t.test('zones and grants follow as answered, and the preview is that of the answers', async t => {
  await cli('network add 10.7.0.0/16')
  await cli('network add 10.7.0.0/24')
  await cli('allocate --ip 10.7.1.5 -H vault')
  await post('/api/v1/zones', { name: 'office.example', networks: ['10.7.0.0/24'], reverse: true })
  await post('/api/users', {
    username: 'anna',
    role: 'member',
    email: 'anna@example.com',
    password: PASSWORD,
  })
  const scope = { vrf: 'default', cidr: '10.7.0.0/24' }
  await post('/api/v1/grants', { user: 'anna', level: 'view', scope })
  const resize = 'network resize 10.7.0.0/24 10.7.0.0/23'
  for (const [flags, expected] of [
    ['--dry-run', /carry .* zones.*\n {2}leave .* grant/],
    ['--leave-zones --dry-run', /leave .* zones.*\n {2}leave .* grant/],
    ['--carry zones --dry-run', /carry .* zones.*\n {2}leave .* grant/],
    ['--carry --dry-run', /carry {3}\d zones.*\n {2}carry {3}1 grant/],
    ['--carry zones,grants --dry-run', /carry {3}\d zones.*\n {2}carry {3}1 grant/],
    ['--carry zones --carry grants --dry-run', /carry {3}\d zones.*\n {2}carry {3}1 grant/],
  ] as const)
    t.match(await cli(`${resize} ${flags}`), expected, flags)
  t.match(await run('network merge net-1 --carry net-2 net-3'), {
    code: 2,
    err: /put --carry last/,
  })

  const asked = async (grants: string, goOn: string, meanwhile?: string) => {
    const terminal = new Terminal(resize.split(' '), { environment })
    await terminal.answer('Shall the grants follow?', `${grants}\r`)
    await terminal.answer('Go on?', goOn)
    if (meanwhile !== undefined) await cli(meanwhile)
    await terminal.answer('', '\r')
    return (await terminal.ended()).out
  }
  const declined = await asked('', 'n')
  t.match(declined, /publish .*vault.office.example.*take {4}access from anna/s)
  for (const warning of [/warning: .*no longer covered by 1 grant/g, /warning: .*ends 1 grant/g])
    t.equal(declined.match(warning)?.length, 1)
  t.match(await asked('y', 'y', 'network add 10.7.1.128/25'), /has changed meanwhile/)
  const agreed = await asked('y', 'y')
  t.match(agreed, /give {4}access to anna: none -> view.*with 1 allocation.*Go on/s)
  t.notMatch(agreed, /does not follow|no longer covered|access from/)
  t.match(await json('grant list'), [{ scope: { cidr: '10.7.0.0/23' } }])
})

t.test('a deleted network gives its addresses to the parent', async t => {
  t.match(await run('network delete 10.7.0.0/23'), { code: 1, err: /--to-parent/ })
  t.match(await answered('network delete 10.7.0.0/23 --to-parent', 'y'), {
    code: 0,
    out: /move {4}1 allocation/,
  })
  t.match(await json('who 10.7.1.5'), { holder: { hostname: 'vault' } })
})

t.test('a VLAN pool that overlaps another asks whether it shares its ids', async t => {
  await cli('number create hamburg vlan 500 599')
  for (const [name, answer, domain] of [
    ['munich', '', 'munich'],
    ['annex', 'yes', null],
  ] as const) {
    const terminal = new Terminal(`number create ${name} vlan 500 999`.split(' '), { environment })
    await terminal.answer('Share the ids?', `${answer}\r`)
    t.match(await terminal.ended(), { code: 0, out: /overlaps hamburg\./ })
    t.equal((await json(`number show ${name}`)).admin_value, domain)
  }
})
