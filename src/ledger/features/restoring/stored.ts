// The kinds of object that a restore or an undo can bring back.
import type { Range } from '../../core/claims/range.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { Allocation, Network, NumberClaim, NumberPool } from '../../core/entities.js'
import type { EditStep } from '../imports/steps.js'
import type { TransactionStep } from '../transactions/commands.js'

export type Stored = {
  readonly allocation: Allocation
  readonly reservation: Reservation
  readonly network: Network
  /** A network whose contents stayed in the plan, and which takes them back from the network around it. */
  readonly 'absorbed-network': Network
  readonly range: Range
  readonly number: NumberClaim
  readonly 'number-pool': NumberPool
  /** A command that writes former values, or creates a removed object again. */
  readonly step: TransactionStep | EditStep
}

export type StoredKind = keyof Stored

/** The places in which any of them keeps its tags. */
export type WithTags = {
  readonly tags?: readonly string[] | undefined
  readonly details?: WithTags | null | undefined
  readonly set?: WithTags | undefined
  readonly aggregate?: string | null | undefined
}
