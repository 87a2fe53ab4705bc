// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../access/command-scopes.js'
import { recordDeliveries } from '../rules/deliveries.js'
import type { Feature } from '../rules/feature.js'
import { createWebhook, deleteWebhook, updateWebhook } from '../rules/webhooks.js'
import { webhookCommands } from './commands.js'

export const webhooks: Feature<typeof webhookCommands> = {
  commands: webhookCommands,
  rules: {
    'webhook.create': [createWebhook, ...anywhere('manage')],
    'webhook.update': [updateWebhook, ...anywhere('manage')],
    'webhook.delete': [deleteWebhook, ...anywhere('manage')],
    'deliveries.record': [recordDeliveries],
  },
}
