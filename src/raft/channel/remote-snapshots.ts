// Lets the Raft thread, which transfers snapshots, use the snapshot store of the main thread.
import { assert } from '../../lib/index.js'
import type { Index, NodeId, SnapshotMark } from '../core/index.js'
import type { SnapshotHeader, SnapshotSink, SnapshotSource, SnapshotStore } from '../ports.js'
import { type Channel, ownBytes } from './channel.js'

export type StateSnapshots = {
  readonly store: SnapshotStore
  /** False if that node's program could not open this one's snapshot. By default all can. */
  readonly canOpen?: (nodeId: NodeId) => boolean | Promise<boolean>
}

/** Sources and sinks stay in the main thread, and are addressed by a number. */
type SnapshotCalls = {
  canOpenSnapshot(nodeId: NodeId): boolean | Promise<boolean>
  takeSnapshot(leastIndex: Index): Promise<{ readonly id: number; readonly header: SnapshotHeader }>
  readSource(id: number, offset: number, bytes: number): Promise<Uint8Array>
  releaseSource(id: number): void
  receiveSnapshot(header: SnapshotHeader): Promise<{ readonly id: number; received: number }>
  /** Resolves to the number of bytes received so far. */
  writeSink(id: number, bytes: Uint8Array): Promise<number>
  finishSink(id: number): Promise<void>
  releaseSink(id: number): Promise<void>
  installSnapshot(mark: SnapshotMark): Promise<void>
  finishInstall(): Promise<void>
}

/** Called in the main thread. */
export function serveSnapshots(channel: Channel, { store, canOpen }: StateSnapshots): void {
  const sources = new Handles<SnapshotSource>()
  const sinks = new Handles<SnapshotSink>()
  channel.serve<SnapshotCalls>({
    canOpenSnapshot: nodeId => canOpen?.(nodeId) ?? true,
    async takeSnapshot(leastIndex) {
      const source = await store.take(leastIndex)
      return { id: sources.add(source), header: source.header }
    },
    readSource: async (id, offset, bytes) => ownBytes(await sources.get(id).read(offset, bytes)),
    releaseSource: id => sources.take(id).release(),
    async receiveSnapshot(header) {
      const sink = await store.receive(header)
      return { id: sinks.add(sink), received: sink.received }
    },
    async writeSink(id, bytes) {
      const sink = sinks.get(id)
      await sink.write(bytes)
      return sink.received
    },
    finishSink: id => sinks.get(id).finish(),
    releaseSink: id => sinks.take(id).release(),
    installSnapshot: mark => store.install(mark),
    finishInstall: () => store.installed(),
  })
}

/** Called in the Raft thread. */
export function remoteSnapshots(channel: Channel): Required<StateSnapshots> {
  const main = channel.remote<SnapshotCalls>()
  const store: SnapshotStore = {
    async take(leastIndex) {
      const { id, header } = await main.call('takeSnapshot', leastIndex)
      return {
        header,
        read: (offset, bytes) => main.call('readSource', id, offset, bytes),
        release: () => main.tell('releaseSource', id),
      }
    },
    async receive(header) {
      const { id, received } = await main.call('receiveSnapshot', header)
      const sink = {
        received,
        async write(bytes: Uint8Array) {
          sink.received = await main.call('writeSink', id, ownBytes(bytes))
        },
        finish: () => main.call('finishSink', id),
        release: () => main.call('releaseSink', id),
      }
      return sink
    },
    install: mark => main.call('installSnapshot', mark),
    installed: () => main.call('finishInstall'),
  }
  return { store, canOpen: nodeId => main.call('canOpenSnapshot', nodeId) }
}

class Handles<Value> {
  readonly #values = new Map<number, Value>()
  #nextId = 1

  add(value: Value): number {
    this.#values.set(this.#nextId, value)
    return this.#nextId++
  }

  get(id: number): Value {
    const value = this.#values.get(id)
    assert(value !== undefined, 'a snapshot is not used after it was released')
    return value
  }

  take(id: number): Value {
    const value = this.get(id)
    this.#values.delete(id)
    return value
  }
}
