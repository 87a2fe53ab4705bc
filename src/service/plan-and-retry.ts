// A write that is planned from what this node has read. If that was out of date, the ledger refuses it, and it is
// planned again.
import type { Refusal } from '../ledger/index.js'
import { Refused } from './refusals.js'

/** Whether the refusal may only say that something changed after it was read, and another attempt is left. */
export type IsOutdated = (refusal: Refusal) => boolean

type PlannedWrite<Plan, Written> = {
  readonly retriesMax: number
  /** A refusal that shows an outdated plan, as `revision-mismatch` does. */
  readonly outdatedIf?: Refusal['code'] | undefined
  /** Whether the plan depends on which addresses are allocated. */
  readonly mayRace?: boolean
  /** What it throws is final. */
  readonly plan: (attempt: number, isOutdated: IsOutdated) => Promise<Plan>
  readonly submit: (plan: Plan, isOutdated: IsOutdated) => Promise<Written>
}

export async function planAndRetry<Plan, Written>(write: PlannedWrite<Plan, Written>) {
  for (let attempt = 0; ; attempt += 1) {
    const isOutdated: IsOutdated = refusal => {
      const { code } = refusal.code === 'step-refused' ? refusal.refusal : refusal
      if (code === 'revision-mismatch' || code === write.outdatedIf)
        return attempt < write.retriesMax
      // A run may have been made or opened meanwhile, or an address allocated where one was planned. Mostly these
      // refusals are final, so they get only one more attempt.
      const mayBeRace = code === 'address-taken' || code === 'allocation-ended'
      return mayBeRace && attempt === 0 && write.mayRace === true
    }
    const plan = await write.plan(attempt, isOutdated)
    try {
      return await write.submit(plan, isOutdated)
    } catch (error) {
      if (!(error instanceof Refused && isOutdated(error.refusal))) throw error
    }
  }
}
