// The rehearsal of a preview: what it tells, what it leaves behind, and what happens without room.
import { readdirSync, readlinkSync } from 'node:fs'
import type { Test } from 'tap'
import { csvOf } from '../../bench/bulk-rows.js'
import { startImportServer } from '../../support/import-server.js'
import { type Daemon, dataDirectoryOf, makeCluster } from '../../support/processes.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../../system/cluster-of-three.js'
import { call } from '../../system/http.js'
import { until } from '../../system/until.js'

const MIB = 2 ** 20
/** Only the ledger knows that the last address cannot be used. */
const FILE = 'ip,subnet\n10.1.0.1,10.1.0.0/24\n10.1.0.255,10.1.0.0/24\n'

t.setTimeout(300_000)

async function serverOnDisk(t: Test) {
  const gateway = await StoreGateway.open(temporaryDirectory(t))
  t.teardown(() => gateway.store.close())
  const server = await startImportServer(t, gateway)
  const rowsOf = async (id: string) => (await server.ask('GET', `/${id}/rows`)).json
  return { ...server, rowsOf }
}

t.test(
  'the preview has the refusal of the ledger, and nothing of the rehearsal is kept',
  async t => {
    const { ask, gateway, rowsOf, finished } = await serverOnDisk(t)
    const { json: preview } = await ask('POST', '', FILE)
    t.has(preview, { rehearsed: true, steps: 2, summary: { add: 2, refused: 1 } })
    const rows = await rowsOf(preview.id)
    t.match(rows.at(-1), { result: 'refused', reason: /10.1.0.0\/24.*broadcast/ })
    t.same(
      gateway.submitsAsked.map(({ command }) => command.type),
      ['import.create', 'import.fill'],
    )
    t.equal(gateway.store.reads.network(1), null)
    await ask('POST', `/${preview.id}/apply`)
    t.has(await finished(preview.id), { state: 'applied', made: 2, summary: preview.summary })
    t.same(await rowsOf(preview.id), rows)
  },
)

t.test('if the ledger refuses a network, its rows are planned without it', async t => {
  const { ask, harness, rowsOf } = await serverOnDisk(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.1.0.0/16' })
  await harness.call('POST', '/api/v1/allocations', { ip: '10.1.0.15' })
  const { json } = await ask('POST', '', 'ip,subnet,gateway\n10.1.0.8,10.1.0.8/29,10.1.0.9\n')
  t.match(await rowsOf(json.id), [
    {
      value: '10.1.0.8/29',
      result: 'left-out',
      reason: /10.1.0.15 would be its broadcast address/,
    },
    { value: '10.1.0.8', result: 'add' },
    { value: '10.1.0.9', result: 'add', reason: /names it as a gateway/ },
  ])
})

t.test(
  'a rehearsal that outgrows its trial continues on a copy, after the earlier steps',
  async t => {
    const { ask } = await serverOnDisk(t)
    const file = 'ip,subnet,description\n10.1.0.1,10.1.0.0/22,uses 10.1.0.1-10.1.1.44\n'
    t.has((await ask('POST', '', file)).json, { rehearsed: true, kept_addresses: 299 })
  },
)

t.test('a row that repeats a refused one is refused too', async t => {
  const { ask, rowsOf } = await serverOnDisk(t)
  const { json } = await ask('POST', '', `${FILE}10.1.0.255,10.1.0.0/24\n10.1.0.1,10.1.0.0/24\n`)
  const [first, repeat, other] = (await rowsOf(json.id)).slice(-3)
  t.has(repeat, { result: 'refused', reason: first.reason })
  t.has(first.reason_parts, [{ code: 'address-not-usable' }])
  t.has(other, { result: 'same' })
})

t.test('without room for the copy, only a small import is rehearsed', async t => {
  const { ask, gateway } = await serverOnDisk(t)
  // The upload itself fits, beside the 64 MiB that are kept free.
  const diskRoomBytes = 64.1 * MIB
  const facts = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }
  gateway.facts = new Map([[1, { ...facts, diskRoomBytes }]])
  t.has((await ask('POST', '', FILE)).json, { rehearsed: true, summary: { add: 2, refused: 1 } })
  const hosts = Array.from({ length: 250 }, (_, n) => `10.1.0.${n + 2},10.1.0.0/24\n`)
  const { status, json } = await ask('POST', '', FILE + hosts.join(''))
  t.equal(status, 201)
  t.match(json, {
    rehearsed: false,
    notes: [/not rehearsed, as the node has no room/],
    summary: { add: 253 },
  })
})

/** The copy has no name, so only the process's open files show it. */
function hasCopyOpen(node: Daemon): boolean {
  return readdirSync(`/proc/${node.pid}/fd`).some(name => {
    try {
      const target = readlinkSync(`/proc/${node.pid}/fd/${name}`)
      // A newer SQLite makes it without a name, which shows as its inode.
      const isTemporary = /\/(?:etilqs_\w+|#\d+) \(deleted\)$/.test(target)
      return isTemporary && target.startsWith(`${dataDirectoryOf(node)}/`)
    } catch {
      return false
    }
  })
}

t.test('the copy is gone when its client leaves, and when its node is killed', async t => {
  const [node] = (await makeCluster({ directory: temporaryDirectory(t), nodes: 1 })) as [Daemon]
  killOnTeardown(t, [node])
  node.start()
  await node.ready()
  // A node rewrites its identity just after it is ready.
  const listing = () =>
    readdirSync(dataDirectoryOf(node)).filter(name => name !== 'identity.json.new')
  const files = listing()
  // So large that the copy outgrows its cache long before the end.
  const body = csvOf(120_000, 'rich')
  const upload = (signal: AbortSignal | null) =>
    fetch(`${node.url}/api/v1/imports`, { method: 'POST', body, signal }).catch(() => null)

  const leave = new AbortController()
  const left = upload(leave.signal)
  await until('the copy is on the disk', () => hasCopyOpen(node))
  const write = { method: 'POST', body: { cidr: '192.0.2.0/24' } }
  t.equal((await call(node.url, '/api/v1/networks', write)).status, 201, 'the node goes on')
  leave.abort()
  t.equal(await left, null)
  await until('the copy is closed', () => !hasCopyOpen(node))

  const killed = upload(null)
  await until('the copy is on the disk again', () => hasCopyOpen(node))
  await node.end('SIGKILL')
  t.equal(await killed, null)
  t.same(listing(), files)
})
