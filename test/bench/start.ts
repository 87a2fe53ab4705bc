// npm run bench -- start: measures how long one node takes until /readyz succeeds, and its memory use at that point.
// It does so with an empty node, then with START_ADDRESSES addresses (default: a million).

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Daemon, freePorts } from '../support/processes.js'
import { call } from '../system/http.js'
import { fill } from './fill.js'
import { formatCurrentMemory } from './memory.js'
import { median, milliseconds, print } from './statistics.js'

const ADDRESSES = Number(process.env.START_ADDRESSES ?? 1_000_000)
const STARTS = 5

const directory = mkdtempSync(join(tmpdir(), 'ipam-start-'))
const [port] = await freePorts(1)
const daemon = new Daemon({
  url: `http://127.0.0.1:${port}`,
  logFile: join(directory, 'log'),
  args: ['--port', String(port), '--data-dir', join(directory, 'data')],
})
try {
  await measureStarts('empty')
  await call(daemon.url, '/api/v1/networks', { method: 'POST', body: { cidr: '10.0.0.0/8' } })
  await fill(daemon.url, ADDRESSES, n => ({ network_id: 'net-1', hostname: `host-${n}` }))
  await measureStarts(`${ADDRESSES} addresses`)
} finally {
  await daemon.end('SIGKILL')
  rmSync(directory, { recursive: true })
}

async function measureStarts(label: string): Promise<void> {
  const times: number[] = []
  for (let start = 0; start < STARTS; start++) {
    await daemon.end('SIGTERM')
    const begunMs = performance.now()
    daemon.start()
    await daemon.ready(() => sleep(25)) // A fixed pause keeps the measurement precise.
    times.push(performance.now() - begunMs)
  }
  print(`${label}: ready in ${milliseconds(median(times))}, ${formatCurrentMemory([daemon])}`)
}
