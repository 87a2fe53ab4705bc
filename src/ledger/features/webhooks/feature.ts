// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../../core/access/command-scopes.js'
import type { Feature } from '../../core/feature.js'
import { webhookCommands } from './commands.js'
import { recordDeliveries } from './deliveries.js'
import { createWebhook, deleteWebhook, updateWebhook } from './webhooks.js'

export const webhooks: Feature<typeof webhookCommands> = {
  commands: webhookCommands,
  rules: {
    'webhook.create': [createWebhook, ...anywhere('manage')],
    'webhook.update': [updateWebhook, ...anywhere('manage')],
    'webhook.delete': [deleteWebhook, ...anywhere('manage')],
    'deliveries.record': [recordDeliveries],
  },
}
