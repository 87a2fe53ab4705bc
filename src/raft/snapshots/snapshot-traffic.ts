// Manages snapshot transfers. While a snapshot is being sent, the log is not compacted past its index.
import type { StateSnapshots } from '../channel/remote-snapshots.js'
import { type Index, memberIds, type NodeId, type SnapshotMessage } from '../core/index.js'
import type { RaftMetrics } from '../metrics.js'
import type { Log, PeerStream, SnapshotSource, SnapshotStreams } from '../ports.js'
import type { LogHold } from './catch-up-tracker.js'
import { InterruptedTransfers } from './interrupted-transfers.js'
import { SENDS_MAX } from './limits.js'
import {
  type ReceiveDependencies,
  receiveSnapshot,
  type SnapshotProgress,
} from './receive-snapshot.js'
import { SnapshotRefused, sendSnapshot } from './send-snapshot.js'
import { TransferBackoff } from './transfer-backoff.js'

export type SnapshotPorts = StateSnapshots & {
  readonly streams: SnapshotStreams
  /** Whether that node is meant never to vote. Raft cannot tell it from a learner that is about to become a voter. */
  readonly isNonVoter?: (nodeId: NodeId) => boolean
}

export type SnapshotTrafficDependencies = SnapshotPorts &
  Omit<ReceiveDependencies, 'store'> & {
    readonly metrics: RaftMetrics
    readonly log: Log
    /** Tells the Raft core how a requested transfer ended. */
    readonly onReported: (to: NodeId, result: 'sent' | 'failed') => void
  }

type OutgoingTransfer = {
  /** The follower will need the log after this index. */
  index: Index
  stream: PeerStream | null
  /** null while the snapshot is still being made. */
  progress: SnapshotProgress | null
  /** Why this side aborted the transfer, if it did. */
  stopReason: string | null
}
type IncomingTransfer = {
  readonly stream: PeerStream
  readonly done: Promise<void>
}

export type SnapshotsUnderWay = {
  readonly sending: readonly (SnapshotProgress & { readonly nodeId: NodeId })[]
  /** null when none is being received. */
  readonly receiving: SnapshotProgress | null
}

export class SnapshotTraffic {
  readonly #dependencies: SnapshotTrafficDependencies
  readonly #sending = new Map<NodeId, OutgoingTransfer>()
  readonly #retries = new TransferBackoff()
  readonly #interrupted: InterruptedTransfers
  readonly #isNonVoter: (nodeId: NodeId) => boolean
  #receiving: IncomingTransfer | null = null
  #receiveProgress: SnapshotProgress | null = null
  #isClosed = false

  constructor(dependencies: SnapshotTrafficDependencies) {
    this.#dependencies = dependencies
    this.#isNonVoter = dependencies.isNonVoter ?? (() => false)
    this.#interrupted = new InterruptedTransfers(dependencies.clock, this.#isNonVoter)
    dependencies.streams.onStream = (from, stream) => this.#accept(from, stream)
  }

  /** Followers that are being sent a snapshot, and the index after which each needs the log. */
  indexesBeingSent(): readonly LogHold[] {
    const running = [...this.#sending].map(([nodeId, { index }]) => ({ nodeId, index }))
    return [...running, ...this.#interrupted.holds()]
  }

  underWay(): SnapshotsUnderWay {
    const sending = [...this.#sending].map(([nodeId, { progress }]) => {
      return { nodeId, ...(progress ?? { bytes: 0, bytesTotal: 0 }) }
    })
    return { sending, receiving: this.#receiveProgress }
  }

  /** @param leastIndex the last compacted index; an older snapshot would leave a gap */
  send(message: SnapshotMessage, leastIndex: Index): void {
    const { to } = message
    if (this.#isClosed) return
    // Abort any transfer started by an earlier message. The core asks again once it has ended.
    this.stop(to, 'a new snapshot transfer was requested')
    const { clock, onReported } = this.#dependencies
    const isTooEarly = this.#retries.isTooEarly(to, clock.monotonicMs())
    const competing = [...this.#sending.keys()].filter(
      nodeId => this.#isNonVoter(nodeId) === this.#isNonVoter(to),
    )
    const isBusy = this.#sending.has(to) || competing.length >= SENDS_MAX
    if (isTooEarly || isBusy) {
      onReported(to, 'failed')
      return
    }
    const sending: OutgoingTransfer = {
      index: leastIndex,
      stream: null,
      progress: null,
      stopReason: null,
    }
    this.#sending.set(to, sending)
    void this.#send(message, leastIndex, sending)
  }

  stop(to: NodeId, reason: string): void {
    const sending = this.#sending.get(to)
    if (sending === undefined || sending.stopReason !== null) return
    sending.stopReason = reason
    sending.stream?.close()
  }

  /** Also resets the backoff, so that the peer is retried as soon as it reconnects. */
  peerLost(nodeId: NodeId): void {
    this.#retries.forget(nodeId)
    this.stop(nodeId, 'the peer is disconnected')
  }

  /** Frees the disk space of interrupted transfers that can no longer resume. */
  logCompactedTo(index: Index): void {
    this.#interrupted.releaseOlderThan(index)
  }

  /**
   * The transfers can still resume later. For example, if the quorum depends on the follower whose link broke, the
   * leader steps down, but it is elected again when the link returns, because only it has the whole log.
   */
  stopAll(reason: string): void {
    this.#retries.clear()
    for (const to of this.#sending.keys()) this.stop(to, reason)
  }

  close(): void {
    this.#isClosed = true
    this.stopAll('this node is stopping')
    this.#interrupted.releaseAll()
    this.#receiving?.stream.close()
  }

  async #send(
    message: SnapshotMessage,
    leastIndex: Index,
    sending: OutgoingTransfer,
  ): Promise<void> {
    const { clock, log, metrics, canOpen, onReported } = this.#dependencies
    const { to } = message
    const startedMs = clock.monotonicMs()
    let result: 'sent' | 'failed' = 'failed'
    try {
      // `canOpen` reports a refusal itself, once, so it is not logged as a failure at every heartbeat.
      if ((await canOpen?.(to)) !== false) {
        const { mark, bytes } = await this.#transfer(message, leastIndex, sending)
        result = 'sent'
        this.#retries.forget(to)
        const seconds = (clock.monotonicMs() - startedMs) / 1000
        metrics.snapshotSentSeconds?.(seconds)
        log.info({ peer: to, index: mark.index, bytes, seconds }, 'snapshot sent and installed')
      }
    } catch (error) {
      metrics.snapshotsFailedTotal?.()
      const reason = sending.stopReason ?? String(error)
      const retryMs =
        sending.stopReason === null ? this.#retries.failed(to, clock.monotonicMs()) : 0
      log.warn({ peer: to, reason, retryMs }, 'a snapshot could not be sent; will retry')
    }
    this.#sending.delete(to)
    if (!this.#isClosed) onReported(to, result)
  }

  async #transfer(
    message: SnapshotMessage,
    leastIndex: Index,
    sending: OutgoingTransfer,
  ): Promise<SnapshotSource['header']> {
    const { streams } = this.#dependencies
    this.#interrupted.releaseOlderThan(leastIndex)
    const resumed = this.#interrupted.take(message.to)
    const source = resumed ?? (await this.#takeSnapshotFor(message.to, leastIndex))
    try {
      sending.index = source.header.mark.index
      throwIfStopped(sending)
      const stream = await streams.open(message.to)
      sending.stream = stream
      try {
        throwIfStopped(sending)
        const bytesTotal = source.header.bytes
        sending.progress = { bytes: 0, bytesTotal }
        await sendSnapshot(stream, source, message, bytes => {
          sending.progress = { bytes, bytesTotal }
        })
      } finally {
        stream.close()
      }
    } catch (error) {
      // An attempt to resume can fail before any reply, as on a flapping link, yet the follower still has its part.
      const hasPart = resumed !== null || (sending.progress?.bytes ?? 0) > 0
      const canResume = hasPart && !(error instanceof SnapshotRefused) && !this.#isClosed
      if (canResume) this.#interrupted.keep(message.to, source)
      else source.release()
      throw error
    }
    source.release()
    return source.header
  }

  /** Takes a new snapshot if the cached one is from before the follower joined: the follower could not use that one. */
  async #takeSnapshotFor(to: NodeId, leastIndex: Index): Promise<SnapshotSource> {
    const { store } = this.#dependencies
    const source = await store.take(leastIndex)
    const { index, membership } = source.header.mark
    if (memberIds(membership).includes(to)) return source
    source.release()
    return store.take(index + 1)
  }

  /** A new stream replaces the previous one, whose sender has given up or is no longer leader. */
  #accept(from: NodeId, stream: PeerStream): void {
    if (this.#isClosed) {
      stream.close()
      return
    }
    const previous = this.#receiving
    previous?.stream.close()
    const done = this.#receive(from, stream, previous?.done ?? Promise.resolve())
    this.#receiving = { stream, done }
  }

  async #receive(from: NodeId, stream: PeerStream, previous: Promise<void>): Promise<void> {
    const { log } = this.#dependencies
    await previous
    try {
      const onReceived = (progress: SnapshotProgress) => {
        this.#receiveProgress = progress
      }
      await receiveSnapshot(from, stream, { ...this.#dependencies, onReceived })
    } catch (error) {
      if (!this.#isClosed) log.warn({ from, error: String(error) }, 'a snapshot did not arrive')
    }
    stream.close()
    this.#receiveProgress = null
    if (this.#receiving?.stream === stream) this.#receiving = null
  }
}

function throwIfStopped({ stopReason }: OutgoingTransfer): void {
  if (stopReason !== null) throw new Error(stopReason)
}
