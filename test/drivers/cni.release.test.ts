// Tests the CNI plugin against three nodes, with a narrowed token, on good days and bad.
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import type { Test } from 'tap'
import { type Api, send } from '../../src/client/index.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, startCluster } from '../system/cluster-of-three.js'
import { bearer, callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { addressesOf, runCni } from './run-cni.js'

t.setTimeout(300_000)
const password = 'for tests only'
const environment = { IPAM_AUTH_CORE: 'required', IPAM_ADMIN_PASSWORD: password }
const { directory, daemons, urls } = await startCluster(
  t,
  ({ options }) => new Daemon({ ...options, environment }),
)
const url = urls[0] as string
const admin = await until('admin exists', () => signIn(url, { username: 'admin', password }))
const DONE = { exit: 0, output: null }

async function post<Body>(path: string, body: unknown): Promise<Body> {
  const answer = await callAs(admin, url, `/api/v1/${path}`, { method: 'POST', body })
  if (answer.status >= 300) throw new Error(JSON.stringify(answer.body))
  return answer.body as Body
}

async function holders(prefix: string): Promise<string[]> {
  const { body } = await callAs(admin, url, `/api/v1/holders?prefix=${prefix}`)
  const page = body as { holders: { name: string; value: string }[] }
  return page.holders.map(({ name, value }) => `${name.slice(prefix.length)} ${value}`)
}

function fileWith(name: string, text: string): string {
  writeFileSync(join(directory, name), `${text}\n`)
  return join(directory, name)
}

await post('service-accounts', { name: 'hosts' })
await post('grants', { user: 'hosts', scope: { vrf: 'default' }, level: 'allocate' })

/** New networks, and a host named `node` with a token that is narrowed to them. */
async function makeHost(node: string, ...wanted: { cidr: string; gateway?: string }[]) {
  const made: Api.Network[] = []
  for (const network of wanted) made.push(await post('networks', network))
  const networks = wanted.map(({ cidr }) => ({ cidr }))
  const token = await post<Api.MadeToken>('tokens', {
    user: 'hosts',
    scopes: networks,
    level: 'allocate',
  })
  const files = {
    token_file: fileWith(`${node}.token`, token.token),
    node_file: fileWith(node, node),
  }
  const run = (command: string, id: string, { ipam = {}, pod = '', ...others }: Overrides = {}) =>
    runCni(
      { CNI_COMMAND: command, CNI_CONTAINERID: id, CNI_ARGS: pod },
      {
        cniVersion: '1.1.0',
        name: 'lan',
        ipam: { servers: urls, networks, ...files, ...ipam },
        ...others,
      },
    )
  return { run, made, token, holders: () => holders(`cni/${node}/`) }
}
type Overrides = { readonly ipam?: object; readonly pod?: string; readonly [name: string]: unknown }

const attachments = (...ids: string[]) => ({
  'cni.dev/valid-attachments': ids.map(containerID => ({ containerID, ifname: 'eth0' })),
})

/** Stands before the first node. @param isDelivered is asked after the node has answered */
async function startProxy(t: Test, isDelivered: (path: string) => Promise<boolean> | boolean) {
  const [port] = await freePorts(1)
  const server = createServer(async (request, response) => {
    const { method = '', url: path = '' } = request
    const headers = request.headers as Record<string, string>
    const body = await buffer(request)
    const answer = await send(new URL(path, url), {
      method,
      headers,
      body,
      signal: AbortSignal.timeout(30_000),
      ca: null,
    })
    const bytes = await buffer(answer.body)
    if (await isDelivered(path)) response.writeHead(answer.status).end(bytes)
    else response.destroy()
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close())
  return { servers: [`http://127.0.0.1:${port}`] }
}

t.test('ADD, CHECK and DEL of an interface with both families', async t => {
  const host = await makeHost(
    'both',
    { cidr: '10.1.0.0/24', gateway: '10.1.0.1' },
    { cidr: 'fd00:1::/64' },
  )
  const routes = [{ dst: '0.0.0.0/0' }]
  const pod = 'IgnoreUnknown=1;K8S_POD_NAMESPACE=prod;K8S_POD_NAME=web-0'
  const added = await host.run('ADD', 'a', { ipam: { routes }, pod })
  const ips = [{ address: '10.1.0.2/24', gateway: '10.1.0.1' }, { address: 'fd00:1::1/64' }]
  t.same(added, { exit: 0, output: { cniVersion: '1.1.0', ips, routes, dns: {} } })
  t.match((await callAs(admin, url, '/api/v1/allocations?ip=10.1.0.2')).body, [
    { hostname: 'web-0.prod', holders: ['cni/both/a/eth0'] },
  ])
  const again = await host.run('ADD', 'a', { cniVersion: '0.4.0' })
  t.same(again.output?.ips, [
    { version: '4', ...ips[0] },
    { version: '6', ...ips[1] },
  ])

  t.same(await host.run('STATUS', ''), DONE)
  t.same(await host.run('CHECK', 'a', { prevResult: added.output }), DONE)
  const prevResult = { ips: [{ address: '10.1.0.9/24' }, ips[1]] }
  t.match(await host.run('CHECK', 'a', { prevResult }), {
    output: { code: 100, msg: 'holds 10.1.0.2, and prevResult has 10.1.0.9' },
  })
  for (const id of ['a', 'a', 'unknown']) t.same(await host.run('DEL', id), DONE)
  t.same(await host.holders(), [])
  t.match(await host.run('CHECK', 'a', { prevResult: added.output }), { output: { code: 100 } })
})

t.test('the runtime may name addresses, and the configuration a range', async t => {
  const cidr = '10.2.0.0/24'
  const { run, made, holders } = await makeHost('named', { cidr, gateway: '10.2.0.1' })
  const fixed = { runtimeConfig: { ips: ['10.2.0.50/24'] } }
  t.same(addressesOf(await run('ADD', 'a', fixed)), ['10.2.0.50/24'])
  t.match(await run('ADD', 'b', fixed), { exit: 1, output: { code: 11, msg: '10.2.0.50' } })
  t.same(addressesOf(await run('ADD', 'b', { pod: 'IP=10.2.0.51' })), ['10.2.0.51/24'])

  await post('ranges', {
    network_id: made[0]?.id,
    first: '10.2.0.100',
    last: '10.2.0.109',
    name: 'pods',
  })
  const inRange = (range: string) => ({ ipam: { networks: [{ cidr, range }] } })
  for (const range of ['pods', '10.2.0.100-10.2.0.109', '10.2.0.96/28'])
    t.same(addressesOf(await run('ADD', 'c', inRange(range))), ['10.2.0.100/24'], range)
  const inside = { ...inRange('pods'), args: { cni: { ips: ['10.2.0.105'] } } }
  t.same(addressesOf(await run('ADD', 'd', inside)), ['10.2.0.105/24'])
  const refusals: [Overrides, string][] = [
    [{ ...inRange('pods'), ...fixed }, '10.2.0.50 is not in the range'],
    [{ pod: 'IP=10.2.0.1' }, '10.2.0.1 is the gateway of 10.2.0.0/24'],
    [inRange('dogs'), '10.2.0.0/24 has no range dogs'],
    [{ ipam: { networks: [{ cidr }, { cidr }] } }, '10.2.0.0/24 twice'],
    [{ ipam: { networks: [{ cidr: '10.1.0.0/24' }] } }, 'has no network 10.1.0.0/24'],
  ]
  for (const [overrides, msg] of refusals)
    t.match(await run('ADD', 'e', overrides), { output: { code: 7, msg } }, msg)

  t.same(await run('GC', '', { ...inRange('pods'), ...attachments('d') }), DONE)
  t.same(
    await holders(),
    ['a/eth0 10.2.0.50', 'b/eth0 10.2.0.51', 'd/eth0 10.2.0.105'],
    'GC stays in its range',
  )
})

t.test('a sticky pod has its address again on another node', async t => {
  const { run } = await makeHost('sticky', { cidr: '10.3.0.0/24' })
  const pod = 'K8S_POD_NAMESPACE=prod;K8S_POD_NAME=db-0'
  const first = await run('ADD', 'a', { ipam: { sticky: true }, pod })
  t.same(await run('DEL', 'a', { ipam: { sticky: true }, pod }), DONE)
  t.same(await run('GC', '', { ipam: { sticky: true }, ...attachments() }), DONE)
  await run('ADD', 'between')
  const ipam = { sticky: true, node_file: fileWith('other', 'other') }
  t.same(await run('ADD', 'b', { ipam, pod }), first)
  t.same(await holders('pod/'), ['prod/db-0/eth0 10.3.0.1'])
})

t.test('clusters without a name never run two pods with one sticky address', async t => {
  const { run } = await makeHost('twins', { cidr: '10.12.0.0/24' })
  const on = (node: string, ca: string | null, more = {}) => {
    const folder = `${node}-${ca}`
    mkdirSync(join(directory, folder), { recursive: true })
    if (ca !== null) fileWith(`${folder}/kubernetes-ca.crt`, ca)
    const ipam = { sticky: true, node_file: fileWith(`${folder}/node`, node), ...more }
    return { ipam, pod: 'K8S_POD_NAMESPACE=twins;K8S_POD_NAME=db-0' }
  }
  const refused = { exit: 1, output: { code: 11, msg: /10.12.0.1 on the node .*ipam.cluster/ } }
  await post('allocations', { ip: '10.12.0.1', holder: 'pod/twins/db-0/eth0', tags: ['mine'] })
  const first = await run('ADD', 'a', on('one', null))
  t.same(addressesOf(first), ['10.12.0.1/24'], 'the address of an older installation')
  t.match(await run('ADD', 'b', on('two', null)), refused)
  t.same(await run('DEL', 'b', on('two', null)), DONE)
  t.same(await run('ADD', 'c', on('one', 'east')), first, 'its machine has restarted')
  t.same(await run('ADD', 'd', on('two', 'east')), first, 'its machine has died')
  t.same(await run('DEL', 'c', on('one', 'east')), DONE)
  t.match(await run('ADD', 'e', on('two', 'west')), refused, 'a node of the same name')
  t.same(await run('DEL', 'd', on('two', 'east')), DONE)
  const both = await Promise.all(['east', 'west'].map(ca => run('ADD', ca, on('one', ca))))
  t.same(both.map(({ exit }) => exit).sort(), [0, 1], 'two start at once')
  t.same(await run('ADD', 'f', on('three', null, { cluster: 'east', inherit: true })), first)
  t.match(await run('ADD', 'g', on('one', 'west')), refused)
  const { body } = await callAs(admin, url, '/api/v1/allocations?ip=10.12.0.1')
  t.match(JSON.stringify(body), /"mine","cni-runs=three/)
})

t.test('pods of one name in several clusters have an address each', async t => {
  const { run } = await makeHost('pods', { cidr: '10.9.0.0/24' })
  const pod = 'K8S_POD_NAMESPACE=shop;K8S_POD_NAME=db-0'
  const add = (ipam: object) => run('ADD', 'a', { ipam: { sticky: true, ...ipam }, pod })
  await post('allocations', { ip: '10.9.0.77', holder: 'pod/shop/db-0/eth0' })
  const heir = { cluster: 'old', inherit: true }
  for (const [ipam, address] of [
    [{}, '10.9.0.77/24'],
    [{ cluster: 'east' }, '10.9.0.1/24'],
    [{ cluster: 'west' }, '10.9.0.2/24'],
    [{ cluster: 'east' }, '10.9.0.1/24'],
    [heir, '10.9.0.77/24'],
  ] as const)
    t.same(addressesOf(await add(ipam)), [address], JSON.stringify(ipam))
  const prevResult = { ips: [{ address: '10.9.0.77/24' }] }
  t.same(await run('CHECK', 'a', { ipam: { sticky: true, ...heir }, pod, prevResult }), DONE)
  await run('ADD', 'b', { ipam: { sticky: true, ...heir }, pod: pod.replace('db-0', 'db-1') })
  t.same(await holders('pod/old:'), ['shop/db-1/eth0 10.9.0.3'], 'a new pod names its cluster')
})

t.test("a node frees nothing of another cluster's node of the same name", async t => {
  const { run, holders: unnamed } = await makeHost('worker', { cidr: '10.10.0.0/24' })
  const [east, west] = [{ cluster: 'east' }, { cluster: 'west' }]
  const before = await run('ADD', 'before')
  await run('ADD', 'lost')
  await run('ADD', 'w', { ipam: west })
  await run('ADD', 'e', { ipam: east })
  t.same(await run('GC', '', { ipam: east, ...attachments() }), DONE)
  t.same(await holders('cni/east:worker/'), [])
  t.equal((await unnamed()).length, 2)
  await run('GC', '', { ipam: { ...east, inherit: true }, ...attachments('before') })
  t.same(await unnamed(), ['before/eth0 10.10.0.1'])
  t.same(await run('CHECK', 'before', { ipam: east, prevResult: before.output }), DONE)
  await run('DEL', 'before', { ipam: east })
  t.same(await unnamed(), [], 'a container that is older than the name is let go')
  t.same(await holders('cni/west:worker/'), ['w/eth0 10.10.0.3'])
})

t.test('STATUS fails while ADD would find no address', async t => {
  const cidr = '10.11.0.0/30'
  const { run, made } = await makeHost('status', { cidr })
  await post('ranges', {
    network_id: made[0]?.id,
    first: '10.11.0.2',
    last: '10.11.0.2',
    name: 'pods',
  })
  const inRange = { networks: [{ cidr, range: 'pods' }] }
  const sticky = { sticky: true, cluster: 'status' }
  const full = (msg: string) => ({
    exit: 1,
    output: { code: 50, msg: `${msg} has no free address` },
  })
  await run('ADD', 'a')
  t.match(await run('STATUS', ''), full(cidr), 'a range is not for those who do not name it')
  t.match(await run('STATUS', '', { ipam: sticky }), full(cidr))
  t.same(await run('STATUS', '', { ipam: inRange }), DONE)
  await run('ADD', 'b', { ipam: inRange })
  t.match(await run('STATUS', '', { ipam: inRange }), full('10.11.0.2-10.11.0.2'))
  await run('DEL', 'a')
  t.same(await run('STATUS', ''), DONE)
  await run('ADD', 'c', { ipam: sticky, pod: 'K8S_POD_NAMESPACE=a;K8S_POD_NAME=b' })
  t.same(await run('STATUS', '', { ipam: sticky }), DONE, 'a sticky pod can still come back')
})

t.test('if one network is full, nothing is taken in the other', async t => {
  const host = await makeHost(
    'full',
    { cidr: 'fd00:4::/64' },
    { cidr: '10.4.0.0/30', gateway: '10.4.0.1' },
  )
  await host.run('ADD', 'a')
  t.match(await host.run('ADD', 'b'), { exit: 1, output: { code: 11, msg: /10\.4\.0\.0\/30/ } })
  t.same((await host.holders()).sort(), ['a/eth0 10.4.0.2', 'a/eth0 fd00:4::1'])
})

t.test('two answers in three are lost', async t => {
  const host = await makeHost('lossy', { cidr: '10.5.0.0/24' })
  let count = 0
  const ipam = await startProxy(t, () => count++ % 3 === 2)
  t.same(addressesOf(await host.run('ADD', 'a', { ipam })), ['10.5.0.1/24'])
  t.same(await host.holders(), ['a/eth0 10.5.0.1'])
  t.same(await host.run('DEL', 'a', { ipam }), DONE)
  t.same(await host.holders(), [])
})

t.test('after a reboot, GC frees what this node has lost, and nothing else', async t => {
  const host = await makeHost('host-1', { cidr: '10.6.0.0/24' }, { cidr: '10.6.1.0/24' })
  const ipam = { networks: [{ cidr: '10.6.0.0/24' }] }
  for (const id of ['gone', 'running']) await host.run('ADD', id, { ipam })
  await host.run('ADD', 'elsewhere', { ipam: { networks: [{ cidr: '10.6.1.0/24' }] } })
  await host.run('ADD', 'a', { ipam: { ...ipam, node_file: fileWith('host-10', 'host-10') } })
  let late: Promise<unknown> | undefined
  const proxy = await startProxy(t, async path => {
    if (path.startsWith('/api/v1/networks')) late ??= host.run('ADD', 'late', { ipam })
    await late
    return true
  })
  t.same(await host.run('GC', '', { ipam: { ...ipam, ...proxy }, ...attachments('running') }), DONE)
  t.same(
    await host.holders(),
    ['elsewhere/eth0 10.6.1.1', 'late/eth0 10.6.0.4', 'running/eth0 10.6.0.2'],
    'nor what was added while it ran',
  )
  t.same(await host.run('GC', '', { 'cni.dev/valid-attachments': null }), DONE)
  t.same(await host.holders(), [])
  t.same(await holders('cni/host-10/'), ['a/eth0 10.6.0.3'])
})

t.test('GC frees nothing of another configuration that shares the network', async t => {
  const host = await makeHost('shared', { cidr: '10.13.0.0/24' })
  await host.run('ADD', 'gone')
  await host.run('ADD', 'other', { name: 'storage' })
  await post('allocations', { ip: '10.13.0.9', holder: 'cni/shared/no-origin/eth0' })
  t.same(await host.run('GC', '', attachments()), DONE)
  t.same(await host.holders(), ['other/eth0 10.13.0.2'])
  t.same(await host.run('GC', '', { name: 'storage', ...attachments() }), DONE)
  t.same(await host.holders(), [])
})

t.test("a clone neither uses nor frees the address of its original's container", async t => {
  const host = await makeHost('clone', { cidr: '10.14.0.0/24' })
  const original = { holder: 'cni/clone/a/eth0', holder_origin: 'another/another/-' }
  await post('allocations', { ip: '10.14.0.9', ...original })
  t.match(await host.run('ADD', 'a'), { exit: 1, output: { code: 7, msg: /another machine/ } })
  t.same(await host.run('DEL', 'a'), DONE)
  t.same(await host.run('GC', '', attachments()), DONE)
  t.same(await host.holders(), ['a/eth0 10.14.0.9'])
})

t.test('a revoked token is a fault of the configuration', async t => {
  const { run, token } = await makeHost('revoked', { cidr: '10.7.0.0/24' })
  await callAs(admin, url, `/api/v1/tokens/${token.id}`, { method: 'DELETE' })
  const ipam = { servers: [url] }
  t.match(await run('ADD', 'a', { ipam }), { exit: 1, output: { code: 7, msg: /token.*401/ } })
  t.match(await run('STATUS', '', { ipam }), { exit: 1, output: { code: 50, msg: /token/ } })
})

t.test(
  'containers start while the leader dies, and fail with a reason without a majority',
  async t => {
    const { run } = await makeHost('last', { cidr: '10.8.0.0/24' })
    const leader = await leaderAmong(daemons, { headers: bearer(admin) })
    const adding = ['a', 'b', 'c', 'd', 'e', 'f'].map(id => run('ADD', id))
    await Promise.race(adding)
    await leader.end('SIGKILL')
    const results = await Promise.all([...adding, run('ADD', 'g')])
    t.same(
      results.flatMap(addressesOf).sort(),
      [1, 2, 3, 4, 5, 6, 7].map(last => `10.8.0.${last}/24`),
    )

    // A node that hangs takes more of the deadline than one that is dead.
    daemons.find(daemon => daemon !== leader)?.signal('SIGSTOP')
    const [added, status] = await Promise.all([run('ADD', 'h'), run('STATUS', '')])
    t.match(added, { exit: 1, output: { code: 11, msg: /did not decide in 8 seconds.*\(503\)/ } })
    t.match(status, { exit: 1, output: { code: 50 } })
    t.comment(added.output?.msg)
  },
)
