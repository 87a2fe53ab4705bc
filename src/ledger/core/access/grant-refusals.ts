// Refusals of callers whose grants do not reach.
import type { Level } from './entities.js'

/** `what` names only what the caller typed or may see. */
export type GrantRefusal =
  | { readonly code: 'not-granted'; readonly level: Level; readonly what: string }
  /** All free blocks of the `wanted` size in the network `cidr` are in the scope of somebody else's grant or token. */
  | { readonly code: 'space-set-aside'; readonly cidr: string; readonly wanted: string }
  /** A pool would grow to `cidr`, and so into `scope`, which somebody else's grant or token has. */
  | { readonly code: 'grant-in-the-way'; readonly cidr: string; readonly scope: string }
  /** Too many grants would end or shrink with the networks of one command. */
  | { readonly code: 'too-many-grant-changes'; readonly rows: number; readonly rowsMax: number }
  /** A grant has the level, but one of its limits is in the way. `max` is the limit's value, as text. */
  | {
      readonly code: 'grant-limit'
      readonly limit: 'own_only' | 'addresses_max' | 'prefix_length_min'
      readonly max: string
      readonly what: string
    }
