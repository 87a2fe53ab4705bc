// Compares the median run time of `ipam` commands with that of `node -e 0`.
// npm run bench -- cli [runs]
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { median } from './statistics.js'

// Loading extra CA certificates would add the same time to every call and flatter the ratios.
delete process.env.NODE_EXTRA_CA_CERTS

const runs = Number(process.argv[2] ?? 10)
const directory = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
const [port] = await freePorts(1)
const url = `http://127.0.0.1:${port}`
const node = new Daemon({
  args: ['--listen', `127.0.0.1:${port}`, '--data-dir', join(directory, 'data')],
  url,
  logFile: join(directory, 'log'),
})
node.start()
await node.ready()

const program = (...args: string[]) => [ipamProgram(), ...args, '--server', url]
const calls = {
  'node -e 0': ['-e', '0'],
  'ipam version': program('version'),
  'ipam network list': program('network', 'list'),
  'ipam allocate': program('allocate', '-n', '10.0.0.0/16'),
}
spawnSync(process.execPath, program('network', 'add', '10.0.0.0/16'))

/** The commands take turns, so that background load affects all alike. */
const times = new Map<string, number[]>(Object.keys(calls).map(name => [name, []]))
for (let run = 0; run < runs; run++) {
  for (const [name, args] of Object.entries(calls)) {
    const start = performance.now()
    const { status } = spawnSync(process.execPath, args)
    if (status !== 0) throw new Error(`${name} ended with ${status}`)
    times.get(name)?.push(performance.now() - start)
  }
}
const [baselineMs = 1] = [...times.values()].map(median)
for (const [name, values] of times) {
  const ms = median(values)
  console.log(`${name.padEnd(18)} ${ms.toFixed(0).padStart(5)} ms  ${(ms / baselineMs).toFixed(2)}`)
}
await node.end('SIGTERM')
rmSync(directory, { recursive: true })
