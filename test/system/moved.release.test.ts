// Tests nodes that restart at new addresses, as pods do: they find each other through their configuration.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  type ClusterOfThree,
  killOnTeardown,
  leaderAmong,
  logOf,
  startCluster,
} from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'

for (const count of [3, 2])
  t.test(`${count} of 3 nodes restart at new addresses at the same time`, async t => {
    const { directory, daemons, urls } = await startCluster(t)
    const [firstUrl = ''] = urls
    const network = await createNetwork(firstUrl, '10.0.0.0/16')
    // Chosen while the nodes run, so that none of their ports counts as free.
    const ports = await freePorts(count)
    await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
    const file = join(directory, 'cluster.yaml')
    let text = readFileSync(file, 'utf8')
    for (const [at, port] of ports.entries()) {
      const line = new RegExp(`(node_id: ${at + 1}, raft_addr: "127.0.0.1:)\\d+`)
      text = text.replace(line, `$1${port}`)
    }
    writeFileSync(file, text)
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    await allocate(firstUrl, { network_id: network.id })
    await until('the member list has the new addresses', async () => {
      const { body } = await call(firstUrl, '/api/v1/cluster/status')
      const statusText = JSON.stringify(body)
      return ports.every(port => statusText.includes(`127.0.0.1:${port}`))
    })
  })

/** The Raft address and API address of each member, in the order of their ids. */
async function recordedAddresses(url: string): Promise<string[][]> {
  const { body } = await call(url, '/api/v1/cluster/status')
  const { members } = body as { members: { addr: string; api_addr: string }[] }
  return members.map(member => [member.addr, member.api_addr])
}

/** Configures each node with only its own line under `nodes`, as `join` does. */
function movedTo({ directory, daemons }: ClusterOfThree, addresses: string[][]): Daemon[] {
  const shared = join(directory, 'cluster.yaml')
  const [head] = readFileSync(shared, 'utf8').split('nodes:')
  return daemons.map(({ options }, position) => {
    const [raft, api] = addresses[position] ?? []
    const file = join(directory, `moved-${position + 1}.yaml`)
    const line = { node_id: position + 1, raft_addr: raft, api_addr: api }
    writeFileSync(file, `${head}nodes: ${JSON.stringify([line])}\n`)
    const args = options.args.map(arg => (arg === shared ? file : arg))
    return new Daemon({ ...options, args, url: `http://${api}` })
  })
}

const exchanges = [
  { name: 'two nodes swap while the third is down', places: [0, 2, 1], down: 0 },
  { name: 'a node takes the addresses of one that is down', places: [0, 2, 1], down: 2 },
  { name: 'all three rotate', places: [1, 2, 0], down: null },
  { name: 'all three rotate, and one starts late', places: [1, 2, 0], down: 1 },
]
for (const { name, places, down } of exchanges)
  t.test(name, async t => {
    const cluster = await startCluster(t)
    const [firstUrl = ''] = cluster.urls
    const network = await createNetwork(firstUrl, '10.0.0.0/16')
    const before = await recordedAddresses(firstUrl)
    const after = places.map(place => before[place] ?? [])
    await Promise.all(cluster.daemons.map(daemon => daemon.end('SIGTERM')))
    const daemons = movedTo(cluster, after)
    killOnTeardown(t, daemons)
    const start = async (daemon: Daemon, position: number): Promise<void> => {
      daemon.start()
      await daemon.ready()
      await until(`the addresses of node ${position + 1} are recorded`, async () => {
        const recorded = await recordedAddresses(daemon.url)
        return String(recorded[position]) === String(after[position])
      })
    }
    await Promise.all(
      daemons.map((daemon, position) => position === down || start(daemon, position)),
    )
    if (down !== null) await start(daemons[down] as Daemon, down)

    const leader = await leaderAmong(daemons)
    await leader.end('SIGKILL')
    const successor = await leaderAmong(daemons.filter(daemon => daemon !== leader))
    await allocate(successor.url, { network_id: network.id })
    t.strictSame(await recordedAddresses(successor.url), after)
  })

t.test('the log names an unreachable peer', async t => {
  const { daemons } = await startCluster(t)
  await daemons[2]?.end('SIGKILL')
  const other = daemons[0]
  if (other === undefined) throw new Error('the cluster must have three nodes')
  await until('the unreachable peer is logged', () =>
    /"peer":3.*peer cannot be reached/.test(logOf(other)),
  )
  t.match(logOf(other), /"addresses":\["127\.0\.0\.1:\d+"\]/)
})
