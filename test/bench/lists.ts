// npm run bench -- lists: a firewall's list and Ansible's inventory of many hosts on one node, and how long a small
// request waits meanwhile.
// Environment (defaults): LISTS_HOSTS (10000,100000).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { makeCluster } from '../support/processes.js'
import { call, createNetwork } from '../system/http.js'
import { fill } from './fill.js'
import { print } from './statistics.js'

const SIZES = (process.env.LISTS_HOSTS ?? '10000,100000').split(',').map(Number)
const PASSWORD = 'correct horse battery'
/** In a thread of its own, so that parsing a page here does not count as the node's stall. */
const PROBE = `
const { parentPort, workerData } = require('node:worker_threads')
let longestMs = 0
parentPort.on('message', () => {
  parentPort.postMessage(longestMs)
  longestMs = 0
})
;(async () => {
  for (;;) {
    const begunMs = performance.now()
    await (await fetch(workerData + '/healthz')).text()
    longestMs = Math.max(longestMs, performance.now() - begunMs)
    await new Promise(resolve => setTimeout(resolve, 2))
  }
})()`

for (const size of SIZES) {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-lists-'))
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD }
  const [daemon] = await makeCluster({ directory, nodes: 1, environment })
  if (daemon === undefined) break
  try {
    daemon.start()
    await daemon.ready()
    await run(daemon.url, size)
  } finally {
    await daemon.end('SIGTERM')
    rmSync(directory, { recursive: true })
  }
}

async function run(url: string, size: number): Promise<void> {
  const { id } = await createNetwork(url, '10.0.0.0/8')
  // Every second address, so that none are joined.
  await fill(url, size, n => ({ network_id: id, hostname: `host-${n}`, tags: [`half-${n % 2}`] }))
  const login = { method: 'POST', body: { username: 'admin', password: PASSWORD } } as const
  const session = (await call(url, '/api/auth/login', login)).body as { access_token: string }
  const headers = { authorization: `Bearer ${session.access_token}` }
  const probe = new Worker(PROBE, { eval: true, workerData: url })
  const longestWait = () =>
    new Promise<number>(resolve => probe.once('message', resolve).postMessage(null))
  const measure = async (what: string, count: () => Promise<number>) => {
    await sleep(2000)
    await longestWait()
    const begunMs = performance.now()
    const rows = await count()
    const ms = Math.round(performance.now() - begunMs)
    print(`  ${what}: ${rows} in ${ms} ms; longest wait ${Math.round(await longestWait())} ms`)
  }
  await measure('lines of a list of half of them', async () => {
    const response = await fetch(`${url}/api/v1/export?format=list&tags=half-0`)
    return (await response.text()).split('\n').length - 1
  })
  await measure('hosts of the inventory', async () => {
    let hosts = 0
    let next: string | null = `${url}/api/virtualization/virtual-machines/?limit=0`
    while (next !== null) {
      const page = (await (await fetch(next, { headers })).json()) as Page
      hosts += page.results.length
      next = page.next
    }
    return hosts
  })
  await probe.terminate()
}

type Page = { readonly results: readonly object[]; readonly next: string | null }
