// On the leader: raises an alert for each DHCP scope that nobody has served for a while, and resolves it again.
import type { GatewayView } from '../../gateway/index.js'
import { type Alert, type Network, REVIEW_SUBJECTS_MAX } from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import type { Sleep } from '../repeating-task.js'

export type ServingJobOptions = {
  readonly everyMs: number
  /** How long a scope must be unserved. A planned restart is shorter. */
  readonly afterMs: number
}

export type ServingJobDependencies = LeaderWorkDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly scopes: () => readonly Network[]
  readonly isServed: (network: Network) => boolean
  readonly openAlerts: (networkId: number) => readonly Alert[]
}

type Change = { readonly id: number; readonly isServed: boolean }

const warning = 'checking which DHCP scopes are served failed; will retry'

export class ServingJob {
  readonly #work: LeaderWork
  /** By network id: since when, by the monotonic clock, this leader has found its scope unserved. */
  #unservedSinceMs = new Map<number, number>()

  constructor(
    private readonly options: ServingJobOptions,
    private readonly dependencies: ServingJobDependencies,
  ) {
    const { everyMs } = options
    this.#work = new LeaderWork({ name: 'serving alerts', everyMs, warning }, dependencies, () =>
      this.#review(),
    )
  }

  close(): void {
    this.#work.close()
  }

  async #review(): Promise<Sleep> {
    const scopes = this.#work.isActive ? this.dependencies.scopes() : []
    if (scopes.length === 0) return this.#unservedSinceMs.clear()
    await this.#work.submitInBatches(this.#changes(scopes), REVIEW_SUBJECTS_MAX, batch => {
      const idsOf = (wanted: boolean) =>
        batch.filter(({ isServed }) => isServed === wanted).map(({ id }) => id)
      const ids = { unservedIds: idsOf(false), servedIds: idsOf(true) }
      return submitJobCommand(this.dependencies.gateway, { type: 'alerts.serving', ...ids })
    })
    // A node that dies leaves no entry in the log, so nothing would wake this job.
    return 0
  }

  /** Yields null for each scope whose alert is right, so that the caller can pause. */
  *#changes(scopes: readonly Network[]): Generator<Change | null, void> {
    const { clock, openAlerts } = this.dependencies
    const nowMs = clock.monotonicMs()
    const unservedSinceMs = new Map<number, number>()
    for (const network of scopes) {
      const { id } = network
      const isServed = this.dependencies.isServed(network)
      const isRaised = openAlerts(id).some(({ kind }) => kind === 'scope-unserved')
      const sinceMs = this.#unservedSinceMs.get(id) ?? nowMs
      if (!isServed) unservedSinceMs.set(id, sinceMs)
      const isDue = isServed ? isRaised : !isRaised && nowMs - sinceMs >= this.options.afterMs
      yield isDue ? { id, isServed } : null
    }
    this.#unservedSinceMs = unservedSinceMs
  }
}
