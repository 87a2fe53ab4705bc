// The leader's job of telling secondaries that a zone has changed (RFC 1996). With nothing to tell, it has no timer.
import { ChangedZones, type Secondary, type Zone } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import type { Service } from '../../service/index.js'
import { keyOf } from './authenticate.js'
import { ACKNOWLEDGED, NotifySender, type Sent } from './notify-sender.js'

/** It stays for a pause after its last message, so that the next change waits for that too. */
type Notice = {
  readonly secondary: Secondary
  readonly zone: Zone
  triesLeft: number
  dueMs: number
  /** The last message; null if the zone has changed since. */
  sent: Sent | null
}

const TRIES = 6
const PAUSE_MS = 1000
/** A new leader notifies the secondaries of every zone, which may take many thousands of messages. */
const MESSAGES_PER_TURN = 50

export class Notifier {
  readonly #service: Service
  readonly #log: Log
  readonly #sender: NotifySender
  readonly #unsubscribers: (() => void)[]
  /** By zone id, the `changed` that has notices. */
  readonly #noticed = new Map<number, number>()
  readonly #notices = new Map<string, Notice>()
  readonly #changedZones = new ChangedZones()
  #isLeader = false
  #timer: NodeJS.Timeout | undefined
  #wakeMs = Infinity

  /** @param hosts gives the addresses on which this node answers DNS now */
  constructor(hosts: () => readonly string[], { service, log }: { service: Service; log: Log }) {
    this.#service = service
    this.#log = log
    this.#sender = new NotifySender(hosts)
    const notice = (): void => this.#attempt(() => this.#notice())
    const onStatus = (): void => {
      this.#isLeader = service.raft.status().role === 'leader'
      if (this.#isLeader) notice()
      else this.#forget()
    }
    this.#unsubscribers = [service.raft.onStatus(onStatus), service.onApplied(notice)]
    onStatus()
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe()
    this.#forget()
  }

  /** A new leader tells everything once, as it cannot know what the last one told. */
  #forget(): void {
    clearTimeout(this.#timer)
    this.#wakeMs = Infinity
    this.#changedZones.reset()
    this.#noticed.clear()
    this.#notices.clear()
    this.#sender.close()
  }

  /** The state cannot be read while it is loaded again. The next change starts afresh. */
  #attempt(work: () => void): void {
    try {
      work()
    } catch (error) {
      this.#log.warn({ err: error }, 'secondaries could not be notified')
      this.#forget()
    }
  }

  #notice(): void {
    if (!this.#isLeader) return
    const { reads } = this.#service.nodeView
    // A restored copy may be only a trial, and must not call on the real secondaries.
    if (reads.cluster()?.effects === 'off') return
    for (const zone of this.#changedZones.take(reads.zones())) {
      if (zone.secondaries.length === 0 || this.#noticed.get(zone.id) === zone.changed) continue
      this.#noticed.set(zone.id, zone.changed)
      for (const secondary of zone.secondaries) {
        const key = `${zone.id} ${secondary.address} ${secondary.port}`
        const { dueMs = 0, sent = null } = this.#notices.get(key) ?? {}
        sent?.forget()
        this.#notices.set(key, { secondary, zone, triesLeft: TRIES, dueMs, sent: null })
        this.#wakeAt(dueMs)
      }
    }
  }

  #wakeAt(timeMs: number): void {
    if (timeMs >= this.#wakeMs) return
    clearTimeout(this.#timer)
    this.#wakeMs = timeMs
    this.#timer = setTimeout(
      () => this.#attempt(() => this.#sendDue()),
      Math.max(0, timeMs - performance.now()),
    )
  }

  #sendDue(): void {
    const nowMs = performance.now()
    let [left, nextMs] = [MESSAGES_PER_TURN, Infinity]
    for (const [key, notice] of this.#notices) {
      if (notice.dueMs > nowMs) nextMs = Math.min(nextMs, notice.dueMs)
      else if (left-- === 0) {
        nextMs = nowMs
        break
      } else {
        // The notice moves to the end, so that the next turn finds those that are still due at the front.
        this.#notices.delete(key)
        if (this.#advance(notice, nowMs)) this.#notices.set(key, notice)
      }
    }
    this.#wakeMs = Infinity
    this.#wakeAt(nextMs)
  }

  /** @returns false if the notice is finished */
  #advance(notice: Notice, nowMs: number): boolean {
    const { zone, secondary, sent } = notice
    sent?.forget()
    const isCurrent = this.#service.nodeView.reads.zones().byName(zone.name)?.floor === zone.floor
    if (sent?.outcome === ACKNOWLEDGED || !isCurrent) return false
    if (notice.triesLeft === 0) {
      const about = { zone: zone.name, secondary, outcome: sent?.outcome }
      this.#log.warn(about, 'a secondary did not acknowledge NOTIFY')
      return false
    }
    notice.triesLeft -= 1
    notice.dueMs = nowMs + PAUSE_MS
    notice.sent = this.#sender.send(zone, secondary, keyOf(this.#service, zone))
    return true
  }
}
