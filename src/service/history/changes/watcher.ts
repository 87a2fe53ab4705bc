// One client of the change stream: moves changes from the shared feed to its connection, with backpressure.
import { DamagedHistoryError } from '../../../ledger/index.js'
import type { ChangePosition, ChangeRow } from '../../../store/index.js'
import type { Access } from '../../access.js'
import type { MemoryReservation } from '../../memory-budget.js'
import { ServiceRefused } from '../../refusals.js'
import type { ChangeFeed } from './change-feed.js'
import { changeSeenBy } from './readers.js'

/** A watcher's connection, in its protocol. */
export type WatchSink = {
  /** Whether it sends what only admins may see, so that the watch must end with that role. */
  readonly needsAdmin: boolean
  /** @returns false if the send buffer is full; then wait for `onDrain` */
  write(changes: readonly ChangeRow[], onDrain: () => void): boolean
  /** Not called while the send buffer is full. */
  heartbeat(position: ChangePosition): void
  /** Sends the reason if the client still reads, then closes. */
  end(reason: WatchEnd): void
  /** Closes without sending a reason. */
  drop(): void
  /** Called once, however the watch ends. */
  onStop(): void
}

type LostAccess = 'signed-out' | 'role-ended' | 'grant-ended'

/** After `closing`, `history-damaged` and `internal`, another node can go on from the same position. */
export type WatchEnd =
  | { readonly code: LostAccess | 'closing' | 'history-damaged' | 'internal' }
  | { readonly code: 'history-pruned'; readonly oldestRevision: number }

/** A page that waits in the send buffer exists as events, as one text and in its encoded form. */
const COPIES_OF_PAGE = 3
/** A page of this size is sent even if the memory budget is used up, so that live watchers are not delayed. */
const ALWAYS_SENT_BYTES_MAX = 8 << 10
const MEMORY_RETRY_MS = 250

export class Watcher {
  #position: ChangePosition
  /** Waiting for the send buffer to drain. */
  #blocked = false
  #awaitsTurn = false
  #ended = false
  /** A member who has no grant yet may wait for one. */
  #hadGrant = false
  #cancelTimer: () => void = () => undefined
  /** Set while the next page waits for room in the memory budget. */
  #cancelMemoryWait: (() => void) | null = null
  readonly #memory: MemoryReservation
  readonly #unsubscribe: () => void

  constructor(
    readonly access: Access,
    readonly feed: ChangeFeed,
    position: ChangePosition,
    readonly sink: WatchSink,
  ) {
    this.#position = position
    this.#memory = access.openReservation()
    this.#unsubscribe = feed.subscribe(() => this.#pump())
    this.#scheduleHeartbeat()
    // This check notes whether the caller has a grant, which may end before the watcher's first turn.
    if (this.#checkAuthorized()) this.#pumpInTurn()
  }

  /** Stops watching, but leaves the connection open. May be called repeatedly. */
  stop(): void {
    if (this.#ended) return
    this.#ended = true
    this.#cancelTimer()
    this.#cancelMemoryWait?.()
    this.#memory.release()
    this.#unsubscribe()
    this.sink.onStop()
  }

  close(): void {
    if (this.#ended) return
    this.stop()
    this.sink.end({ code: 'closing' })
  }

  #pump(): void {
    const isWaiting = this.#blocked || this.#awaitsTurn || this.#cancelMemoryWait !== null
    if (this.#ended || isWaiting || !this.#checkAuthorized()) return
    try {
      const page = this.feed.pageAfter(this.#position)
      const bytes = page.bytes * COPIES_OF_PAGE
      if (page.bytes > ALWAYS_SENT_BYTES_MAX && !this.#memory.tryResize(bytes)) {
        this.#waitForMemory(bytes)
        return
      }
      this.#position = page.position
      const changes = this.#asSeen(page.changes)
      if (changes.length > 0 && !this.sink.write(changes, () => this.#onDrain())) {
        this.#block(bytes)
        return
      }
      if (this.#memory.bytes > 0) this.#memory.release()
      if (page.more) this.#pumpInTurn()
    } catch (error) {
      this.stop()
      const end = endFor(error)
      const level = end.code === 'history-pruned' ? 'warn' : 'error'
      this.access.service.internal.log[level]({ error, position: this.#position }, 'watch ended')
      this.sink.end(end)
    }
  }

  #pumpInTurn(): void {
    this.#awaitsTurn = true
    this.access.service.heavyWork.add('watch', () => {
      this.#awaitsTurn = false
      this.#pump()
    })
  }

  #asSeen(changes: readonly ChangeRow[]): readonly ChangeRow[] {
    const { caller, view, rights } = this.access
    const visible = rights?.visible ?? null
    if (visible !== null)
      return changes.flatMap(change => this.feed.store.reads.changeInScope(visible, change) ?? [])
    // The role as it is now: the one in `caller` is from the start of the watch.
    const reader = caller && view.reads.identities().user(caller.user.id)
    return changes.map(change => changeSeenBy(reader, change))
  }

  #checkAuthorized(): boolean {
    const code = this.#lostAccess()
    if (code === null) return true
    this.stop()
    this.sink.end({ code })
    return false
  }

  #lostAccess(): LostAccess | null {
    if (!this.access.isStillAuthorized()) return 'signed-out'
    if (this.sink.needsAdmin && this.access.rights?.permits('admin') !== true) return 'role-ended'
    return this.#endOfGrants()
  }

  #endOfGrants(): 'grant-ended' | null {
    const { rights, caller, service } = this.access
    const hasGrant = rights?.levelMax !== null
    this.#hadGrant ||= hasGrant
    if (hasGrant || !this.#hadGrant) return null
    service.internal.log.info({ user: caller?.user.username }, 'a watch ended with its last grant')
    return 'grant-ended'
  }

  /** A watcher is never refused once it has started. It falls behind, and keeps sending heartbeats. */
  #waitForMemory(bytes: number): void {
    this.#memory.release()
    this.#cancelMemoryWait = this.access.service.internal.clock.after(MEMORY_RETRY_MS, () => {
      this.#cancelMemoryWait = null
      if (this.#memory.tryResize(bytes)) this.#pumpInTurn()
      else this.#waitForMemory(bytes)
    })
  }

  #block(bytes: number): void {
    this.#blocked = true
    this.#memory.resize(bytes)
    this.#cancelTimer()
    const { internal, options } = this.access.service
    this.#cancelTimer = this.#memory.afterStall(options.watchStallMs, () => {
      this.stop()
      internal.log.info({ position: this.#position }, 'dropped a watcher that stopped reading')
      this.sink.drop()
    })
  }

  #onDrain(): void {
    if (!this.#blocked || this.#ended) return
    this.#blocked = false
    this.#memory.release()
    this.#scheduleHeartbeat()
    this.#pumpInTurn()
  }

  #scheduleHeartbeat(): void {
    this.#cancelTimer()
    const { internal, options } = this.access.service
    this.#cancelTimer = internal.clock.after(options.watchHeartbeatMs, () => {
      if (!this.#checkAuthorized()) return
      this.sink.heartbeat(this.#position)
      this.#scheduleHeartbeat()
    })
  }
}

function endFor(error: unknown): WatchEnd {
  // History was pruned before a slow watcher read it: a gap must be reported.
  if (error instanceof ServiceRefused && error.refusal.code === 'history-pruned')
    return error.refusal
  return { code: error instanceof DamagedHistoryError ? 'history-damaged' : 'internal' }
}
