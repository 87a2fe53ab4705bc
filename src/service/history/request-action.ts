// Joins the commands of one request into one action, and knows whether the request has changed anything.
import type { ActionLink, Outcome } from '../../ledger/index.js'
import type { Service } from '../service.js'

export class RequestAction {
  /** The id under which the request's commands join those of the same user's other requests; null for none. */
  id: string | null = null
  /** The request's latest revision that recorded a change; null if there is none. It identifies the action. */
  revision: number | null = null
  readonly #service: Service
  #isBegun = false

  constructor(service: Service) {
    this.#service = service
  }

  /** Without this call, commands stay apart. The DHCP server, for example, sends all its commands with one `Access`. */
  begin(id: string | null): void {
    this.#isBegun = true
    this.id = id
  }

  /** What the next command must carry. */
  get link(): ActionLink | undefined {
    const { id, revision } = this
    if (id !== null) return { id }
    return revision === null ? undefined : { afterRevision: revision }
  }

  /** @param outcome of a command that this node has applied, or that an idempotency key replays */
  note({ ok, originalRevision }: Outcome): void {
    if (!ok || !this.#isBegun) return
    const { reads } = this.#service.internal.store
    const newest = reads.chainHead().revision
    // Most writes are decided by the newest change, which is in memory.
    const hasChanges =
      originalRevision === newest ||
      (originalRevision < newest && reads.revisionTimeMs(originalRevision) !== null)
    if (hasChanges) this.revision = originalRevision
  }
}
