// npm run bench -- export: exports many addresses from one of three nodes in each format, while other clients allocate
// on that node.
// Environment (defaults): EXPORT_ADDRESSES (1000000), EXPORT_CLIENTS (8), EXPORT_QUIET_SECONDS (10).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeCluster } from '../support/processes.js'
import { createNetwork } from '../system/http.js'
import { fill } from './fill.js'
import { formatPeakMemory, resetPeakMemory } from './memory.js'
import { print } from './statistics.js'
import { formatStatistics, reportFailures, SteadyLoad } from './steady-load.js'

const ADDRESSES = Number(process.env.EXPORT_ADDRESSES ?? 1_000_000)
const CLIENTS = Number(process.env.EXPORT_CLIENTS ?? 8)
/** How long the clients are measured before the first export. */
const BASELINE_MS = Number(process.env.EXPORT_QUIET_SECONDS ?? 10) * 1000
const FORMATS = ['csv', 'json', 'hosts']

const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
const daemons = await makeCluster({ directory, nodes: 3 })
try {
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  await run(daemons[0]?.url ?? '')
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  if (process.exitCode) print(`logs and data are kept in ${directory}`)
  else rmSync(directory, { recursive: true })
}

async function run(url: string): Promise<void> {
  const { id } = await createNetwork(url, '10.0.0.0/8')
  await fill(url, ADDRESSES, n => ({
    ...{ network_id: id, hostname: `host-${n}`, description: `Building ${n % 97}, "room" ${n}` },
    tags: n % 2 === 0 ? ['production'] : [],
  }))
  const { id: loadNetworkId } = await createNetwork(url, '11.0.0.0/8')
  const body = { network_id: loadNetworkId, hostname: 'beside' }
  const load = new SteadyLoad({ url: new URL(url), clients: CLIENTS, body })
  try {
    resetPeakMemory(daemons)
    const begunMs = performance.now()
    await sleep(BASELINE_MS)
    print(`before          ${formatStatistics(load.figures(begunMs, performance.now()))}`)
    print(`  memory, most  ${formatPeakMemory(daemons)}`)
    for (const format of FORMATS) await exportUnderLoad(load, url, format)
  } finally {
    await load.stop()
  }
  reportFailures(load)
}

async function exportUnderLoad(load: SteadyLoad, url: string, format: string): Promise<void> {
  resetPeakMemory(daemons)
  const begunMs = performance.now()
  const { body } = await fetch(`${url}/api/v1/export?format=${format}&entries=address`)
  let [bytes, lines] = [0, 0]
  for await (const chunk of body ?? []) {
    bytes += chunk.length
    // Byte 10 is a newline.
    for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, at + 1)) lines++
  }
  const endMs = performance.now()
  const seconds = ((endMs - begunMs) / 1000).toFixed(1)
  print(`${format.padEnd(15)} ${seconds} s, ${lines} lines, ${Math.round(bytes / 1e6)} MB`)
  print(`  meanwhile     ${formatStatistics(load.figures(begunMs, endMs))}`)
  print(`  memory, most  ${formatPeakMemory(daemons)}`)
}
