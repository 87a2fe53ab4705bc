// The peak memory of a node that holds a company, through each kind of work in turn, ending with a checked backup.
// The peaks are sums over the node, its child processes and `ipam backup`. RSS counts the pages that these processes
// share, mostly the Node.js executable, once for each process, so it overstates what a machine needs.
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freePorts } from '../../support/processes.js'
import type { Build } from '../builds.js'
import { megabytesOf, watchPeakMemory } from '../memory.js'
import { processorTime } from '../processor-time.js'
import { print } from '../statistics.js'
import { copyCompany, killNodes, startNode } from './company-copies.js'
import type { CompanyNode } from './company-node.js'
import { LISTS, type Operation, PAGES } from './operations.js'

const TARGET_SITES = 50
const TARGET_MB = 512
const CLIENTS = 16
const ALLOCATIONS = 8000
const IMPORT_ROWS = 5000
/** Each of these would take release 1.4.0 several seconds. */
const SLOW_IN_OLDER_BUILD = /zones\/(corp|10)|ip-addresses\/\?(q|status|tag|cf_asset)=/

export async function measureCompanyMemory(build: Build, sites = TARGET_SITES): Promise<void> {
  const data = await copyCompany(sites)
  rmSync(join(data, 'finder.db'))
  // A cluster of one node, because a standalone node does not hash its state.
  const node = await startNode(data, build, {
    IPAM_PEER_LISTEN: `127.0.0.1:${(await freePorts(1))[0]}`,
    IPAM_SECRET_FILE: join(data, 'secret'),
  })
  const { pid } = node.daemon
  let highestMb = 0
  let cpuBefore = 0
  const report = (name: string, peakMb: number) => {
    const cpu = processorTime(pid)
    const seconds = ((cpu - cpuBefore) / 1e6).toFixed(1)
    printRow(name, `${peakMb} MB`, `${megabytesOf(pid, 'VmRSS')} MB`, `${seconds} s`)
    highestMb = Math.max(highestMb, peakMb)
    cpuBefore = cpu
  }
  printRow(`${sites} sites`, 'peak RSS', 'node after', 'node CPU')
  report('start and index build', megabytesOf(pid, 'VmHWM'))
  const steps = {
    'pages and searches': () => sendAll(node, PAGES),
    'whole lists': () => sendAll(node, LISTS),
    [`${ALLOCATIONS} allocations`]: () => allocate(node),
    [`preview of ${IMPORT_ROWS} rows`]: () => previewImport(node),
    'state hash': () => node.send('admin', '/api/v1/cluster/state-hash'),
  }
  for (const [name, step] of Object.entries(steps)) {
    const stopWatching = watchPeakMemory(pid)
    await step()
    report(name, stopWatching())
  }
  report('backup with its check', await peakOfBackup(node, build, `${data}.backup`))
  await killNodes()
  if (sites === TARGET_SITES)
    print(
      `${highestMb} MB: the target of ${TARGET_MB} MB is ${highestMb <= TARGET_MB ? 'met' : 'missed'}`,
    )
}

function printRow(name: string, ...cells: readonly string[]): void {
  print(name.padEnd(24) + cells.map(cell => cell.padStart(12)).join(''))
}

async function sendAll(node: CompanyNode, operations: readonly Operation[]): Promise<void> {
  for (const { user, path, body, isNew } of operations) {
    const isCommonRead = body === undefined && !isNew && !SLOW_IN_OLDER_BUILD.test(path)
    if (isCommonRead) await node.send(user, path)
  }
}

async function allocate(node: CompanyNode): Promise<void> {
  const network = await node.api('POST', '/api/v1/networks', { cidr: '100.64.0.0/16' })
  const { id } = network as { id: string }
  let sent = 0
  const client = async () => {
    while (sent < ALLOCATIONS)
      await node.api('POST', '/api/v1/allocations', { network_id: id, hostname: `new-${sent++}` })
  }
  await Promise.all(Array.from({ length: CLIENTS }, client))
  await node.indexed()
}

function previewImport(node: CompanyNode): Promise<void> {
  const rowOf = (n: number) => `100.65.${Math.floor(n / 250)}.${(n % 250) + 1},imported-${n}`
  const rows = Array.from({ length: IMPORT_ROWS }, (_, n) => rowOf(n))
  return node.send('admin', '/api/v1/imports', ['IP,Hostname', ...rows].join('\n'))
}

async function peakOfBackup(node: CompanyNode, build: Build, file: string): Promise<number> {
  const env = { IPAM_SERVER: node.daemon.url, IPAM_API_TOKEN: await node.tokenOf('admin') }
  const backup = promisify(execFile)(build.node, [build.program, 'backup', file], { env })
  const stopWatching = watchPeakMemory(node.daemon.pid, backup.child.pid)
  await backup
  return stopWatching()
}
