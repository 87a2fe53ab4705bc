// Which peers a node dials: those listed in its configuration until the cluster is initialized, then those in the
// address book (the replicated member list), following every change.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { loadConfig } from '../../../src/config/index.js'
import type { ClusterIdentity, Member } from '../../../src/ledger/index.js'
import { CleanupStack } from '../../../src/node/cleanup-stack.js'
import {
  type ClusterConnection,
  createClusterConnection,
  type MembersState,
} from '../../../src/node/cluster/cluster-connection.js'
import { openLog } from '../../../src/node/open-log-and-state.js'
import { serveRaftHost } from '../../../src/node/raft-thread/raft-host.js'
import { Channel, type PeerAddress } from '../../../src/raft/index.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const silentLog = { debug() {}, info() {}, warn() {}, error() {} }

type Joining = ClusterConnection & {
  /** The peers that the Raft thread was last given. */
  readonly peers: () => readonly PeerAddress[]
}

/** Node 1 of three configured nodes, before it has connected to any peer. `ClusterConnection` is its means of reaching them. */
async function joinNode1(t: Test): Promise<Joining> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-address-book-'))
  const secretFile = join(directory, 'secret')
  writeFileSync(secretFile, 'a secret for tests only, long enough')
  const { config } = loadConfig({
    file: null,
    environment: {},
    flags: {
      node: 1,
      nodes: [1, 2, 3].map(nodeId => {
        return {
          node_id: nodeId,
          raft_addr: `listed-${nodeId}:5001`,
          api_addr: `listed-${nodeId}:8080`,
        }
      }),
      secret_file: secretFile,
      'auth.core': 'open',
      data_dir: join(directory, 'data'),
    },
  })
  const closing = new CleanupStack()
  t.teardown(async () => {
    await closing.run(silentLog)
    rmSync(directory, { recursive: true, force: true })
  })
  let peers: readonly PeerAddress[] = []
  const host: Channel = new Channel(messages => main.receive(messages))
  const main: Channel = new Channel(messages => {
    for (const [, name, value] of messages) if (name === 'setPeers') peers = value as PeerAddress[]
    host.receive(messages)
  })
  serveRaftHost(host, { log: silentLog, metrics: {}, sharesMainThread: true })
  const nodeLog = await openLog(config, main, closing)
  const clock = new SimClock().node()
  return {
    ...createClusterConnection(config, nodeLog, { clock, log: silentLog }),
    peers: () => peers,
  }
}

/** A fake replicated state whose address book the test controls. */
class FakeState implements MembersState {
  readonly #listeners = new Set<() => void>()
  #cluster: ClusterIdentity | null = null
  isUsable = true
  readonly reads = {
    cluster: () => {
      if (!this.isUsable) throw new Error('the state is closed')
      return this.#cluster
    },
  }

  onApplied(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /**
   * Simulates applying a batch of log entries.
   * @param addresses the new address book, by node id; null to leave it unchanged
   */
  apply(
    addresses: { readonly [nodeId: number]: string } | null,
    removed: readonly number[] = [],
  ): void {
    if (addresses !== null) {
      const members = Object.entries(addresses).map(
        ([id, raftAddress]): Member => ({
          nodeId: Number(id),
          raftAddress,
          apiAddress: 'a:8080',
          dataUuid: `d-${id}`,
        }),
      )
      this.#cluster = { clusterId: 1, clusterUuid: 'c-1', members, removed }
    }
    for (const listener of this.#listeners) listener()
  }

  set(members: readonly Member[]): void {
    this.#cluster = { clusterId: 1, clusterUuid: 'c-1', members }
    this.apply(null)
  }
}

async function dialed(joining: Joining): Promise<Record<number, string>> {
  await settle()
  return Object.fromEntries(joining.peers().map(peer => [peer.nodeId, peer.raftAddress]))
}

t.test('the address book replaces the configured addresses', async t => {
  const joining = await joinNode1(t)
  const listed = { 2: 'listed-2:5001', 3: 'listed-3:5001' }
  t.strictSame(await dialed(joining), listed)
  const book = new FakeState()
  const stop = joining.useState(book)
  t.strictSame(await dialed(joining), listed, 'the cluster is not initialized yet')

  book.apply({ 1: 'a:1', 2: 'b:1', 3: 'c:1' })
  t.strictSame(await dialed(joining), { 2: 'b:1', 3: 'c:1' }, 'initialized')
  book.apply(null)
  t.strictSame(await dialed(joining), { 2: 'b:1', 3: 'c:1' }, 'unrelated entries change nothing')
  book.apply({ 1: 'a:1', 2: 'b:2', 3: 'c:1', 4: 'd:1' })
  t.strictSame(
    await dialed(joining),
    { 2: 'b:2', 3: 'c:1', 4: 'd:1' },
    'one has moved, one was added',
  )

  stop()
  book.apply({ 2: 'b:3' })
  t.strictSame(
    await dialed(joining),
    { 2: 'b:2', 3: 'c:1', 4: 'd:1' },
    'no longer following the address book',
  )
})

t.test('a restarted node uses its stored address book at once', async t => {
  const joining = await joinNode1(t)
  const book = new FakeState()
  book.apply({ 1: 'a:1', 2: 'b:1' })
  joining.useState(book)
  t.strictSame(
    await dialed(joining),
    { 2: 'b:1', 3: 'listed-3:5001' },
    'a missing node keeps its configured address',
  )
})

t.test('peers are still known after the state has become unreadable', async t => {
  const joining = await joinNode1(t)
  const book = new FakeState()
  joining.useState(book)
  book.apply({ 1: 'a:1', 2: 'b:1', 3: 'c:1' })
  book.isUsable = false
  t.doesNotThrow(() => joining.bootstrap.start(), 'the bootstrap does not need the state')
  t.doesNotThrow(() => joining.links?.announce())
  t.strictSame(await dialed(joining), { 2: 'b:1', 3: 'c:1' })
})

t.test('a removed node is no longer dialed, and a node notices its own removal', async t => {
  const joining = await joinNode1(t)
  const book = new FakeState()
  joining.useState(book)
  book.apply({ 1: 'a:1', 2: 'b:1', 3: 'c:1' })
  t.equal(joining.removalReason(), null)
  book.apply({ 1: 'a:1', 3: 'c:1' }, [2])
  t.strictSame(await dialed(joining), { 3: 'c:1' }, 'even though it is configured')
  book.apply({ 3: 'c:1', 4: '' }, [1, 2])
  t.strictSame(await dialed(joining), { 3: 'c:1' }, 'a node without an address is not dialed')
  t.match(joining.removalReason(), /was removed/)
})

t.test('a node lists itself among the connected nodes', async t => {
  const joining = await joinNode1(t)
  // `named` means that the node's address is in its own configured list of nodes.
  t.match(joining.connected(), [{ nodeId: 1, raftAddress: 'listed-1:5001', named: true }])
})

t.test('a node is no longer dialed once its replacement runs at the same address', async t => {
  const joining = await joinNode1(t)
  const book = new FakeState()
  joining.useState(book)
  const memberAt = (raftAddress: string, more: Partial<Member> = {}) => {
    return { raftAddress, apiAddress: '', dataUuid: 'd', ...more }
  }
  const old = { nodeId: 2, ...memberAt('b:1', { leaving: true }) }
  const fresh = { nodeId: 4, ...memberAt('b:1', { replaces: 2 }) }
  // A member has no `dataUuid` until it has connected.
  book.set([old, { ...fresh, dataUuid: null }])
  t.strictSame(
    await dialed(joining),
    { 2: 'b:1', 3: 'listed-3:5001', 4: 'b:1' },
    'the replacement has not connected yet',
  )
  book.set([old, fresh])
  t.strictSame(await dialed(joining), { 3: 'listed-3:5001', 4: 'b:1' })
  book.set([
    { nodeId: 2, ...memberAt('b:1') },
    { nodeId: 4, ...memberAt('b:1', { leaving: true }) },
  ])
  t.strictSame(
    await dialed(joining),
    { 2: 'b:1', 3: 'listed-3:5001', 4: 'b:1' },
    'the replacement was cancelled',
  )
  book.set([{ nodeId: 2, ...memberAt('listed-1:5001') }])
  t.strictSame(
    await dialed(joining),
    { 2: 'listed-2:5001', 3: 'listed-3:5001' },
    'a node never dials its own address',
  )
})
