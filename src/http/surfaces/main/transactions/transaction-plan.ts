// One step of a request may need several commands, for example to name a gateway. The ledger numbers commands and the
// client numbers steps, so references, results and refusals are translated between the two.
import type { Result, StepReference, TransactionStep } from '../../../../ledger/index.js'
import { Refused } from '../../../../service/index.js'

/** The fields of a command, or of its `place`, that can refer to an earlier step. */
const REFERRING_FIELDS = ['id', 'networkId', 'parentId', 'rangeId', 'cidr', 'pool'] as const
/** How the ledger quotes a reference that it refuses. */
const QUOTED_REFERENCE = /^step (\d+)$/

export class TransactionPlan {
  readonly commands: TransactionStep[] = []
  /** The first command of each step. */
  readonly ownCommands: TransactionStep[] = []
  /** For each step, the index of its first command. */
  readonly #starts: number[] = []

  /** @param planned the commands of each step. The first refers to other steps, and the others only to the first. */
  constructor(planned: readonly (readonly TransactionStep[])[]) {
    for (const [index, [own, ...following]] of planned.entries()) {
      if (own === undefined) throw new Error(`Step ${index} has no command.`)
      const start = this.commands.length
      this.#starts.push(start)
      this.ownCommands.push(own)
      // A reference to a later step must stay one, so that the ledger refuses it.
      this.commands.push(withReferences(own, step => this.#starts[step] ?? start + step - index))
      for (const command of following) this.commands.push(withReferences(command, () => start))
    }
  }

  /**
   * A replayed result may stem from a plan with other commands than this one, because the gateway has its name by now.
   * So the results are matched by their types, from the last to the first.
   * @returns one result for each step
   */
  resultsOfSteps(results: readonly Result[]): Result[] {
    const remaining = [...results]
    const matched: Result[] = []
    for (const command of this.ownCommands.toReversed()) {
      let result = remaining.pop()
      if (givesNetwork(command))
        while (result && result.type !== 'network') result = remaining.pop()
      if (result === undefined) throw new Error('The ledger returned fewer results than steps.')
      matched.push(result)
    }
    return matched.reverse()
  }

  /** @returns the refusal with the client's step numbers */
  renumbered(error: Refused): Refused {
    const { refusal, replayedFrom } = error
    if (refusal.code !== 'step-refused') return error
    const step = this.#stepAt(refusal.step)
    const cause = refusal.refusal
    const quoted = cause.code === 'invalid' ? QUOTED_REFERENCE.exec(String(cause.value)) : null
    if (cause.code !== 'invalid' || quoted === null)
      return new Refused({ ...refusal, step }, replayedFrom)
    const target = Number(quoted[1])
    const referred = target < refusal.step ? this.#stepAt(target) : step + target - refusal.step
    const value = `step ${referred}`
    return new Refused({ ...refusal, step, refusal: { ...cause, value } }, replayedFrom)
  }

  #stepAt(commandIndex: number): number {
    return this.#starts.findLastIndex(start => start <= commandIndex)
  }
}

function givesNetwork({ type }: TransactionStep): boolean {
  return type === 'network.create' || type === 'network.update' || type === 'subnet.update'
}

function withReferences<Fields extends object>(
  fields: Fields,
  indexOf: (step: number) => number,
): Fields {
  const copy = { ...fields } as { [name: string]: unknown }
  for (const name of REFERRING_FIELDS) {
    const value = copy[name]
    if (isReference(value)) copy[name] = { step: indexOf(value.step) }
  }
  if (copy.place) copy.place = withReferences(copy.place, indexOf)
  return copy as Fields
}

function isReference(value: unknown): value is StepReference {
  return typeof value === 'object' && value !== null && 'step' in value
}
