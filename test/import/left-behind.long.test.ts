// What an import and a take-over say is not carried over, and the take-over of a whole site, on the command line.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Api } from '../../src/client/index.js'
import { inDefault, startScoped } from '../http/access/scoped.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'
import { Terminal } from '../support/terminal.js'

const subnet = (net: string, more = '') =>
  `subnet ${net}.0 netmask 255.255.255.0 { option routers ${net}.1; range ${net}.100 ${net}.199; ${more} }\n`
const host = (name: string, ip: string, more = '') => {
  const bytes = ip.split('.').map(octet => Number(octet).toString(16).padStart(2, '0'))
  return `host ${name} { hardware ethernet 02:00:${bytes.join(':')}; fixed-address ${ip}; ${more} }\n`
}
/** No rule can spare this host, so the restriction is lost. */
const DENY = 'deny unknown-clients; host odd { hardware infiniband 1:2:3; }'
const OWN_DNS = 'option domain-name-servers 192.0.2.9;'
/** No host can have this. */
const LOST = 'server-name "192.0.2.9";'

function commandLine(folder: string, environment: Record<string, string>) {
  const run = (line: string) => ipam(line.split(' '), environment)
  const json = async (line: string) => JSON.parse((await run(`${line} -o json`)).out)
  const file = (text: string, name = 'dhcpd.conf') => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  const load = (text: string, name?: string) => run(`import ${file(text, name)} --yes --leases`)
  const listed = async (what = '--all') => (await run(`dhcp set ${what} --take-over --dry-run`)).out
  return { environment, run, json, file, load, listed }
}

async function open(t: Test) {
  const server = await startImportServer(t)
  return { ...server, ...commandLine(t.testdir(), { IPAM_SERVER: server.harness.url }) }
}

t.test('a long list is not cut, in any output', async t => {
  const { run, json, file } = await open(t)
  const hosts = Array.from({ length: 1500 }, (_, at) =>
    host(`h${at}`, `10.0.${1 + (at >> 7)}.${at % 128}`, `server-name "d${at}.example";`),
  )
  const path = file(`subnet 10.0.0.0 netmask 255.255.0.0 { }\n${hosts.join('')}`)
  const countIn = (text: string) => new Set(text.match(/d\d+\.example/g)).size
  t.equal(countIn((await run(`import ${path} --dry-run -o csv`)).err), 1500)
  t.equal(countIn(JSON.stringify((await json(`import ${path} --yes`)).left_behind)), 1500)
  const { out, err } = await run('dhcp set 10.0.0.0/16 --take-over -o json')
  t.equal(countIn(err), 1500)
  t.equal(JSON.parse(out).cidr, '10.0.0.0/16')
})

t.test('what yields to the state here is listed', async t => {
  const { run, load, listed, ask, finished } = await open(t)
  await load(subnet('10.0.1', `${OWN_DNS} default-lease-time 600; range 10.0.1.210 10.0.1.219;`))
  await run('network add 10.0.1.16/28')
  await run('network add 10.0.2.0/24 --gateway 10.0.2.254')
  await run('dhcp set 10.0.2.0/24 --ntp 192.0.2.3')
  await load('IP,Hostname\n10.0.2.150-10.0.2.151,run', 'run.csv')
  await run('allocate --ip 10.0.1.5 --mac 02:ff:00:00:00:01')
  await run('allocate --ip 10.0.1.6 -H other')
  const conf =
    subnet('10.0.1', 'default-lease-time 900;') +
    subnet('10.0.2') +
    host('a', '10.0.1.5') +
    host('b', '10.0.1.6')
  for (const text of [(await load(conf)).out, (await listed()) + (await listed('10.0.2.0/24'))])
    for (const pattern of [
      /says; dhcp_lease_time is 600 here and 900/,
      /says; dhcp_dns_servers is 192.0.2.9 here and empty/,
      /says; dhcp_ntp_servers is 192.0.2.3 here and empty/,
      /says; gateway is 10.0.2.254 here/,
      /range 10.0.1.210-10.0.1.219 here also leases/,
      /smaller network 10.0.1.16\/28/,
      /says; 10.0.2.150-10.0.2.151 is already in it/,
      /mac is 02:ff.*\n.*line 3.*in 10.0.1.0\/24\)\n +a 02:00:0a:00:01:05 10.0.1.5/,
      /this address; mac is empty here/,
    ])
      t.match(text, pattern)
  const planned = (await ask('POST', '', subnet('10.0.3') + host('c', '10.0.1.7'))).json
  await run('allocate --ip 10.0.1.7')
  await run('network add 10.0.3.0/24 --gateway 10.0.3.254')
  await ask('POST', `/${planned.id}/apply`)
  t.equal((await finished(planned.id)).left_behind, planned.left_behind + 2)
  t.match(
    await listed(),
    /between the preview and the import\n.*network 10.0.3.0.*\n.*import\n.*address 10.0.1.7/,
  )
  await run('dhcp set 10.0.1.0/24')
  t.match(await listed(), /dhcp_dns_servers is empty here and 192.0.2.9/, 'a scope made since')
})

t.test('the newest applied file counts, with the files of hosts', async t => {
  const { run, load, file, listed, ask } = await open(t)
  await load(subnet('10.0.1', DENY))
  await load(host('a', '10.0.1.5', LOST) + host('b', '10.0.9.5'), 'hosts.conf')
  t.match(await listed(), /is not switched on\n.*10.0.9.0\/24/)
  await load(`${subnet('10.0.2')}subnet 10.0.1.0 netmask 255.255.255.0 { }`)
  await run(`import ${file(subnet('10.0.1'))} --dry-run`)
  t.match(await listed('10.0.1.0/24'), /^Restrictions.*deny unknown.*hosts.conf, line 1/s)
  t.notMatch(await listed('10.0.2.0/24'), /deny|hosts.conf/)
  await load(subnet('10.0.1'), 'corrected.conf')
  t.notMatch(await listed(), /deny|no list|also leases/)
  t.match(await listed(), /hosts.conf/)
  const imports: { id: string; name: string }[] = (await ask('GET', '')).json
  await run(`import --undo ${imports.find(({ name }) => name === 'corrected.conf')?.id}`)
  t.match(await listed(), /deny/)
  for (const { id } of imports) await ask('DELETE', `/${id}`)
  t.match(await listed(), /no list is kept.*\n.*10.0.1.0\/24, 10.0.2.0\/24/)
})

t.test('a terminal asks while there is no router, and a plain request is warned', async t => {
  const { run, load, json, listed, environment, harness } = await open(t)
  await load(subnet('10.0.1').replace(/option routers.*?;/, ''))
  const terminal = new Terminal(['dhcp', 'set', '--all', '--take-over'], { environment })
  await terminal.answer('Go on?', 'no\n')
  t.match(await terminal.ended(), { code: 1, out: /Clients that get no router \(1\)/ })
  t.same(await json('dhcp list'), [])
  const { json: scope } = await harness.call('PUT', '/api/v1/networks/net-1/dhcp', {
    take_over: true,
  })
  t.match(scope.warnings, [{ code: 'left-behind', message: /net-1\/dhcp\/take-over/ }])
  await run('network edit net-1 --gateway 10.0.1.1')
  t.notMatch(await listed('net-1'), /no router/)
})

t.test('a script needs --yes to lose a restriction', async t => {
  const { run, load, json } = await open(t)
  await load(subnet('10.0.1').replace('}', 'if option host-name ~= "^a.c" { deny booting; } }'))
  for (const what of ['--all', 'net-1'])
    t.match(await run(`dhcp set ${what} --take-over`), { code: 2, out: /^Restr/, err: /add --yes/ })
  t.same(await json('dhcp list'), [])
  t.match(await run('dhcp set --all --take-over --yes'), { code: 0, out: /Took over 1/ })
})

t.test('a site is taken over past a refused network, and again for later leases', async t => {
  const { run, load, json, harness } = await open(t)
  const bare = (net: string) => `subnet ${net}.0 netmask 255.255.255.0 { }\n`
  const pools = Array.from({ length: 150 }, (_, at) => subnet(`10.0.${at}`))
  await load(
    `filename "pxe.0";\n${pools.join('')}${bare('10.1.0')}${bare('10.2.0')}${host('a', '10.1.0.5')}`,
  )
  const edit = (id: string, custom_fields: object) =>
    harness.call('PATCH', `/api/v1/networks/${id}`, { custom_fields })
  await edit('net-1', { dhcp_dns_servers: 'nowhere' })
  await edit('net-2', { dhcp_scope_enabled: false })
  t.match(await run('dhcp set --all --take-over --boot-uefi pxe.efi'), {
    code: 1,
    out: /off for 10.0.1.0\/24.*configured for 10.1.0.0\/24.*Took over 150 networks/s,
    err: /^10.0.0.0\/24 was refused: .*nowhere/,
  })
  t.match((await json('dhcp show net-3')).boot, { bios: 'pxe.0', uefi: 'pxe.efi' })
  await edit('net-1', { dhcp_dns_servers: null })
  const endS = Math.floor(Date.now() / 1000) + 3600
  await load(
    `lease 10.0.5.100 { ends epoch ${endS}; hardware ethernet 02:00:00:00:00:01; }`,
    'dhcpd.leases',
  )
  t.match(await json('dhcp set --all --take-over'), [
    { cidr: '10.0.0.0/24' },
    { cidr: '10.0.5.0/24', lease_count: 1 },
  ])
  t.match(await run('dhcp set --all --take-over'), { code: 0, out: /^No network awaits cutover/ })
  const scopes: Api.DhcpScope[] = await json('dhcp set --all --dns 192.0.2.1')
  t.same(
    scopes.map(({ dns_servers }) => dns_servers),
    Array(151).fill(['192.0.2.1']),
  )
  for (const wrong of ['', ' --all net-1', ' --all --range a', ' --all --vrf red'])
    t.equal((await run(`dhcp set${wrong}`)).code, 2, wrong)
})

t.test("a member reads and replaces only her networks' list", async t => {
  const { office, gateway } = await startScoped(t, 'manage')
  await startImportServer(t, gateway)
  const folder = t.testdir()
  const as = async (name: string) =>
    commandLine(folder, {
      IPAM_SERVER: office.harness.url,
      IPAM_API_TOKEN: await office.token(name),
    })
  const [admin, anna] = [await as('admin'), await as('anna')]
  const hosts = `group { ${LOST}\n${host('hers', '10.1.2.5')}${host('secret', '10.2.0.5')}}`
  await admin.load(`${DENY}\n${subnet('10.1.2')}${subnet('10.2.0')}${hosts}`, 'secret.conf')
  const seen = JSON.stringify(await anna.json('dhcp set --all --take-over --dry-run'))
  for (const word of ['restriction', 'deny unknown', 'hers']) t.match(seen, word)
  t.notMatch(seen, /secret|10\.2\.0/)
  await anna.load(subnet('10.1.2') + subnet('10.2.0'), 'secret.conf')
  t.notMatch(await admin.listed('10.1.2.0/24'), /deny/)
  t.match(await admin.listed('10.2.0.0/24'), /deny/)
})

t.test(
  "a host's settings and name that yield to those here, or need manage, are listed",
  async t => {
    const { office, gateway, grant } = await startScoped(t)
    grant(inDefault('10.2.0.0/24'), 'manage')
    await startImportServer(t, gateway)
    const folder = t.testdir()
    const as = async (name: string) =>
      commandLine(folder, {
        IPAM_SERVER: office.harness.url,
        IPAM_API_TOKEN: await office.token(name),
      })
    const [admin, anna] = [await as('admin'), await as('anna')]
    const [named, dns] = ['option host-name "new";', 'option domain-name-servers 192.0.2.9;']
    for (const last of [5, 6])
      await admin.run(`allocate --ip 10.1.2.${last} --mac 02:00:0a:01:02:0${last} -H old-${last}`)
    await admin.run('dhcp host old-5 --dns none --ntp 192.0.2.3 --other-macs 02:ff:00:00:00:01')
    const conf = subnet('10.1.2') + host('new', '10.1.2.5', named + dns) + host('b', '10.1.2.6')
    await admin.load(conf)
    const text = await admin.listed()
    t.match(text, /says; hostname is old-5 here and new/)
    t.match(
      text,
      /says; dhcp_dns_servers is none here.*dhcp_ntp_servers is 192.0.2.3 here.*other_macs is 02:ff/,
    )
    t.notMatch(text, /old-6|this address/, 'a name that was never sent')

    const hers = await anna.load(host('c', '10.1.2.7', dns))
    t.match(hers.out, /says; it is added without dhcp_dns_servers/)
    t.hasStrict(await anna.json('dhcp host c'), { ip: '10.1.2.7', dns_servers: null })
    await admin.run('vrf add red')
    const { out } = await admin.run(`import ${admin.file(conf)} --vrf red --dry-run -o csv`)
    t.match(out, /added without dhcp_dns_servers.*only the VRF default/)
  },
)
