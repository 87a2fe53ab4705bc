// Which of several clusters that were made from one old cluster serves.
import { mkdir } from 'node:fs/promises'
import { createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { findOwnPlace } from '../../../src/node/split-brain/own-place.js'
import {
  DataDirectory,
  freshIdentity,
  type NodeIdentity,
  replaceIdentity,
} from '../../../src/raft/index.js'
import { newCounters } from '../../../src/raft/ws-transport/counters.js'
import { type Descent, isUnused } from '../../../src/split-brain/index.js'
import { findBetterSibling, type Sibling } from '../../../src/split-brain/siblings.js'
import { identityOf } from '../../raft/ws-transport/link-support.js'
import { t } from '../../support/tap.js'

function sibling(formerId: number, changes: Partial<Descent> = {}): NodeIdentity & Sibling {
  const descent = {
    oldClusterUuid: 'old',
    term: 2,
    index: 100,
    formerId,
    highestId: 3,
    isRecovered: false,
    isUnused: true,
    ...changes,
  }
  return { ...identityOf(formerId), clusterUuid: `new-${formerId}`, descent }
}

const yields = (own: Sibling, peer: NodeIdentity): boolean =>
  findBetterSibling(own, [peer]) !== null

t.test('a node yields only if that loses nothing', async t => {
  const used = { isUnused: false }
  const rows: [string, Partial<Descent>, Partial<Descent>, yielding: number[]][] = [
    ['the same backup', {}, {}, [2]],
    ['the second has taken a write', {}, used, [1]],
    ['both have', used, used, []],
    ['the second has a later backup', {}, { index: 101 }, [1]],
    ['a later term counts before a longer log', { index: 200 }, { term: 3 }, [1]],
    ['one has a write, the other the later backup', used, { index: 101 }, []],
    ['they come from different clusters', {}, { oldClusterUuid: 'another' }, []],
  ]
  for (const [what, first, second, yielding] of rows) {
    const one = sibling(1, first)
    const two = sibling(2, second)
    t.same([...(yields(one, two) ? [1] : []), ...(yields(two, one) ? [2] : [])], yielding, what)
  }
  t.notOk(yields(sibling(2), { ...sibling(1), activity: 'stopped' }), 'not to one that has stopped')
  t.notOk(yields(sibling(2), identityOf(1, { clusterUuid: 'old' })), 'not to the old cluster')
  const twin = { ...sibling(1), clusterUuid: 'twin' }
  t.not(yields(twin, sibling(1)), yields(sibling(1), twin), 'one of two with the same former id')
})

t.test('it names the best of several, and an id that is free there', async t => {
  t.match(findBetterSibling(sibling(3), [sibling(2), sibling(1)]), {
    nodeId: 1,
    sibling: { freeId: 3 },
  })
  const recovered = sibling(1, { isRecovered: true })
  const freeIds = [2, 3].map(id => findBetterSibling(sibling(id), [recovered])?.sibling?.freeId)
  t.same(freeIds, [5, 6], 'a recovery has retired the old ids')
  const misnamed = { ...sibling(1), nodeId: 2 }
  t.equal(findBetterSibling(sibling(2), [misnamed])?.sibling?.freeId, 5)
})

t.test(
  'a node stays unused over restarts, but not after a write or an earlier release',
  async t => {
    const path = t.testdir()
    const restored = { ...freshIdentity(1, 'new'), term: 1, vote: 0, unusedAtStart: 0 }
    const isUnusedAtStart = async (work = async (_: DataDirectory) => {}): Promise<boolean> => {
      const directory = await DataDirectory.open(path, { nodeId: 1 })
      const verdict = isUnused(directory.identity)
      await work(directory)
      await directory.close()
      return verdict
    }
    await replaceIdentity(path, restored)
    t.ok(await isUnusedAtStart())
    t.ok(await isUnusedAtStart(directory => directory.recordChange({ type: 'used' })))
    t.notOk(await isUnusedAtStart())
    await replaceIdentity(path, { ...restored, startCount: 1 })
    t.notOk(await isUnusedAtStart(), 'that release has counted its start, and noted no write')
  },
)

t.test('only a node that founds its cluster alone starts out unused', async t => {
  const root = t.testdir()
  const isUnusedAfter = async (name: string, founders: readonly string[]): Promise<boolean> => {
    const directory = await DataDirectory.open(join(root, name), { nodeId: 1 })
    const members = founders.map((founder, index) => {
      const dataUuid = founder === 'self' ? directory.identity.dataUuid : founder
      return { nodeId: index + 1, raftAddress: '', apiAddress: '', dataUuid }
    })
    await directory.recordBootstrap(members)
    const verdict = isUnused(directory.identity)
    await directory.close()
    return verdict
  }
  t.ok(await isUnusedAfter('alone', ['self']))
  t.ok(await isUnusedAfter('alone', ['self']), 'also after a restart')
  t.notOk(await isUnusedAfter('together', ['self', 'second', 'third']))
  t.notOk(await isUnusedAfter('joined', ['first']))
  await mkdir(join(root, 'existing'))
  await replaceIdentity(join(root, 'existing'), { ...freshIdentity(1, 'old'), term: 1, vote: 0 })
  t.notOk(await isUnusedAfter('existing', ['self']))
})

t.test('a node is at a former address only if it listens there', async t => {
  let calls = 0
  const original: Server = createServer(socket => {
    calls += 1
    socket.destroy()
  })
  await new Promise<void>(resolve => original.listen(0, '127.0.0.1', resolve))
  t.teardown(() => void original.close())
  const { port } = original.address() as { port: number }
  const former = [
    { nodeId: 1, raftAddress: `127.0.0.1:${port}` },
    { nodeId: 2, raftAddress: 'localhost:5002' },
  ]
  const placeOf = async (raftAddress: string, host: string, port: number) => {
    const links = { facts: { addresses: [{ host, port }], counters: newCounters() } }
    const place = await findOwnPlace(former, { raftAddress, links })
    return place === 'unconfirmed' ? place : place?.nodeId
  }
  t.equal(await placeOf(`127.0.0.1:${port}`, '127.0.0.1', port), 1)
  t.equal(await placeOf('127.0.0.1:5002', '127.0.0.1', 5002), 2, 'under another name')
  t.equal(await placeOf('0.0.0.0:5002', '0.0.0.0', 5002), 2, 'on every address')
  t.equal(await placeOf('127.0.0.1:6002', '127.0.0.1', 6002), undefined, 'a drill')
  t.equal(await placeOf(`127.0.0.1:${port}`, '127.0.0.1', 6002), undefined, 'with a copied line')
  t.equal(calls, 0)
})
