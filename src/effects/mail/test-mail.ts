// Sends a test mail to the alert recipient.
import type { Settings } from '../../ledger/index.js'
import { softwareVersion } from '../../lib/index.js'
import { classifyMailFailure } from './mail-failure.js'
import { routeOf } from './mail-route.js'
import { senderOf } from './mail-text.js'
import type { Mailer, MailServer } from './mail-transport.js'
import type { MailTimeouts } from './smtp-session.js'

export type TestMailDependencies = {
  /** Decrypts the stored password, and returns null if it was encrypted with another cluster secret. */
  readonly openPassword: (sealed: string) => string | null
  readonly openMailer: (server: MailServer) => Mailer
  readonly settings: () => Settings
  readonly timeMs: () => number
  readonly uuid: () => string
}

const MAIL_NOT_CONFIGURED = 'smtp_host and alert_email are not set'
const PASSWORD_LOST = 'smtp_password was encrypted with another cluster secret: set it again'
/** Much shorter than for alerts, because somebody is waiting for the result. */
const TEST_TIMEOUTS: MailTimeouts = {
  connectMs: 10_000,
  greetingMs: 10_000,
  replyMs: 10_000,
  totalMs: 30_000,
}

/**
 * @param signal aborted when the request's time is up. That is reported as a failure of the step under way.
 * @returns a short failure reason, or null if the server accepted the mail
 */
export async function sendTestMail(
  dependencies: TestMailDependencies,
  signal: AbortSignal,
): Promise<string | null> {
  const { settings, openPassword, openMailer, timeMs, uuid } = dependencies
  // The mail server and the recipient, from the cluster's settings.
  const route = routeOf(settings(), openPassword)
  if (route === null) return MAIL_NOT_CONFIGURED
  if (route === 'unusable-password') return PASSWORD_LOST
  const mailer = openMailer(route.server)
  try {
    const mail = {
      from: senderOf(route.settings),
      to: route.settings.alertEmail,
      messageId: `<test-${uuid()}@ipam>`,
      dateMs: timeMs(),
      subject: '[IPAM] Test',
      text: `Alerts of ipam ${softwareVersion} arrive here.\n`,
      headers: { 'Auto-Submitted': 'auto-generated' },
    }
    await mailer.send(mail, signal, TEST_TIMEOUTS)
    return null
  } catch (error) {
    const { code, reason } = classifyMailFailure(error)
    const isOutOfTime = code === 'ETIMEDOUT' || signal.aborted
    return isOutOfTime ? `${reason} (alert mails wait longer than this test)` : reason
  } finally {
    mailer.close()
  }
}
