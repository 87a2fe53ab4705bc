// npm run bench -- dhcp: perfdhcp, as a relay, asks the leader of three nodes and the primary of Kea's hot-standby
// pair, in turns and at rising rates, in network namespaces. Neither probes an address before it offers it.
// Environment: DHCP_RATES, DHCP_SECONDS (3), DHCP_WARM_UP_SECONDS (8);
// DHCP_PROFILE=1 adds where the leader's time goes.
// With IPAM_OLDER_PROGRAM, that build takes Kea's place, and what a lease costs is compared in DHCP_TURNS (41) turns at
// the first rate. With DHCP_RULES=1, this build without rules does, beside one whose scope has 32.
import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Lab, type LabNode, needsLab, SERVING } from '../dhcp/lab.js'
import { create } from '../dns/nodes.js'
import { freePorts, ipamProgram } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { call, createNetwork } from '../system/http.js'
import { startKeaPair } from './kea-pair.js'
import { processorSecondsOf } from './processor-time.js'
import { report } from './profile-report.js'
import { Profiler } from './profiler.js'
import { inOrderOf, print, sum } from './statistics.js'
import { type ClusterUsage, printClusterUsage, watchCluster } from './usage.js'

const RATES = (process.env.DHCP_RATES ?? '250,500,750,1000,1500,2000,3000,4000,6000')
  .split(',')
  .map(Number)
const SECONDS = Number(process.env.DHCP_SECONDS ?? 3)
const TURNS = Number(process.env.DHCP_TURNS ?? 41)
const HAS_RULES = process.env.DHCP_RULES === '1'
const OLDER_PROGRAM = process.env.IPAM_OLDER_PROGRAM ?? (HAS_RULES ? ipamProgram() : undefined)
const PROFILES = process.env.DHCP_PROFILE === '1'
const SCOPE = { cidr: '10.64.0.0/12', first: '10.64.1.0', last: '10.79.255.254' }
const DROPPED_MAX = 0.01
/** After a server has fallen behind, so that its backlog does not count against the next run. */
const REST_MS = 3000
const WARM_UP = {
  rate: 2 * (RATES[0] as number),
  seconds: Number(process.env.DHCP_WARM_UP_SECONDS ?? 8),
}

type Server = {
  readonly lab: Lab
  readonly name: string
  readonly address: string
  readonly pids: readonly number[]
}
type Figures = { readonly leases: number; readonly dropped: number; readonly micros: number }

const { skip } = needsLab('perfdhcp', ...(OLDER_PROGRAM ? [] : ['kea-dhcp4']))
if (skip) throw new Error(`the benchmark cannot run: ${skip}`)
const directory = mkdtempSync(join(tmpdir(), 'ipam-dhcp-'))
const labs: Lab[] = []
let runCount = 0
print(`Node ${process.version}`)
try {
  const lab = await openLab()
  const inspectorPort = (await freePorts(4)).at(-1) as number
  const nodes = await lab.startNodes()
  for (const { daemon } of PROFILES ? nodes : []) {
    await daemon.end('SIGTERM')
    daemon.start([`--inspect=127.0.0.1:${inspectorPort}`])
    await daemon.ready()
  }
  const ipam = await serveScope(lab, nodes, HAS_RULES)
  if (OLDER_PROGRAM) {
    const olderLab = await openLab()
    const olderNodes = await olderLab.startNodes(SERVING, nodes.length, OLDER_PROGRAM)
    await compareBuilds([ipam, await serveScope(olderLab, olderNodes)])
  } else await compare([ipam, { name: 'Kea', lab, ...(await startKeaPair(lab, SCOPE)) }])
  if (PROFILES) {
    await ipam.host.forward(inspectorPort)
    const profiler = await Profiler.start(inspectorPort)
    const { leases } = await measure(ipam, WARM_UP.rate, WARM_UP.seconds)
    report([await profiler.stop()], leases)
  }
} finally {
  for (const lab of labs) await lab.close()
  rmSync(directory, { recursive: true, force: true })
}

async function openLab(): Promise<Lab> {
  const lab = await Lab.open(join(directory, `lab-${labs.length}`))
  labs.push(lab)
  // perfdhcp listens only on the device that has its address.
  await lab.router.ip('addr del 10.64.0.1/16 dev e2', 'addr add 10.64.0.1/16 dev e0')
  return lab
}

/** @returns the leader */
async function serveScope(
  lab: Lab,
  nodes: readonly LabNode[],
  hasRules = false,
): Promise<Server & LabNode> {
  const { url } = await leaderAmong(nodes.map(node => node.daemon))
  await createScope(url, hasRules)
  const leader = nodes.find(node => node.url === url) as LabNode
  return { ...leader, name: 'ipam', lab, pids: nodes.map(node => node.daemon.pid) }
}

async function createScope(url: string, hasRules: boolean): Promise<void> {
  const { id } = await createNetwork(url, SCOPE.cidr)
  const range = await create(url, 'ranges', {
    network_id: id,
    first: SCOPE.first,
    last: SCOPE.last,
  })
  // Kea does not probe.
  const body = {
    ranges: [range.id],
    ping_check: false,
    ...(hasRules && { rules: rulesFor(range.id) }),
  }
  const answer = await call(url, `/api/v1/networks/${id}/dhcp`, { method: 'PUT', body })
  if (answer.status >= 300) throw new Error(`the scope was refused: ${JSON.stringify(answer.body)}`)
}

/** Every key is asked for. Only the last two rules match, so each packet passes all. */
function rulesFor(range: string): object[] {
  const keys = ['vendor_class', 'user_class', 'hostname', 'circuit_id', 'remote_id', 'client_id']
  const others = Array.from({ length: 30 }, (_, n) => ({
    name: `other-${n}`,
    match:
      n < 24
        ? { [keys[n % keys.length] as string]: [`a${n}*`, `b${n}`] }
        : { mac: [`04:${n}:*`], arch: [n] },
    deny: true,
  }))
  return [
    ...others,
    { name: 'strangers', match: { known: false }, settings: { lease_time: 43_200 } },
    { name: 'ours', match: { mac: ['02:*'] }, ranges: [range] },
  ]
}

/** Says so if a build drops too much: its costs then include work that gave no lease. */
async function compareBuilds(servers: readonly (Server & LabNode)[]): Promise<void> {
  const rate = RATES[0] as number
  for (let turn = 0; turn < WARM_UP.seconds / SECONDS; turn++)
    for (const server of inOrderOf(turn, servers)) await measure(server, WARM_UP.rate, SECONDS)
  const builds = servers.map((): (ClusterUsage & { dropped: number })[] => [])
  for (let turn = 0; turn < TURNS; turn++) {
    const sides = servers.map(server => ({
      server,
      usage: watchCluster(server.pids, server.daemon.pid),
      leases: 0,
      dropped: 0,
    }))
    for (const side of inOrderOf(turn, sides))
      Object.assign(side, await measure(side.server, rate, SECONDS))
    for (const [n, { usage, leases, dropped }] of sides.entries())
      builds[n]?.push({ ...usage(leases), dropped })
  }
  const shares = builds.map(turns => sum(turns.map(turn => turn.dropped)) / TURNS)
  const [ours, older] = shares.map(share => (100 * share).toFixed(1))
  print(`leases on three nodes, ${rate}/s: ${ours} % dropped | older ${older} %`)
  if (Math.max(...shares) >= DROPPED_MAX) print('  too many for a comparison: lower DHCP_RATES')
  printClusterUsage(builds)
}

/** A server is out once it has dropped too much at two rates in a row. */
async function compare(servers: readonly Server[]): Promise<void> {
  for (const server of servers) await measure(server, WARM_UP.rate, WARM_UP.seconds)
  const trials = servers.map(server => ({ server, best: 0, missCount: 0 }))
  print('asked/s  server  leases/s  dropped  µs a lease, of all its processes')
  for (const rate of RATES)
    for (const trial of trials.filter(({ missCount }) => missCount < 2)) {
      const { leases, dropped, micros } = await measure(trial.server, rate, SECONDS)
      const perSecond = Math.round(leases / SECONDS)
      trial.missCount = dropped < DROPPED_MAX ? 0 : trial.missCount + 1
      if (trial.missCount === 0) trial.best = Math.max(trial.best, perSecond)
      const cells = [
        rate,
        trial.server.name,
        perSecond,
        `${(100 * dropped).toFixed(1)} %`,
        Math.round(micros),
      ]
      print(cells.map(cell => String(cell).padStart(7)).join('  '))
    }
  const [ours = 0, theirs = 0] = trials.map(trial => trial.best)
  print(
    `With under 1 % dropped: ipam ${ours}/s, Kea ${theirs}/s; ${(ours / theirs).toFixed(2)} times. Load ${loadavg()[0]?.toFixed(1)}`,
  )
}

/** Every run has new clients. An answer that takes over a second counts as dropped. */
async function measure(
  { lab, address, pids }: Server,
  rate: number,
  seconds: number,
): Promise<Figures> {
  const used = () => pids.reduce((sum, pid) => sum + processorSecondsOf(pid), 0)
  const before = used()
  const mac = `02:${(++runCount).toString(16).padStart(2, '0')}:00:00:00:00`
  const perfdhcp = lab.router.start(
    `perfdhcp -4 -g single -l 10.64.0.1 -r ${rate} -p ${seconds} -R 1000000 -b mac=${mac} -W 1000000 -u ${address}`,
  )
  // Its status is 3 if anything was dropped.
  await perfdhcp.exited
  const counts = (label: string) =>
    Array.from(perfdhcp.output().matchAll(new RegExp(`^${label}: (\\d+)`, 'gm')), found =>
      Number(found[1]),
    )
  const [[discovers], [, leases]] = [counts('sent packets'), counts('received packets')]
  if (!discovers || leases === undefined || counts('non unique addresses')[1] !== 0)
    throw new Error(`perfdhcp failed, or got an address twice: ${perfdhcp.output()}`)
  const dropped = 1 - leases / discovers
  if (dropped >= DROPPED_MAX) await sleep(REST_MS)
  return { leases, dropped, micros: ((used() - before) * 1e6) / leases }
}
