// npm run bench -- start: measures how long one node takes until /readyz succeeds, its processor time until then, and
// its memory then and a few seconds later. It does so with an empty node, then with many addresses.
// Environment (defaults): START_TURNS (5), START_ADDRESSES (a million; 0 leaves that part out), START_LATER_MS (3000).
// IPAM_OLDER_PROGRAM=/path/to/dist/bin/ipam.js adds an older build. The two take turns; results are means.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { call } from '../system/http.js'
import { fill } from './fill.js'
import { megabytesOf } from './memory.js'
import { threadsTime } from './processor-time.js'
import { inOrderOf, print, printComparison } from './statistics.js'

const ADDRESSES = Number(process.env.START_ADDRESSES ?? 1_000_000)
const TURNS = Number(process.env.START_TURNS ?? 5)
/** Fixed and short, which keeps the measurement precise. */
const POLL_MS = 10
const LATER_MS = Number(process.env.START_LATER_MS ?? 3_000)

/** What is measured, with its unit. */
const FIGURES = [
  ['ready in', 'ms'],
  ['processor', 'ms'],
  ['memory', 'MB'],
  ['memory later', 'MB'],
] as const
type Start = { readonly [Name in (typeof FIGURES)[number][0]]: number }

const directory = mkdtempSync(join(tmpdir(), 'ipam-start-'))
const olderProgram = process.env.IPAM_OLDER_PROGRAM
const programs = olderProgram ? [ipamProgram(), olderProgram] : [ipamProgram()]
const ports = await freePorts(programs.length)
const daemons = programs.map(
  (program, n) =>
    new Daemon({
      program,
      url: `http://127.0.0.1:${ports[n]}`,
      logFile: join(directory, `log-${n}`),
      args: ['--port', String(ports[n]), '--data-dir', join(directory, `data-${n}`)],
    }),
)
try {
  // A build's first start is not counted: it makes the data directory and the cache of compiled code.
  for (const daemon of daemons) await measureStart(daemon)
  await compareStarts('empty')
  if (ADDRESSES > 0) {
    for (const daemon of daemons) await addAddresses(daemon)
    await compareStarts(`${ADDRESSES} addresses`)
  }
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  rmSync(directory, { recursive: true })
}

async function addAddresses(daemon: Daemon): Promise<void> {
  daemon.start()
  await daemon.ready()
  await call(daemon.url, '/api/v1/networks', { method: 'POST', body: { cidr: '10.0.0.0/8' } })
  await fill(daemon.url, ADDRESSES, n => ({ network_id: 'net-1', hostname: `host-${n}` }))
  await daemon.end('SIGTERM')
}

async function compareStarts(label: string): Promise<void> {
  const starts = daemons.map((): Start[] => [])
  for (let turn = 0; turn < TURNS; turn++)
    for (const [n, daemon] of inOrderOf(turn, [...daemons.entries()]))
      starts[n]?.push(await measureStart(daemon))
  print(`${label}:`)
  for (const [name, unit] of FIGURES)
    printComparison(`${name}, ${unit}`, starts, start => start[name])
}

async function measureStart(daemon: Daemon): Promise<Start> {
  const begunMs = performance.now()
  daemon.start()
  await daemon.ready(() => sleep(POLL_MS))
  const whenReady = {
    'ready in': performance.now() - begunMs,
    processor: threadsTime(daemon.pid) / 1000,
    memory: megabytesOf(daemon.pid, 'VmRSS'),
  }
  await sleep(LATER_MS)
  const start = { ...whenReady, 'memory later': megabytesOf(daemon.pid, 'VmRSS') }
  await daemon.end('SIGTERM')
  return start
}
