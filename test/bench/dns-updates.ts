// npm run bench -- dns-updates: signed updates a second over TCP, to BIND with its journal, one node, and a follower of three.
// Each update replaces the TXT of one of 1,000 names. Environment: DNS_SECONDS (4), DNS_ROUNDS (3).
// DNS_PROFILE=1 adds where the single node's time goes.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startBindPrimary } from '../dns/bind-primary.js'
import { create, type DnsAddress, type DnsNode, makeDnsNodes } from '../dns/nodes.js'
import { addKey, connectTo, signed, updateOf } from '../dns/update/update-client.js'
import { freePorts } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { report } from './profile-report.js'
import { Profiler } from './profiler.js'
import { formatRatio, median, print } from './statistics.js'

const ZONE = 'corp.example'
const NAMES = 1000
const SECONDS = Number(process.env.DNS_SECONDS ?? 4)
const ROUNDS = Number(process.env.DNS_ROUNDS ?? 3)
const PROFILES = process.env.DNS_PROFILE === '1'

const directory = mkdtempSync(join(tmpdir(), 'ipam-updates-'))
const started: DnsNode[] = []
let sentCount = 0

/** @returns a node that does not lead, if there is one */
async function startCluster(count: number, nodeOptions: string[] = []): Promise<DnsNode> {
  const folder = join(directory, `cluster-${count}`)
  mkdirSync(folder)
  const nodes = await makeDnsNodes(folder, count, { IPAM_DNS_UPDATES_PER_MINUTE: '10000000' })
  const daemons = nodes.map(({ daemon }) => daemon)
  started.push(...nodes)
  for (const daemon of daemons) daemon.start(nodeOptions)
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const leader = await leaderAmong(daemons)
  await create(leader.url, 'zones', { name: ZONE })
  await addKey(leader.url, ZONE)
  return nodes.find(({ daemon }) => daemon !== leader) ?? (nodes[0] as DnsNode)
}

async function perSecond(server: DnsAddress, clients: number): Promise<number> {
  const endMs = performance.now() + SECONDS * 1000
  const before = sentCount
  const run = async (): Promise<void> => {
    const connection = await connectTo(server)
    while (performance.now() < endMs) {
      const n = sentCount++
      const lines = [`delete n${n % NAMES} TXT`, `add n${n % NAMES} 60 TXT "${n}"`]
      const rcode = await connection.send(signed(updateOf(ZONE, lines)))
      if (rcode !== 'NOERROR') throw new Error(`An update got ${rcode}.`)
    }
    connection.close()
  }
  await Promise.all(Array.from({ length: clients }, run))
  return (sentCount - before) / SECONDS
}

const [port = 0, inspectorPort = 0] = await freePorts(2)
const bind = { host: '127.0.0.1', port }
const stopBind = await startBindPrimary(directory, bind, ZONE)
try {
  const servers = {
    BIND: bind,
    'one node': await startCluster(1, PROFILES ? [`--inspect=127.0.0.1:${inspectorPort}`] : []),
    'a follower of three': await startCluster(3),
  }
  for (const server of Object.values(servers)) await perSecond(server, 16)
  for (const clients of [1, 16]) {
    const rates = new Map(Object.keys(servers).map(name => [name, [] as number[]]))
    for (let round = 0; round < ROUNDS; round++)
      for (const [name, server] of Object.entries(servers))
        rates.get(name)?.push(await perSecond(server, clients))
    print(`updates a second; clients: ${clients}`)
    for (const [name, all] of rates)
      print(`  ${name}: ${Math.round(median(all))}, ${formatRatio(all, rates.get('BIND') ?? [])}`)
  }
  if (PROFILES) {
    const profiler = await Profiler.start(inspectorPort)
    const rate = await perSecond(servers['one node'], 16)
    report([await profiler.stop()], rate * SECONDS)
  }
} finally {
  await Promise.all([stopBind(), ...started.map(({ daemon }) => daemon.end('SIGKILL'))])
  rmSync(directory, { recursive: true, force: true })
}
