// Checks notification rules on the leader. Each check ("review") submits the "crossings": pairs of a rule and a
// resource whose utilization appears to have crossed the rule's threshold. The state machine decides whom to notify.
// The job works in batches, as rules may watch tens of thousands of networks.
import type { GatewayView } from '../../gateway/index.js'
import { CROSSINGS_PER_REVIEW_MAX } from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import { crossingsToReview, type RuleReads } from './rule-crossings.js'

export type RuleJobOptions = {
  /** The least time from the end of one review to the start of the next, ms. */
  readonly everyMs: number
}

export type RuleJobDependencies = LeaderWorkDependencies & {
  readonly effectsOff: () => boolean
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly appliedIndex: () => number
  /** Queries on the state. Do not cache: installing a snapshot may replace this object. */
  readonly reads: RuleReads
  readonly hasUser: (id: number) => boolean
}

const warning = 'checking notification rules failed; will retry'

export class RuleJob {
  readonly #dependencies: RuleJobDependencies
  readonly #work: LeaderWork
  /** Applied index at which a review last found nothing to do. */
  #idleAtIndex = -1

  constructor({ everyMs }: RuleJobOptions, dependencies: RuleJobDependencies) {
    this.#dependencies = dependencies
    this.#work = new LeaderWork(
      { name: 'notification rules', everyMs, warning },
      dependencies,
      () => this.#review(),
    )
  }

  close(): void {
    this.#work.close()
  }

  async #review(): Promise<void> {
    const { gateway, reads, hasUser, appliedIndex } = this.#dependencies
    const index = appliedIndex()
    if (!this.#work.isActive || index === this.#idleAtIndex) return
    const submittedCount = await this.#work.submitInBatches(
      crossingsToReview(reads, hasUser),
      CROSSINGS_PER_REVIEW_MAX,
      crossings => submitJobCommand(gateway, { type: 'rules.review', crossings }),
    )
    if (submittedCount === 0) this.#idleAtIndex = index
  }
}
