// Packs the groups of an undo into as few commands as the ledger's limits allow, and traces refusals back to them.
import {
  CHANGE_BYTES_MAX,
  type Command,
  type Refusal,
  TRANSACTION_ROWS_MAX,
  TRANSACTION_STEPS_MAX,
} from '../../../../ledger/index.js'
import { type Conflict, type Group, type GroupStep, mainChangeOf } from './action-plan.js'

/** These leave room for what an undo records besides the reverse of each change, such as returned grants. */
const ROWS_MAX = 0.8 * TRANSACTION_ROWS_MAX
const STEP_BYTES_MAX = CHANGE_BYTES_MAX / 2

/** One command of an undo. */
export type Part = {
  readonly command: Command
  readonly groups: readonly Group[]
  /** In the order of the command's steps. */
  readonly steps: readonly (GroupStep & { readonly group: Group })[]
}

/** @param groups latest first @returns the parts in the order in which they must be applied */
export function partsOf(groups: readonly Group[]): Part[] {
  const batches: Group[][] = []
  let room = { steps: 0, rows: 0, bytes: 0 }
  for (const group of groups) {
    const steps = group.steps.length
    const rows = Math.max(steps, group.changes.length)
    const bytes = JSON.stringify(group.steps.map(({ command }) => command)).length
    const fits = steps <= room.steps && rows <= room.rows && bytes <= room.bytes
    if (group.command !== undefined || !fits) {
      batches.push([])
      room = { steps: TRANSACTION_STEPS_MAX, rows: ROWS_MAX, bytes: STEP_BYTES_MAX }
    }
    batches.at(-1)?.push(group)
    const stepsLeft = group.command === undefined ? room.steps - steps : 0
    room = { steps: stepsLeft, rows: room.rows - rows, bytes: room.bytes - bytes }
  }
  return batches.map(partOf)
}

function partOf(groups: readonly Group[]): Part {
  const own = groups[0]?.command
  if (own !== undefined) return { command: own, groups, steps: [] }
  const steps = groups
    .flatMap(group => group.steps.map(step => ({ ...step, group })))
    .sort((one, other) => one.position - other.position)
  const stepRevisions = steps.map(({ change }) => change.revision)
  const command: Command = {
    type: 'transaction',
    steps: steps.map(step => step.command),
    undoes: stepRevisions[0] ?? 0,
    stepRevisions,
  }
  return { command, groups, steps }
}

/** The conflicts that the refusal of a part stands for. It is empty if no single group is to blame. */
export function conflictsIn(
  { groups, steps }: Part,
  refusal: Refusal,
): (Conflict & { readonly group: Group; readonly cause: Refusal })[] {
  const refusedSteps = refusal.code === 'step-refused' ? [refusal, ...(refusal.others ?? [])] : []
  const conflicts = refusedSteps.flatMap(({ step: index, refusal: cause }) => {
    const step = steps[index]
    return step === undefined ? [] : [{ group: step.group, change: step.change, cause }]
  })
  const [group] = groups
  if (conflicts.length > 0 || group === undefined || groups.length > 1) return conflicts
  return [{ group, change: mainChangeOf(group.changes), cause: refusal }]
}
