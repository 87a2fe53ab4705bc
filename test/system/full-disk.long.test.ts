// Tests a node whose disk fills up: it acknowledges nothing that it could not write, reports the cause, exits, and
// loses nothing.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { atFullDepth } from '../support/depth.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, temporaryDirectory } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { fillDisk, mountDisk } from './small-disk.js'
import { until } from './until.js'

const DISK_BYTES = 32 * 1024 * 1024
/** Free space left for the node to fill. */
const LEFT_BYTES = 256 * 1024
const ALLOCATIONS_BEFORE = 50
/** Far more allocations than fit into that space. */
const ALLOCATIONS_MAX = 20_000
const IMPORT_ROWS = 3_000
/** Large enough for the upload to be accepted. */
const IMPORT_DISK_BYTES = 256 * 1024 * 1024

t.test('a node with a full disk exits with a clear message and loses no write', async t => {
  const started = await startOnDisk(t, DISK_BYTES)
  if (started === null) return
  const { daemon, url, disk } = started
  const network = await createNetwork(url, '10.0.0.0/8')
  const acknowledged = new Map<string, string>()
  for (let count = 0; count < ALLOCATIONS_BEFORE; count++) {
    const { id, ip } = await allocate(url, { network_id: network.id })
    acknowledged.set(id, ip)
  }

  const fillerFile = join(disk, 'ballast')
  fillDisk(disk, fillerFile, LEFT_BYTES)
  const neverFilledUp = await allocateUntilRefused(url, network.id, acknowledged)
  t.notOk(neverFilledUp, `the disk was full after ${acknowledged.size} allocations`)
  t.equal(await daemon.exited(), 1, 'the daemon ends with exit code 1')
  const stopMessage = await until('the daemon logs why it stopped', () =>
    /this node has stopped: (.*)\n/.exec(logOf(daemon)),
  )
  t.match(
    stopMessage[1],
    /no space left|disk is full|ENOSPC/i,
    'the log says that the disk is full',
  )

  // Exiting may have freed some space; fill that too.
  fillDisk(disk, fillerFile, 0)
  daemon.start()
  t.equal(await daemon.exited(), 1, 'restarted on a disk that is still full, it exits again')
  t.notMatch(logOf(daemon), /\n\s+at /, 'without a stack trace')
  t.match(logOf(daemon), /^The disk of .+ is full: free up some space\.$/m)

  rmSync(fillerFile)
  daemon.start()
  await daemon.ready()
  const live = (await call(url, '/api/v1/allocations')).body as { id: string; ip: string }[]
  const found = new Map(live.map(({ id, ip }) => [id, ip]))
  const missing = [...acknowledged].filter(([id, ip]) => found.get(id) !== ip)
  t.same(missing, [], 'once there is space, every acknowledged allocation is present')
  t.equal(new Set(found.values()).size, found.size, 'no address twice')
  const next = await allocate(url, { network_id: network.id })
  t.notOk(found.has(next.id), 'new allocations work')
  t.equal(await daemon.end('SIGTERM'), 0)
})

atFullDepth(t)?.test('an import interrupted by a full disk resumes where it stopped', async t => {
  const started = await startOnDisk(t, IMPORT_DISK_BYTES)
  if (started === null) return
  const { daemon, url, disk } = started
  const names = Array.from({ length: IMPORT_ROWS }, (_, at) => `host-${at}`)
  const lines = names.map((name, at) => `10.0.${at >> 8}.${at & 255},${name},${'x'.repeat(500)}`)
  // The first line names the network ("Netz" is German). Row 0 is left out, as 10.0.0.0 is the network address.
  const file = ['Netz 10.0.0.0/15', 'IP,Hostname,Description', ...lines.slice(1)].join('\n')
  const { id } = (await (
    await fetch(`${url}/api/v1/imports`, { method: 'POST', body: file })
  ).json()) as { id: string }

  const fillerFile = join(disk, 'ballast')
  fillDisk(disk, fillerFile, LEFT_BYTES)
  await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' }).catch(() => null)
  t.equal(await daemon.exited(), 1, 'the daemon ends')
  rmSync(fillerFile)
  daemon.start()
  await daemon.ready()
  await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' })
  const result = await until('the import is over', async () => {
    const { body } = await call(url, `/api/v1/imports/${id}`)
    return (body as { state: string }).state === 'applying' ? null : body
  })
  t.match(result, { state: 'applied', summary: { refused: 0 } })
  const { body } = await call(url, '/api/v1/allocations')
  const found = (body as { hostname: string }[]).map(({ hostname }) => hostname)
  t.same(found.sort(), names.slice(1).sort(), 'each row was imported exactly once')
})

type NodeOnDisk = { readonly daemon: Daemon; readonly url: string; readonly disk: string }

/** Starts a node with its data on a small file system of its own; null if that cannot be mounted. */
async function startOnDisk(t: Test, bytes: number): Promise<NodeOnDisk | null> {
  const directory = temporaryDirectory(t)
  const disk = join(directory, 'disk')
  const mountError = mountDisk(t, disk, bytes)
  if (mountError !== null) {
    t.pass(`skipped: a small file system could not be mounted (${mountError})`, { skip: true })
    return null
  }
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(disk, 'data'), '--listen', `127.0.0.1:${port}`],
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  return { daemon, url, disk }
}

/** @returns true if all ALLOCATIONS_MAX allocations succeeded, which means that the disk never filled up */
async function allocateUntilRefused(
  url: string,
  networkId: string,
  acknowledged: Map<string, string>,
): Promise<boolean> {
  for (let count = 0; count < ALLOCATIONS_MAX; count++) {
    try {
      const { id, ip } = await allocate(url, { network_id: networkId })
      acknowledged.set(id, ip)
    } catch {
      return false
    }
  }
  return true
}
