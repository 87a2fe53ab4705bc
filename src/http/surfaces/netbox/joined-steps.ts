// Joins the commands for the items of one request into the steps of one transaction.
import { type Command, isStepType, type TransactionStep } from '../../../ledger/index.js'
import { assert } from '../../../lib/index.js'

/** A command or step, with the index in the request of the item that it is for. */
export type ForItem<Step> = { readonly command: Step; readonly itemIndex: number }

export function joinSteps(commands: readonly ForItem<Command>[]): ForItem<TransactionStep>[] {
  const steps: ForItem<TransactionStep>[] = []
  for (const { command, itemIndex } of withRevisionsCheckedFirst(commands)) {
    const offset = steps.length
    const own = command.type === 'transaction' ? command.steps : [asStep(command)]
    steps.push(...own.map(step => ({ command: shiftStepReference(step, offset), itemIndex })))
  }
  return steps
}

function asStep(command: Command): TransactionStep {
  assert(isStepType(command.type), `${command.type} can be a step of a transaction`)
  return command as TransactionStep
}

/**
 * Resizing or moving a prefix can change the revision of another one in the list, such as its child. So edits that
 * change nothing check all the revisions first.
 */
function withRevisionsCheckedFirst(
  commands: readonly ForItem<Command>[],
): readonly ForItem<Command>[] {
  const reshapes = commands.some(({ command }) => isReshape(command))
  if (!reshapes) return commands
  const checks: ForItem<Command>[] = []
  const edits = commands.map(({ command, itemIndex }) => {
    if (!isReshape(command) && command.type !== 'subnet.update') return { command, itemIndex }
    const { id, ifRevision } = command
    if (ifRevision !== null)
      checks.push({ command: { type: 'network.update', id, ifRevision, set: {} }, itemIndex })
    return { command: { ...command, ifRevision: null }, itemIndex }
  })
  return [...checks, ...edits]
}

function isReshape(command: Command): command is Command<'network.resize' | 'network.move'> {
  return command.type === 'network.resize' || command.type === 'network.move'
}

/** Offsets a reference to an earlier step. In this API, only `subnet.update` has one. */
function shiftStepReference(step: TransactionStep, offset: number): TransactionStep {
  const isReference = step.type === 'subnet.update' && typeof step.id === 'object'
  return isReference ? { ...step, id: { step: step.id.step + offset } } : step
}
