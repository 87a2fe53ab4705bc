import type { StepCommand } from '../../core/commands.js'
import { type CommandDescription, PLAIN, packedByHand, since } from '../../declarations/command.js'
import { ACTION_UNDO_VERSION, RESTORE_VERSION } from '../../declarations/command-versions.js'
import { TRANSACTION_ROWS_MAX, TRANSACTION_STEPS_MAX } from '../../declarations/limits.js'
import type {
  CreateAllocationCommand,
  ReleaseAllocationCommand,
  UpdateAllocationCommand,
} from '../allocations/commands.js'

/** Refers to the result of an earlier step in the same transaction, by zero-based index. */
export type StepReference = { readonly step: number }

/** The command `C`, where `Field` may also be a reference to an earlier step. */
type Referring<C, Field extends keyof C> = Omit<C, Field> & {
  readonly [F in Field]: C[F] | StepReference
}

/** Edits to existing entities, allowed in transactions since version 7. */
export type EditCommand =
  | UpdateAllocationCommand
  | StepCommand<'allocation.renew'>
  | StepCommand<'network.update'>
  | StepCommand<'subnet.update'>

/** A step may refer to an earlier step in place of a network, range, pool, allocation or block CIDR. */
type ReferringStep =
  | (Omit<StepCommand<'network.create'>, 'place'> & {
      readonly place:
        | { readonly cidr: string | StepReference }
        | { readonly parentId: number | StepReference; readonly prefixLength: number }
    })
  | (Omit<Referring<CreateAllocationCommand, 'networkId'>, 'place'> & {
      readonly place:
        | Exclude<CreateAllocationCommand['place'], { readonly rangeId: number }>
        | { readonly rangeId: number | StepReference }
    })
  | Referring<StepCommand<'range.create'>, 'networkId'>
  | Referring<ReleaseAllocationCommand, 'id'>
  | Referring<StepCommand<'reservation.add'>, 'networkId'>
  /** Its `id` may refer to an earlier step since version 8. */
  | Referring<StepCommand<'subnet.update'>, 'id'>
  | Referring<StepCommand<'pool.create'>, 'cidr'>
  | Referring<StepCommand<'block.allocate'>, 'pool'>
  | Referring<StepCommand<'number.allocate'>, 'pool'>

export type TransactionStep = ReferringStep | Exclude<StepCommand, Pick<ReferringStep, 'type'>>

/** Applies the steps in order and atomically, in one log entry. Each step sees the effects of earlier ones. */
export type TransactionCommand = {
  readonly type: 'transaction'
  readonly steps: readonly TransactionStep[]
  /** The revision that the steps undo. Their values are then from that time, and were not chosen by the caller. */
  readonly undoes?: number
  /**
   * The revision that each step undoes, of which `undoes` is the first. The steps of one revision are adjacent. With
   * this field, a refusal lists all refused steps.
   */
  readonly stepRevisions?: readonly number[]
}

/** With `stepRevisions`, this `ifRevision` requires that an earlier step of the same transaction wrote the object. */
export const WRITTEN_BY_UNDO = 0

export const transactionLimits = { stepsMax: TRANSACTION_STEPS_MAX, rowsMax: TRANSACTION_ROWS_MAX }

export const transactionCommands: {
  readonly transaction: CommandDescription<Omit<TransactionCommand, 'type'>>
} = {
  transaction: packedByHand<TransactionCommand>(32, 3, 'steps', {
    steps: PLAIN,
    undoes: since(RESTORE_VERSION, PLAIN),
    stepRevisions: since(ACTION_UNDO_VERSION, PLAIN),
  }),
}
