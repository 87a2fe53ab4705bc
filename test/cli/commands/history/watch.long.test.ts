// Tests that `ipam watch` describes each change, and resumes after a lost connection.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { createProgram, runProgram } from '../../../../src/cli/index.js'
import { parseChangeLine } from '../../../../src/store/tables/change-encoding.js'
import { startHarness } from '../../../http/harness.js'
import { startOffice } from '../../../http/subnet/office.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

/** Thrown from stdout to end the command, which would otherwise run forever. */
class Stop extends Error {}

/** Runs `ipam watch` until it has printed this many lines. */
async function watch(server: string, args: readonly string[], lines: number) {
  let out = ''
  let err = ''
  const io = {
    environment: { IPAM_SERVER: server },
    stdout: (text: string) => {
      out += text
      if (out.split('\n').length > lines) throw new Stop('enough')
    },
    stderr: (text: string) => {
      err += text
    },
    writeBytes: async () => undefined,
    isTerminal: false,
  }
  const code = await runProgram(createProgram(io, []), ['watch', ...args], io)
  return { out, err, code }
}

/** A TCP proxy to the server, whose connections the test can break. */
async function startProxy(t: Test, port: number) {
  const sockets = new Set<Socket>()
  const proxy = createServer(socket => {
    const upstream = connect(port, '127.0.0.1')
    for (const end of [socket, upstream]) end.on('error', () => undefined)
    socket.once('close', () => upstream.destroy())
    socket.pipe(upstream).pipe(socket)
    sockets.add(socket)
  })
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  t.teardown(() => proxy.close())
  return { url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, sockets }
}

t.test('each line names the action, the address and the host', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('network', 'add', '10.0.0.0/24')
  await cli('allocate', '-n', 'net-1', '-H', 'web-1')
  harness.gateway.apply({
    type: 'allocation.update',
    id: 1,
    ifRevision: null,
    set: { hostname: 'web-2' },
  })
  await cli('release', '10.0.0.1')
  const { out } = await watch(harness.url, ['--from', '0'], 6)
  t.match(out, /ip_allocated +alloc-1 +system +Allocated 10\.0\.0\.1 to web-1\n/)
  t.match(out, /ip_updated .* Updated 10\.0\.0\.1 \(hostname: web-1 → web-2\)\n/)
  t.match(out, /ip_released .* Released 10\.0\.0\.1 from web-2\n/)
  const json = await watch(harness.url, ['--from', '0', '--json'], 1)
  // `n` numbers the changes within one revision.
  t.match(JSON.parse(json.out), { n: 0, before: null })
})

t.test('changes made while disconnected are printed after reconnecting', async t => {
  const harness = await startHarness(t)
  const allocate = () => ipam(['allocate', '-n', 'net-1'], { IPAM_SERVER: harness.url })
  await ipam(['network', 'add', '10.0.0.0/24'], { IPAM_SERVER: harness.url })
  const proxy = await startProxy(t, harness.port)
  const watching = watch(proxy.url, [], 2)
  while (proxy.sockets.size === 0) await sleep(10)
  await sleep(500)
  // Break the connection before the first event.
  for (const socket of proxy.sockets) socket.destroy()
  await allocate()
  await allocate()
  const { out, err } = await watching
  t.match(out, /10\.0\.0\.1\n.*10\.0\.0\.2\n$/)
  t.match(err, 'connection lost; trying again\n')
})

t.test('damaged history is read from the next server, or reported if there is none', async t => {
  const [damaged, healthy] = [await startHarness(t), await startHarness(t)]
  Object.assign(damaged.gateway.store.reads, { changesAfter: () => parseChangeLine('[') })
  const [both, alone] = await Promise.all([
    watch(`${damaged.url},${healthy.url}`, ['--from', '0'], 2),
    watch(damaged.url, ['--from', '0'], 1),
  ])
  t.match(both.out, /cluster_created.*\n.*vrf_created/)
  t.match(alone, { out: /^$/, err: /history on this node is damaged; ask another node/ })
})

function temporaryFile(t: Test): string {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-cursor-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  return join(directory, 'cursor')
}

async function untilSaved(path: string, revision: number): Promise<void> {
  while (!readFileSync(path, 'utf8').startsWith(`${revision}.`)) await sleep(10)
}

t.test('--security shows security events, also after a lost connection', async t => {
  const office = await startOffice(t)
  const cursor = temporaryFile(t)
  writeFileSync(cursor, '')
  const args = ['--security', '--token', await office.token('admin'), '--cursor-file', cursor]
  const proxy = await startProxy(t, office.harness.port)
  const watching = watch(proxy.url, args, 1)
  await untilSaved(cursor, office.harness.gateway.store.appliedIndex())
  for (const socket of proxy.sockets) socket.destroy()
  await office.login('reader', 'wrong')
  const { out, err } = await watching
  t.match(out, /sign_in_failed .* Failed sign-in as reader from 127\.0\.0\.1\n$/)
  t.match(err, /connection lost/)
})

t.test('--cursor-file resumes after the last event that was written', async t => {
  const harness = await startHarness(t, {}, '10.0.0.0/24')
  const allocate = () => ipam(['allocate', '-n', 'net-1'], { IPAM_SERVER: harness.url })
  const cursor = temporaryFile(t)
  writeFileSync(cursor, '')
  const args = ['--cursor-file', cursor, '--from', '3']
  const first = watch(harness.url, args, 2)
  await allocate()
  await untilSaved(cursor, 3)
  // The first run fails while it writes this event.
  await allocate()
  await first
  await allocate()
  t.match((await watch(harness.url, args, 2)).out, /^.*10\.0\.0\.2\n.*10\.0\.0\.3\n$/)
  writeFileSync(cursor, '900.0')
  t.match(await watch(harness.url, args, 1), { code: 1, err: /cannot resume after 900\.0/ })
  writeFileSync(cursor, 'notes')
  t.match(await watch(harness.url, args, 1), { code: 2, err: /is not a cursor file/ })
  t.equal(readFileSync(cursor, 'utf8'), 'notes')
  const nowhere = await watch(harness.url, ['--cursor-file', `${cursor}-missing/cursor`], 1)
  t.match(nowhere, { code: 1, err: /cannot write the cursor file/ })
})
