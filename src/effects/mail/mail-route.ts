// Derives the server and recipient of alert mails from the cluster's settings.
import type { Settings } from '../../ledger/index.js'
import { type MailSettings, senderOf } from './mail-text.js'
import type { MailServer } from './mail-transport.js'

export type MailRoute = {
  /** A fingerprint that changes whenever any of the mail settings does. */
  readonly key: string
  readonly server: MailServer
  readonly settings: MailSettings
}

const MAIL_ADDRESS = /^[^\s@<>\\]+@[^\s@<>]+\.[^\s@<>]+$/

/**
 * @param decryptPassword returns null if the password was encrypted with another cluster secret
 * @returns null if no server or recipient is configured
 */
export function routeOf(
  settings: Settings,
  decryptPassword: (encrypted: string) => string | null,
): MailRoute | 'unusable-password' | null {
  const { smtpHost: host, smtpPort: port, smtpUser: user, smtpPassword: encrypted } = settings
  const { smtpFrom, smtpPasswordRevision, alertEmail } = settings
  if (host === null || alertEmail === null) return null
  const password = encrypted === null ? null : decryptPassword(encrypted)
  if (encrypted !== null && password === null) return 'unusable-password'
  const mailSettings = { smtpFrom, alertEmail }
  // Only the default sender is ever replaced, never one that the admin chose.
  const maySendAsUser =
    smtpFrom === null && user !== null && MAIL_ADDRESS.test(user) && user !== senderOf(mailSettings)
  return {
    key: JSON.stringify([host, port, user, smtpPasswordRevision, smtpFrom, alertEmail]),
    server: { host, port, user, password, ...(maySendAsUser ? { fallbackSender: user } : {}) },
    settings: mailSettings,
  }
}

/** The fields of a route that are safe to log. */
export function routeLogFields({ server: { host, port } }: MailRoute): object {
  return { host, port }
}
