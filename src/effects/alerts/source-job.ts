// On the leader: keeps the alert about sources that have stopped running up to date.
import type { GatewayView } from '../../gateway/index.js'
import {
  type Alert,
  isOverdue,
  NAME_SEPARATOR,
  overdueFromMs,
  overdueNames,
  type Source,
} from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import type { Sleep } from '../repeating-task.js'

export type SourceJobDependencies = LeaderWorkDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly sources: () => readonly Source[]
  /** Those that belong to no network. */
  readonly openAlerts: () => readonly Alert[]
  readonly entryTimeMs: () => number
}

const EVERY_MS = 1_000
const warning = 'checking which sources have stopped running failed; will retry'

export class SourceJob {
  readonly #work: LeaderWork

  constructor(private readonly dependencies: SourceJobDependencies) {
    const options = { name: 'source alerts', everyMs: EVERY_MS, warning }
    this.#work = new LeaderWork(options, dependencies, () => this.#review())
  }

  close(): void {
    this.#work.close()
  }

  async #review(): Promise<Sleep> {
    if (!this.#work.isActive) return
    const { gateway, openAlerts, entryTimeMs } = this.dependencies
    const sources = this.dependencies.sources()
    const timeMs = entryTimeMs()
    const reported = openAlerts().find(({ kind }) => kind === 'source-stopped')?.subject ?? ''
    if (overdueNames(sources, timeMs).join(NAME_SEPARATOR) !== reported) {
      await submitJobCommand(gateway, { type: 'alerts.sources' })
      return 0
    }
    const punctual = sources.filter(source => !isOverdue(source, timeMs))
    return Math.min(...punctual.map(overdueFromMs)) - timeMs
  }
}
