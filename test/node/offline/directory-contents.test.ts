// A directory is given up as unused only if all that it holds was seen, and no other node can depend on it.
import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import {
  moveContentsAside,
  readDirectoryContents,
} from '../../../src/node/offline/directory-contents.js'
import { type ApplyEntry, DataDirectory, LevelLogStore } from '../../../src/raft/index.js'
import { decodeRequest, encodeRequest } from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  temporaryDirectory,
} from '../../store/support.js'
import { t } from '../../support/tap.js'

type Founder = {
  readonly firstIds?: readonly number[]
  readonly clusterUuid?: string
  readonly entries?: readonly ApplyEntry[]
  /** How many of the entries the state has; by default there is no state. */
  readonly appliedCount?: number
}

/** The directory of node 1, which has voted for itself. */
async function founder(t: Test, options: Founder): Promise<string> {
  const { firstIds = [1], clusterUuid, entries = [], appliedCount } = options
  const path = temporaryDirectory(t)
  const directory = await DataDirectory.open(path, { nodeId: 1 })
  await directory.recordBootstrap(
    firstIds.map(nodeId => ({ nodeId, raftAddress: '', apiAddress: '', dataUuid: `${nodeId}` })),
  )
  const { store: log } = await LevelLogStore.open(join(path, 'raft'), directory.identity)
  await log.append({ hardState: { term: 1, vote: 1, commit: 0 }, entries, sync: true })
  await log.close()
  await directory.recordVote({ term: 1, vote: 1 })
  if (clusterUuid !== undefined) await directory.recordCluster(clusterUuid)
  await directory.close()
  if (appliedCount === undefined) return path
  const store = await openStore(t, path)
  store.apply(entries.slice(0, appliedCount))
  await store.close()
  return path
}

/** The founding entry, then a network and addresses by a user: one change each. */
function work(changeCount: number): ApplyEntry[] {
  const maker = new EntryMaker()
  const first = maker.command(genesis)
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const founding = { ...first, data: encodeRequest({ ...decodeRequest(first.data), origin }) }
  const commands = Array.from({ length: changeCount }, (_, position) =>
    position === 0 ? createNetwork('10.0.0.0/16') : createAllocation(1),
  )
  return [founding, ...commands.map(command => maker.command(command))]
}

async function kindOf(path: string): Promise<string> {
  return (await readDirectoryContents(path)).kind
}

for (const [name, options, kind] of [
  ['a founder that was killed before its first entry', {}, 'untouched'],
  ['a founder that has only founded', { entries: work(0), appliedCount: 1 }, 'untouched'],
  ['a founder whose state lacks the founding', { entries: work(0), clusterUuid: 'a' }, 'untouched'],
  ['a founder with a write only in its log', { entries: work(1), appliedCount: 1 }, 'single'],
  ['one of three', { firstIds: [1, 2, 3] }, 'member'],
  ['a newcomer', { firstIds: [2] }, 'member'],
] as const)
  t.test(name, async t => t.equal(await kindOf(await founder(t, options)), kind))

t.test('a founder that has lost its state and its log', async t => {
  const path = await founder(t, { clusterUuid: 'a cluster' })
  rmSync(join(path, 'raft'), { recursive: true })
  t.equal(await kindOf(path), 'member')
})

t.test('a founder with all its work only in its log', async t => {
  await t.rejects(kindOf(await founder(t, { entries: work(1) })), /only in its log. Start it once/)
})

t.test('a history is read in its blocks too, and one with a gap is not unused', async t => {
  const looseCounts: unknown[] = []
  for (const changeCount of [97, 98, 99, 298]) {
    const entries = work(changeCount)
    const path = await founder(t, { entries, appliedCount: entries.length })
    t.equal(await kindOf(path), 'single', `${changeCount} changes by a user`)
    const db = openDatabase(join(path, 'state/0-0/state.db'), { mode: 'write', cacheBytes: 1 })
    looseCounts.push(db.prepare('SELECT count(*) FROM changes').pluck().get())
    db.exec('DELETE FROM changes; DELETE FROM change_blocks').close()
    t.equal(await kindOf(path), 'single', 'and without them')
  }
  t.ok(looseCounts.includes(0), 'one history was all in blocks')
})

t.test('a move that broke off keeps nodes out, and goes on', async t => {
  const path = await founder(t, { entries: work(0), appliedCount: 1 })
  const names = readdirSync(path).filter(name => name !== 'lock')
  mkdirSync(join(path, 'moving-aside'))
  for (const name of ['identity.json', 'state'])
    renameSync(join(path, name), join(path, 'moving-aside', name))
  await t.rejects(DataDirectory.open(path, { nodeId: 1 }), /Run that command again/)
  t.equal(await kindOf(path), 'untouched')
  t.same(readdirSync(await moveContentsAside(path)), names)
  t.equal(await kindOf(path), 'empty')
})
