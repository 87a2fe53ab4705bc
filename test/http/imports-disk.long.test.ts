// An upload is refused while any voter lacks the disk space for it.
import type { Test } from 'tap'
import type { MachineFacts } from '../../src/gateway/index.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

const MIB = 2 ** 20
const rows = Array.from({ length: 250 }, (_, at) => `10.1.0.${at + 1},${'x'.repeat(1000)}`)
/** Three parts, and a quarter of a MiB. */
const FILE = `ip,description\n${rows.join('\n')}\n`
const refused = { status: 507, json: { reason: 'no-room-for-import', error: /^Node 3 / } }

/** @param diskOf that of node 3, each time it is asked; node 1 has plenty */
async function serverWith(t: Test, diskOf: () => Partial<MachineFacts>) {
  const server = await startImportServer(t)
  const unknown = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }
  server.gateway.memberFacts = async () =>
    new Map([
      [1, { ...unknown, diskRoomBytes: 1e12 }],
      [3, { ...unknown, ...diskOf() }],
    ])
  return server
}

t.test('the member with the least room decides, before anything enters the log', async t => {
  for (const disk of [
    { diskRoomBytes: 64.5 * MIB },
    { diskTotalBytes: 100 * MIB, diskUsedBytes: 35.5 * MIB },
  ]) {
    const { ask, gateway } = await serverWith(t, () => disk)
    t.match(await ask('POST', '', FILE), refused)
    t.same(gateway.submitsAsked, [])
    t.equal((await ask('POST', '', 'ip\n10.1.0.1\n')).status, 201, 'a small file fits')
  }
})

t.test('an upload that began meanwhile counts, and the refused one leaves nothing', async t => {
  const { ask, gateway } = await serverWith(t, () => ({ diskRoomBytes: 100 * MIB }))
  t.equal((await ask('POST', '', FILE)).status, 201)
  const other = { uid: 'other', name: null, about: `{"bytes":${10 * MIB}}`, partCount: 100 }
  gateway.beforeSubmit = async () => {
    gateway.apply({ type: 'import.create', ...other, stepCount: 0, rows: '', steps: '[]' })
  }
  t.match(await ask('POST', '', FILE), refused)
  t.equal(gateway.store.reads.imports.newest().length, 2)
})

t.test('a repeated upload gets its first answer, though the disk has filled since', async t => {
  let diskRoomBytes = 100 * MIB
  const { harness } = await serverWith(t, () => ({ diskRoomBytes }))
  const request = { method: 'POST', body: FILE, headers: { 'idempotency-key': 'k' } }
  const send = async () => (await fetch(`${harness.url}/api/v1/imports`, request)).status
  t.equal(await send(), 201)
  diskRoomBytes = 0
  t.equal(await send(), 201)
})

t.test('a non-voter is not asked, so it can neither delay nor prevent an upload', async t => {
  const { ask, gateway } = await startImportServer(t)
  const node = { nodeId: 3, raftAddress: 'c:1', apiAddress: 'c:2', replaces: null }
  t.ok(gateway.apply({ type: 'member.add', ...node, voting: false }).ok)
  const askedIds = new Set<number>()
  gateway.memberFacts = async (nodeIds: readonly number[] = []) => {
    for (const nodeId of nodeIds) askedIds.add(nodeId)
    return new Map()
  }
  t.equal((await ask('POST', '', FILE)).status, 201)
  t.same([...askedIds].sort(), [1, 2])
})
