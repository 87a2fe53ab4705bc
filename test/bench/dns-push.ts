// npm run bench -- dns-push: the first push of a zone to BIND, and the cost of one change under --watch.
// Needs root, for a network namespace. Environment: PUSH_NAMES (1000,10000), PUSH_CHANGES (40).
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { decode, encode } from 'dns-packet'
import type { Running } from '../dhcp/host.js'
import { create } from '../dns/nodes.js'
import { startBindServer } from '../dns-push/servers/bind.js'
import { answersOf, ZONE } from '../dns-push/servers/company-server.js'
import { type Daemon, ipamProgram, makeCluster } from '../support/processes.js'
import { allocate, createNetwork } from '../system/http.js'
import { until } from '../system/until.js'
import { fill } from './fill.js'
import { processorTime } from './processor-time.js'
import { median, milliseconds, print } from './statistics.js'

const SIZES = (process.env.PUSH_NAMES ?? '1000,10000').split(',').map(Number)
const CHANGES = Number(process.env.PUSH_CHANGES ?? 40)
const WARM_UP_CHANGES = 5
const CIDR = '10.0.0.0/8'

async function measure(size: number): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-push-'))
  const { host, options } = await startBindServer(directory)
  const forward = (port: number): Promise<void> => host.forward(port)
  const sites = [{ address: '127.0.0.1', wrapper: host.wrapper, forward }]
  const [node] = (await makeCluster({ directory, nodes: 1, sites })) as [Daemon]
  const socket = await host.udpSocket('127.0.0.1', 0)
  const push = (...flags: string[]): Running =>
    host.start([
      ...[process.execPath, ipamProgram(), '--server', node.url, 'zone', 'push', ZONE, ...options],
      ...['--state', join(directory, 'state'), ...flags],
    ])
  const resolves = async (name: string): Promise<boolean> => {
    socket.send(encode({ type: 'query', questions: [{ type: 'A', name }] }), 53, '127.0.0.1')
    const [bytes] = await once(socket, 'message')
    return decode(bytes).answers?.length === 1
  }
  try {
    node.start()
    await node.ready()
    const { id } = await createNetwork(node.url, CIDR)
    await create(node.url, 'zones', { name: ZONE, networks: [CIDR] })
    await fill(node.url, size, n => ({ network_id: id, hostname: `host-${n}` }))

    for (const run of ['first push', 'second run']) {
      const startedMs = performance.now()
      const running = push()
      if ((await running.exited) !== 0) throw new Error(running.output().slice(-1000))
      print(`  ${run}: ${((performance.now() - startedMs) / 1000).toFixed(1)} s`)
    }
    const questions = Array.from({ length: size }, (_, n) => `host-${n}.${ZONE} A`)
    const { length } = await answersOf(host, questions)
    if (length !== size) throw new Error(`BIND has ${length} of ${size} names.`)

    const watch = push('--watch')
    await until('the command watches', () => watch.output().includes('watching for changes'))
    /** @returns the time from the allocation's response until BIND has the name */
    const change = async (hostname: string): Promise<number> => {
      await allocate(node.url, { network_id: id, hostname })
      const startedMs = performance.now()
      while (!(await resolves(`${hostname}.${ZONE}`))) {
        if (watch.child.exitCode !== null) throw new Error(watch.output().slice(-1000))
        await sleep(2)
      }
      return performance.now() - startedMs
    }
    for (let n = 0; n < WARM_UP_CHANGES; n++) await change(`warm-${n}`)
    const pids = [watch.child.pid as number, node.pid]
    const before = pids.map(processorTime)
    const delays: number[] = []
    for (let n = 0; n < CHANGES; n++) delays.push(await change(`new-${n}`))
    const [commandMs = 0, nodeMs = 0] = pids.map(
      (pid, position) => (processorTime(pid) - (before[position] as number)) / 1000 / CHANGES,
    )
    print(
      `  one change: median delay ${milliseconds(median(delays))}, longest ${milliseconds(Math.max(...delays))}`,
    )
    print(`  CPU time of the command and nsupdate: ${milliseconds(commandMs)}`)
    print(`  CPU time of the node, with the allocation: ${milliseconds(nodeMs)}`)
  } finally {
    socket.close()
    await Promise.all([node.end('SIGKILL'), host.close()])
    rmSync(directory, { recursive: true, force: true })
  }
}

for (const size of SIZES) await measure(size)
