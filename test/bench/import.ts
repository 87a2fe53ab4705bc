// npm run bench -- import: imports a CSV file into three nodes while other clients allocate.
// Environment (defaults): IMPORT_ROWS (100000), IMPORT_CLIENTS (8), IMPORT_QUIET_SECONDS (10).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeCluster } from '../support/processes.js'
import { call, createNetwork } from '../system/http.js'
import { addressOf, dotted } from './bulk-rows.js'
import { formatPeakMemory } from './memory.js'
import { print } from './statistics.js'
import { formatStatistics, reportFailures, SteadyLoad } from './steady-load.js'

const ROWS = Number(process.env.IMPORT_ROWS ?? 100_000)
const CLIENTS = Number(process.env.IMPORT_CLIENTS ?? 8)
/** How long the clients run before the import starts, as a baseline. */
const QUIET_MS = Number(process.env.IMPORT_QUIET_SECONDS ?? 10) * 1000
const POLL_MS = 50

const directory = mkdtempSync(join(tmpdir(), 'ipam-import-'))
const daemons = await makeCluster({ directory, nodes: 3 })
try {
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  await run(daemons.map(({ url }) => url))
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  if (process.exitCode) print(`logs and data are kept in ${directory}`)
  else rmSync(directory, { recursive: true })
}

async function run([url = '', loadUrl = url]: readonly string[]): Promise<void> {
  print(`${ROWS} addresses in one CSV, ${CLIENTS} clients beside`)
  print(`memory fresh  ${formatPeakMemory(daemons)}`)
  const { id: network } = await createNetwork(loadUrl, '11.0.0.0/8')
  const body = { network_id: network, hostname: 'beside' }
  const load = new SteadyLoad({ url: new URL(loadUrl), clients: CLIENTS, body })
  try {
    await importUnderLoad(load, url)
  } finally {
    await load.stop()
  }
  print(`memory, most  ${formatPeakMemory(daemons)}`)
  reportFailures(load)
}

async function importUnderLoad(load: SteadyLoad, url: string): Promise<void> {
  const begunMs = performance.now()
  await sleep(QUIET_MS)
  const sentMs = performance.now()
  print(`before        ${formatStatistics(load.figures(begunMs, sentMs))}`)
  const lines = Array.from({ length: ROWS }, (_, n) => `${dotted(addressOf(n))},host-${n}`)
  const file = ['IP,Hostname', ...lines].join('\n')
  const answer = await fetch(`${url}/api/v1/imports`, { method: 'POST', body: file })
  const { id, summary } = (await answer.json()) as { id: string; summary: object }
  const plannedMs = performance.now()
  print(`preview       ${seconds(plannedMs - sentMs)}: ${JSON.stringify(summary)}`)
  print(`  meanwhile   ${formatStatistics(load.figures(sentMs, plannedMs))}`)
  await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' })
  const state = await waitForImport(url, id)
  const tookMs = performance.now() - plannedMs
  print(`${state}       ${seconds(tookMs)}, ${Math.round(ROWS / (tookMs / 1000))} rows/s`)
  print(`  meanwhile   ${formatStatistics(load.figures(plannedMs, performance.now()))}`)
}

async function waitForImport(url: string, id: string): Promise<string> {
  for (;;) {
    const { state } = (await call(url, `/api/v1/imports/${id}`)).body as { state: string }
    if (state !== 'applying') return state
    await sleep(POLL_MS)
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}
