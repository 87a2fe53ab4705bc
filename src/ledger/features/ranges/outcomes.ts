// Refusals that concern ranges. `range` is the range's addresses as text, `name` its name.
import type { Skipped } from '../../core/choice/terms.js'
export type NamedRange = {
  readonly rangeId: number
  readonly range: string
  readonly name: string | null
}

export type RangeRefusal =
  | { readonly code: 'range-not-found'; readonly id: number }
  /** `what`, a range or CIDR, would overlap the range, cut it or leave it outside; or it is a pool, which has none. */
  | ({ readonly code: 'range-in-the-way'; readonly what: string } & NamedRange)
  | ({ readonly code: 'range-full'; readonly skipped?: Skipped } & NamedRange)
  /** The run was opened, and cannot come back while its range exists. */
  | ({ readonly code: 'run-is-open' } & NamedRange)
  | { readonly code: 'too-many-ranges'; readonly cidr: string; readonly max: number }
