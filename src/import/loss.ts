// What a DHCP server's file tells its clients, and a take-over would not.
import type { Clause } from './clauses/clause.js'

/** `restriction`: clients that were kept out, or kept apart, may no longer be. A terminal asks about the first two. */
export const lossKinds = ['restriction', 'no-router', 'difference'] as const
export type LossKind = (typeof lossKinds)[number]

/**
 * A part of an answer. `address` is also the pool, and whether there is an answer at all. `boot` is the fields file,
 * sname and siaddr. `any` stands for a statement that is not understood.
 */
export type AnswerPart = 'address' | 'boot' | `option-${number}` | 'any'

export type LostHost = {
  readonly name: string | null
  readonly mac: string | null
  readonly ip: string | null
}

export type Loss = {
  readonly kind: LossKind
  /** The included file; null for the main one. */
  readonly file: string | null
  /** null in JSON, and for what a server does by default. */
  readonly row: number | null
  /** The file's own words, after those of the blocks around them. */
  readonly statement: string
  readonly effect: Clause
  /** CIDRs, which need not be networks of the ledger; null for all networks of the file. */
  readonly networks: readonly string[] | null
  /** `some` are those of a class, a condition or a pool. */
  readonly clients: 'all' | 'some' | 'hosts'
  /** For `hosts`, all in the same networks. Many hosts make several losses. */
  readonly hosts: readonly LostHost[]
  /** Empty if no answer changes, as with a hook. */
  readonly parts: readonly AnswerPart[]
}
