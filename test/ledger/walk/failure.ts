// A failed episode: what went wrong, the fewest steps that still show it, and their text.
import type { Outcome } from '../../../src/ledger/index.js'
import { checkEnd } from './end-checks.js'
import { Episode, type Step } from './episode.js'
import { toJson } from './memory.js'

export type Failure = {
  readonly error: Error
  /** Up to the one that failed. The first founds the cluster. */
  readonly steps: readonly Step[]
  /** Of the steps that had one. */
  readonly outcomes: readonly Outcome[]
}

/** The same for failures that differ only in ids and addresses. */
export function kindOf({ error, steps, outcomes }: Failure): string {
  const [sentence = ''] = error.message.split('\n')
  const where = steps[outcomes.length]?.command.type ?? 'at the end'
  return `${where}: ${sentence.replace(/[\da-f:]*\d[\da-f:./-]*/g, '#')}`
}

/** Leaves out steps, and parts of steps, for as long as the same kind of failure remains. */
export async function shrink(failure: Failure): Promise<Failure> {
  let smallest = failure
  const attempt = async (steps: readonly Step[]): Promise<void> => {
    const again = await replay(steps, failure.outcomes.length === failure.steps.length)
    if (again !== null && kindOf(again) === kindOf(failure)) smallest = again
  }
  await attempt(failure.steps.filter((_, index) => failure.outcomes[index]?.ok !== false))
  for (let before: Failure | null = null; before !== smallest;) {
    before = smallest
    for (let size = smallest.steps.length >> 1; size >= 1; size >>= 1)
      for (let from = smallest.steps.length - size; from >= 1; from -= size)
        if (from < smallest.steps.length)
          await attempt(smallest.steps.filter((_, index) => index < from || index >= from + size))
    for (const step of smallest.steps)
      for (const simpler of simplerSteps(step))
        if (smallest.steps.includes(step))
          await attempt(smallest.steps.map(other => (other === step ? simpler : other)))
  }
  return smallest
}

function simplerSteps(step: Step): Step[] {
  const { command, principal, idempotency } = step
  const plain = principal || idempotency ? [{ ...step, principal: null, idempotency: null }] : []
  if (command.type !== 'transaction' && command.type !== 'bulk') return plain
  const shorter = command.steps.map(left => ({
    ...command,
    steps: command.steps.filter(one => one !== left),
  }))
  return [...plain, ...shorter.map(one => ({ ...step, command: one }) as Step)]
}

async function replay(steps: readonly Step[], checksEnd: boolean): Promise<Failure | null> {
  const episode = await Episode.open()
  const outcomes: Outcome[] = []
  try {
    for (const step of steps) {
      // Without earlier steps, a prune may claim that more history is gone than is. No leader sends that.
      const past = step.command.type === 'prune' ? step.command.past : undefined
      if (past !== undefined && past.beforeRevision > episode.reads.oldestRevision()) return null
      outcomes.push(episode.take(step))
    }
    if (checksEnd) await checkEnd(episode, false)
    return null
  } catch (error) {
    return { error: error as Error, steps: steps.slice(0, outcomes.length + 1), outcomes }
  } finally {
    episode.close()
  }
}

/** A line for each step after the first: seconds since that, the command, and what became of it. */
export function failureLines({ error, steps, outcomes }: Failure): string[] {
  const startMs = steps[0]?.timeMs ?? 0
  const lines = steps.map(
    ({ timeMs, command, principal, idempotency, version, abandoned }, index) => {
      const caller = principal === null ? '' : ` as user ${principal.userId}`
      const key = idempotency === null ? '' : ` with ${idempotency.scopeHash}`
      const upgrade =
        version > (steps[index - 1]?.version ?? version) ? `(version ${version}) ` : ''
      const preview = abandoned ? `(after a preview of ${toJson(abandoned)}) ` : ''
      return `  ${(timeMs - startMs) / 1000} s ${upgrade}${preview}${toJson(command)}${caller}${key} -> ${outcomeText(outcomes[index])}`
    },
  )
  return [...lines.slice(1), error.stack ?? error.message]
}

function outcomeText(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'fails'
  if (!outcome.ok) return outcome.refusal.code
  const ids = [...toJson(outcome.result).matchAll(/"(\w+)":\{"id":(\d+)/g)]
  return ids.map(([, what, id]) => `${what} ${id}`).join(', ') || 'done'
}
