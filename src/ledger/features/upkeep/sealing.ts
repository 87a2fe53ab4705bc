// Replaces a secret stored as plaintext, or under one node's key, with a copy "sealed" (encrypted) for the cluster.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done } from '../../core/decision.js'
import { saveZone } from '../../core/dns/zone-serials.js'
import { saveZoneKey } from '../dns/updates/zone-keys.js'
import { credentialFields, credentialId } from '../webhooks/credentials.js'

/** Does nothing if the value was deleted or replaced in the meantime. */
export function sealSecret(context: CommandContext, command: Command<'secret.seal'>): Decision {
  const { catalogue, identities, rows } = context
  const { id, sealed: secret } = command
  switch (command.what) {
    case 'signing-key': {
      const key = identities.signingKeys().find(candidate => candidate.id === id)
      if (key !== undefined) identities.saveSigningKey({ ...key, secret })
      break
    }
    case 'webhook': {
      const webhook = rows.webhooks.webhook(Number(id))
      if (webhook !== null) rows.webhooks.saveWebhook({ ...webhook, secret })
      else sealCredential(context, id, secret)
      break
    }
    case 'tsig': {
      const zone = context.state.zones.byId(Number.parseInt(id, 10))
      if (zone?.tsig && `${zone.id} ${zone.revision}` === id)
        saveZone(context, { ...zone, tsig: { ...zone.tsig, secret } })
      const key = context.state.zones.keys().find(one => `key ${one.id}` === id)
      if (key !== undefined) saveZoneKey(context, { ...key, secret })
      break
    }
    case 'smtp-password': {
      // The password has no id, so `id` is the revision at which it was set.
      const settings = catalogue.storedSettings()
      if (settings !== null && String(settings.smtpPasswordRevision) === id)
        catalogue.saveSettings({ ...settings, smtpPassword: secret })
    }
  }
  return done()
}

/** Webhooks have had no credentials before command version 20, so older logs find nothing to change here. */
function sealCredential({ rows }: CommandContext, id: string, sealed: string): void {
  const webhookId = Number.parseInt(id, 10)
  const webhook = Number.isSafeInteger(webhookId) ? rows.webhooks.webhook(webhookId) : null
  if (webhook === null) return
  const field = credentialFields.find(name => credentialId(webhook, name) === id)
  if (field !== undefined && webhook[field] !== null)
    rows.webhooks.saveWebhook({ ...webhook, [field]: sealed })
}
