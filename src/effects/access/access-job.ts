// On the leader: starts the provider's time of linked users, and keeps the alert about stopped webhooks up to date.
// Nothing waits for it to stop: whatever acts for a person asks `lossOf` itself.
import type { GatewayView } from '../../gateway/index.js'
import {
  type Alert,
  type IdentityView,
  isDisabledByFailures,
  type Loss,
  lossOfWebhook,
  NOWHERE,
  REVIEWED_USERS_MAX,
  REVOKED_TOKEN,
  type User,
  type Webhook,
  type WebhookPolicy,
} from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import type { Sleep } from '../repeating-task.js'

export type AccessJobOptions = WebhookPolicy & {
  readonly providerTtlMs: number
}

export type AccessJobDependencies = LeaderWorkDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Do not cache: installing a snapshot may replace this object. */
  readonly reads: () => {
    identities(): IdentityView
    readonly webhooks: { allWebhooks(): readonly Webhook[] }
    openAlertsOf(networkId: number): readonly Alert[]
  }
  readonly dependsOnProvider: (user: User) => boolean
  readonly entryTimeMs: () => number
}

const EVERY_MS = 1_000
const warning = 'checking who has lost access failed; will retry'

export class AccessJob {
  readonly #work: LeaderWork
  /** The stopped webhooks that this leader last reported. */
  #reported = ''

  constructor(
    private readonly options: AccessJobOptions,
    private readonly dependencies: AccessJobDependencies,
  ) {
    this.#work = new LeaderWork(
      { name: 'access review', everyMs: EVERY_MS, warning },
      dependencies,
      () => this.#review(),
    )
  }

  close(): void {
    this.#work.close()
  }

  async #review(): Promise<Sleep> {
    if (!this.#work.isActive) {
      this.#reported = ''
      return
    }
    const { gateway, dependsOnProvider, entryTimeMs } = this.dependencies
    const { providerTtlMs, ...policy } = this.options
    const reads = this.dependencies.reads()
    const [identities, timeMs] = [reads.identities(), entryTimeMs()]
    const linkedUserIds = identities
      .users()
      .filter(user => user.identity && user.tokensUntilMs === null && dependsOnProvider(user))
      .slice(0, REVIEWED_USERS_MAX)
      .map(({ id }) => id)
    const stoppedWebhookIds: number[] = []
    let nextEndMs = Number.POSITIVE_INFINITY
    for (const webhook of reads.webhooks.allWebhooks()) {
      const loss = lossOfWebhook(identities, webhook, { ...policy, timeMs })
      if (loss === null)
        nextEndMs = Math.min(nextEndMs, identities.user(webhook.userId)?.tokensUntilMs ?? nextEndMs)
      if (hasStopped(webhook, loss)) stoppedWebhookIds.push(webhook.id)
    }
    const stopped = stoppedWebhookIds.join()
    const isRaised = reads.openAlertsOf(NOWHERE).some(({ kind }) => kind === 'webhook-stopped')
    const isCurrent = isRaised ? stopped !== '' && stopped === this.#reported : stopped === ''
    if (linkedUserIds.length > 0 || !isCurrent) {
      const found = { linkedUserIds, providerTtlMs, stoppedWebhookIds }
      await submitJobCommand(gateway, { type: 'access.review', ...found })
      this.#reported = stopped
    }
    return nextEndMs - timeMs
  }
}

/** Nobody misses a webhook that a person has disabled, and that of a deleted user is about to be deleted. */
function hasStopped(webhook: Webhook, loss: Loss | null): boolean {
  if (webhook.isActive) return loss !== null && loss !== 'user-deleted'
  if (webhook.apiTokenId === REVOKED_TOKEN) return loss !== null
  return isDisabledByFailures(webhook) && loss !== 'user-deleted'
}
