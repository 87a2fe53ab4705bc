import { command, PLAIN, packedByHand, plain, since } from '../../declarations/command.js'
import { number, oneOf, text } from '../../declarations/field.js'
import { secretKinds } from '../../declarations/names.js'

/**
 * Proposed by the leader. Deletes a batch of the oldest history and idempotency records that exceed an age or count
 * limit (null = no count limit). The command carries the limits, so all nodes delete the same rows whatever their
 * configuration.
 */
export type PruneCommand = {
  readonly type: 'prune'
  readonly changesBeforeMs: number
  readonly changesMax: number | null
  readonly idempotencyBeforeMs: number
  readonly idempotencyMax: number | null
  readonly rowsMax: number
  /** Which ended claims to delete too. If absent, they are all kept, as before version 7. */
  readonly past?: PruneScanRange
}

/**
 * Selects released, expired and cancelled items last changed before `beforeRevision`, where retained history starts.
 * The scan of allocations starts at (`fromRevision`, `fromId`).
 */
export type PruneScanRange = {
  readonly fromRevision: number
  readonly fromId: number
  readonly beforeRevision: number
}

export const upkeepCommands = {
  /** Proposed by the leader. Ends up to `rowsMax` leases and holds that are due at the entry's time. */
  expire: command(12, 1, 'cluster', { rowsMax: number }),
  /** Proposed by the leader. Releases up to `rowsMax` claims that still belong to deleted pools. */
  sweep: command(33, 3, 'cluster', { rowsMax: number }),
  prune: packedByHand<PruneCommand>(14, 1, 'cluster', {
    ...plain('changesBeforeMs', 'changesMax', 'idempotencyBeforeMs', 'idempotencyMax', 'rowsMax'),
    past: since(7, PLAIN),
  }),
}

export const sealingCommands = {
  /**
   * Proposed by the leader to re-encrypt a value with the cluster's secret, if it was plaintext or encrypted with one
   * node's secret. Users see no change, so it is not recorded in history.
   */
  'secret.seal': command(170, 7, 'cluster', {
    what: oneOf(secretKinds),
    /**
     * The id of the signing key or webhook. For the mail password, the revision at which it was set; for a TSIG key,
     * its zone's id and revision with a space between, or for a key for updates `key` and its id. For a webhook's
     * URL or Authorization header, see `credentialId`.
     */
    id: text,
    sealed: text,
  }),
}
