// Runs the steps of a transaction that undoes one or several revisions.

import { isFailure } from '../../../lib/index.js'
import { decideStep, decideSteps } from '../../core/atomic-steps.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision, done, invalid, refuse } from '../../core/decision.js'
import type { Result, StepRefusal } from '../../core/outcomes.js'
import { bringBack } from '../restoring/bring-back.js'
import { returnMarks } from '../sources/undone-revision.js'
import { grantCutsOf, returnGrants } from '../teams/grant-returns.js'
import { type TransactionStep, transactionLimits, WRITTEN_BY_UNDO } from './commands.js'
import { resolveStep } from './step-references.js'

/** Prepares the steps that undo a revision. @returns a function to call once they have run */
export function beginUndo(context: CommandContext, undoes: number): () => void {
  const cuts = grantCutsOf(context, undoes)
  const partIds = new Set(cuts.flatMap(cut => cut.partIds))
  context.undoes = undoes
  context.isSparedByUndo = ({ id, revision }) => revision < undoes || partIds.has(id)
  return () => {
    returnGrants(context, cuts)
    returnMarks(context, undoes)
  }
}

/** Decides a step of any transaction. @param results those of the steps to which it may refer */
export function decideTransactionStep(
  context: CommandContext,
  step: TransactionStep,
  results: readonly Result[],
): Decision {
  const { undoes } = context
  const current = undoes === null ? step : bringBack(context, 'step', step, { revision: undoes })
  const resolved = isFailure(current) ? current : resolveStep(current, results)
  return isFailure(resolved) ? resolved : decideStep(context, resolved.command)
}

/**
 * Goes on after a refused step, only to find the other refusals. The transaction is then rolled back as a whole.
 * @param stepRevisions the revision that each step undoes
 */
export function decideUndoSteps(
  context: CommandContext,
  steps: readonly TransactionStep[],
  stepRevisions: readonly number[],
): Decision {
  if (stepRevisions.length !== steps.length)
    return invalid('stepRevisions', stepRevisions.length, 'must have one revision for each step')
  const refusals: StepRefusal[] = []
  let endUndo = (): void => {}
  let ofRevision: Result[] = []
  const decideOne = (step: TransactionStep, { length: index }: readonly Result[]): Decision => {
    const undoes = stepRevisions[index] as number
    if (undoes !== stepRevisions[index - 1]) {
      endUndo = beginUndo(context, undoes)
      ofRevision = []
    }
    let decision = done()
    context.tentatively(() => {
      decision = decideTransactionStep(context, withOwnRevision(context, step), ofRevision)
      return decision.ok
    })
    if (!decision.ok) refusals.push({ step: index, refusal: decision.refusal })
    ofRevision.push(decision.ok ? decision.result : { type: 'none' })
    const [first] = refusals
    if (first !== undefined) return index === steps.length - 1 ? refuse(first.refusal) : done()
    if (undoes !== stepRevisions[index + 1]) endUndo()
    return decision
  }
  const decided = decideSteps(context, steps, decideOne, transactionLimits)
  const [first, ...others] = refusals
  if (first !== undefined) return refuse({ code: 'step-refused', ...first, others })
  return isFailure(decided) ? decided : answer({ type: 'transaction', results: decided.results })
}

function withOwnRevision({ revision }: CommandContext, step: TransactionStep): TransactionStep {
  const expectsOwn = 'ifRevision' in step && step.ifRevision === WRITTEN_BY_UNDO
  return expectsOwn ? { ...step, ifRevision: revision } : step
}
