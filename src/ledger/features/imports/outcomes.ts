// Refusals for import commands.
import type { ImportState } from './entities.js'

export type ImportRefusal =
  | { readonly code: 'import-not-found'; readonly uid: string }
  /** The command is not allowed in the import's current state. */
  | { readonly code: 'import-state'; readonly uid: string; readonly state: ImportState }
  /** `taken` is a network or address in the target of a copy. */
  | { readonly code: 'target-not-empty'; readonly cidr: string; readonly taken: string }
  /** The maximum number of imports is stored, and all are in progress, so none can be dropped. */
  | { readonly code: 'too-many-imports'; readonly max: number }
  /** The budget of bytes is taken by imports that cannot be dropped for this caller. */
  | { readonly code: 'imports-too-large'; readonly maxMib: number }
