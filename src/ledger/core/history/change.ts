// One record of history.

import type { Image } from '../../declarations/image.js'
import type { ChangeAction, EntityKind } from '../../features/kinds.js'
import type { Origin } from '../entities.js'

/** One history record, identified by (revision, n). n is its zero-based index within the log entry. */
export type Change = {
  readonly revision: number
  readonly n: number
  readonly timeMs: number
  readonly origin: Origin
  readonly action: ChangeAction
  readonly entity: EntityKind
  readonly entityId: number
  /** For address allocations and utilization alerts: the network id of their region at the time, if any. */
  readonly regionId?: number
  /** null when created. */
  readonly before: Image | null
  /** null when deleted. */
  readonly after: Image | null
}
