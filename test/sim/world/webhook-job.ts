// Starts the leader's webhook job as the daemon does, with in-memory receivers that accept or refuse at random.
import { jobWakeups, WebhookJob, webhookJobDefaults } from '../../../src/effects/index.js'
import { type Command, webhookEvents } from '../../../src/ledger/index.js'
import type { SimulatedNode } from './sim-node.js'

/** The intervals are shorter than the daemon's, because a simulation covers only seconds. */
const webhookJobOptions = {
  ...webhookJobDefaults,
  ...{ everyMs: 20, syncMs: 100, settleMs: 100, batchMs: 5, stopMs: 0, retryMs: 100 },
  ...{ concurrency: 8, perHour: 100_000 },
} as const

/** The fraction of delivery attempts that fails. */
const REFUSAL_RATE = 0.3
const ANSWER_MS_MAX = 30

/** The first user's webhooks: one for all events, one for region events only. */
export const webhookCommands: readonly Command<'webhook.create'>[] = [
  webhook('https://all.example.com', webhookEvents),
  webhook('https://regions.example.com', ['region.created', 'region.updated', 'region.retired']),
]

function webhook(
  url: string,
  events: Command<'webhook.create'>['events'],
): Command<'webhook.create'> {
  return { type: 'webhook.create', url, secret: 'a secret', events, description: null }
}

/** Call at each start of a node. A crash ends the job along with the node's timers. */
export function startWebhookJob(node: SimulatedNode): void {
  const { gateway, driver, mainThread, record, store, world } = node
  const { random } = world
  const post = async () => {
    // A node that dies during this delay never sees the response, so the event is sent again.
    await new Promise<void>(resolve => mainThread.after(random() * ANSWER_MS_MAX, resolve))
    return random() < REFUSAL_RATE
      ? { statusCode: 503, error: 'answered with status 503' }
      : { statusCode: 200, error: null }
  }
  const isLeader = () => driver.status().role === 'leader'
  new WebhookJob(webhookJobOptions, {
    gateway,
    leadingTerm: () => (isLeader() ? driver.status().term : null),
    effectsOff: () => store.reads.cluster()?.effects === 'off',
    appliedIndex: () => store.appliedIndex(),
    get reads() {
      return store.reads
    },
    openSecret: secret => secret,
    watchEvent: ({ action }) => ({ action, json: '{}' }),
    mayReceive: () => true,
    changeSeenBy: (_, change) => change,
    openTransport: () => ({ post, close: () => {} }),
    entryTimeMs: () => driver.entryTimeMs(),
    onWake: jobWakeups(store, driver),
    clock: mainThread,
    log: record.log,
    metrics: { ended: () => {} },
  })
}
