// Partial updates to the cluster's settings. null restores a default.

import { because } from '../../../lib/index.js'
import { defaultSettings, SETTINGS_ID, Settings } from '../../core/catalogue/entities.js'
import { checkEmail, checkLine, checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import {
  answer,
  type Decision,
  invalid,
  type Refused,
  reasonOfRefusal,
} from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { isSealed, sealedLength } from '../../core/sealed.js'
import { imageOf } from '../../declarations/record.js'
import { parseAddress } from '../../space/address/address-text.js'

const PORT_MAX = 65_535
const USER_CHARACTERS_MAX = 255
const PASSWORD_CHARACTERS_MAX = 512
/** The limit for an encrypted ("sealed") password. Allows for four UTF-8 bytes per character. */
const SEALED_PASSWORD_CHARACTERS_MAX = sealedLength(4 * PASSWORD_CHARACTERS_MAX)
/** Ten years. */
const RETENTION_DAYS_MAX = 3650
const HOST_LENGTH_MAX = 253
/** Labels of RFC 1123, 2.1. */
const HOST_NAME =
  /^[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$/

export function updateSettings(
  context: CommandContext,
  command: Command<'settings.update'>,
): Decision {
  const { catalogue, timeMs, revision } = context
  const old = catalogue.settings()
  // Unlike `old`, which falls back to the defaults, this is null if the settings were never changed.
  const stored = catalogue.storedSettings()
  const settings = { ...applyChanges(old, command.set, revision), updatedMs: timeMs, revision }
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkSettings(settings)
  if (refused !== null) return refused
  if (changesNothing(context, old, settings)) return settingsResult(old)
  catalogue.saveSettings(settings)
  const images = [stored && imageOf(Settings, stored), imageOf(Settings, settings)] as const
  context.record('settings.updated', 'settings', SETTINGS_ID, ...images)
  return settingsResult(settings)
}

function settingsResult({ smtpPassword: _, ...withoutPassword }: Settings): Decision {
  return answer({ type: 'settings', settings: withoutPassword })
}

function applyChanges(
  old: Settings,
  set: Command<'settings.update'>['set'],
  revision: number,
): Settings {
  const updates = Object.entries(set).map(([name, value]) => [
    name,
    value ?? defaultSettings[name as keyof Settings],
  ])
  const settings: Settings = { ...old, ...Object.fromEntries(updates) }
  if (set.smtpPassword === undefined) return settings
  return { ...settings, smtpPasswordRevision: set.smtpPassword === null ? null : revision }
}

function checkSettings(settings: Settings): Refused | null {
  const { smtpHost, smtpPort, smtpUser, smtpFrom, alertEmail, backupRetentionDays } = settings
  return (
    (smtpHost === null ? null : checkMailHost(smtpHost)) ??
    checkInteger('smtp_port', smtpPort, PORT_MAX) ??
    (smtpUser === null ? null : checkLine('smtp_user', smtpUser, USER_CHARACTERS_MAX)) ??
    checkPassword(settings) ??
    (smtpFrom === null ? null : checkEmail('smtp_from', smtpFrom)) ??
    (alertEmail === null ? null : checkEmail('alert_email', alertEmail)) ??
    checkInteger('backup_retention_days', backupRetentionDays, RETENTION_DAYS_MAX)
  )
}

/** If the last label is numeric, the host must be an IP address. */
export function checkMailHost(host: string): Refused | null {
  const isName =
    HOST_NAME.test(host) && host.length <= HOST_LENGTH_MAX && !/(?:^|\.)[0-9]+$/.test(host)
  return isName || parseAddress(host) !== null
    ? null
    : invalid('smtp_host', host, because('host-or-address'))
}

function checkInteger(field: string, value: number, max: number): Refused | null {
  const ok = Number.isInteger(value) && value >= 1 && value <= max
  return ok ? null : invalid(field, value, because('whole-number-between', { min: 1, max }))
}

/** The refusal never echoes the secret. An encrypted one was already validated as plaintext. */
function checkPassword({ smtpPassword }: Settings): Refused | null {
  if (smtpPassword === null) return null
  const max = isSealed(smtpPassword) ? SEALED_PASSWORD_CHARACTERS_MAX : PASSWORD_CHARACTERS_MAX
  const refused = checkLine('smtp_password', smtpPassword, max)
  if (refused === null || refused.ok || refused.refusal.code !== 'invalid') return refused
  return invalid('smtp_password', '(secret)', reasonOfRefusal(refused.refusal))
}
