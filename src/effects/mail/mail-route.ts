// Derives the server and recipient of alert mails from the cluster's settings.
import type { Settings } from '../../ledger/index.js'
import type { MailSettings } from './mail-text.js'
import type { MailServer } from './mail-transport.js'

export type MailRoute = {
  /** A fingerprint that changes whenever any of the mail settings does. */
  readonly key: string
  readonly server: MailServer
  readonly settings: MailSettings
}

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
  return {
    key: JSON.stringify([host, port, user, smtpPasswordRevision, smtpFrom, alertEmail]),
    server: { host, port, user, password },
    settings: { smtpFrom, alertEmail },
  }
}

/** The fields of a route that are safe to log. */
export function routeLogFields({ server: { host, port } }: MailRoute): object {
  return { host, port }
}
