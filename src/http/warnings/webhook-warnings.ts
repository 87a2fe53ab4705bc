// Sentences for the warnings about webhooks that end with their owner or token.
import type { Warning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

const webhooks = (count: number): string => (count === 1 ? '1 webhook' : `${count} webhooks`)

export const webhookWarnings: Sentences<Extract<Warning, { code: `webhooks-${string}` }>> = {
  'webhooks-deleted': ({ count, urls }) =>
    `Deleting the user also deletes ${webhooks(count)}: ${urls}`,
  'webhooks-stopped': ({ count, urls }) => `Revoking the token stops ${webhooks(count)}: ${urls}`,
}
