// Sends test webhooks and test mails. The node that gets the request sends them immediately, without retries.
import type { Settings, Webhook } from '../ledger/index.js'
import { softwareVersion } from '../lib/index.js'
import { classifyMailFailure } from './mail/mail-failure.js'
import { routeOf } from './mail/mail-route.js'
import { senderOf } from './mail/mail-text.js'
import type { Mailer, MailServer } from './mail/mail-transport.js'
import { buildWebhookHeaders } from './webhooks/webhook-body.js'
import type { WebhookTransport } from './webhooks/webhook-transport.js'

export type TestDeliveriesDependencies = {
  /** Both decrypt a stored value, and return null if it was encrypted with another cluster secret. */
  readonly openSecret: (sealed: string) => string | null
  readonly openPassword: (sealed: string) => string | null
  readonly openTransport: () => WebhookTransport
  readonly openMailer: (server: MailServer) => Mailer
  readonly settings: () => Settings
  readonly timeMs: () => number
  readonly monotonicMs: () => number
  readonly uuid: () => string
}

export type WebhookTestResult = {
  /** null if there was no response. */
  readonly statusCode: number | null
  readonly responseMs: number | null
  /** A short failure reason; null on success. */
  readonly error: string | null
}

const SECRET_LOST = 'its secret was encrypted with another cluster secret: create the webhook again'
const MAIL_NOT_CONFIGURED = 'smtp_host and alert_email are not set'
const PASSWORD_LOST = 'smtp_password was encrypted with another cluster secret: set it again'

export class TestDeliveries {
  readonly #dependencies: TestDeliveriesDependencies

  constructor(dependencies: TestDeliveriesDependencies) {
    this.#dependencies = dependencies
  }

  /**
   * Sends a `test` event, signed like a real one.
   * @param webhook its `event` is the body to send; default: that of /ipam
   * @throws only if `signal` is aborted
   */
  async webhook(
    webhook: Pick<Webhook, 'url' | 'secret'> & { readonly event?: object },
    signal: AbortSignal,
  ): Promise<WebhookTestResult> {
    const { openSecret, openTransport, timeMs, monotonicMs, uuid } = this.#dependencies
    const secret = openSecret(webhook.secret)
    if (secret === null) return { statusCode: null, responseMs: null, error: SECRET_LOST }
    const timestamp = `${new Date(timeMs()).toISOString().slice(0, 19)}Z`
    const { url, event = { event_type: 'test', timestamp, data: {} } } = webhook
    const body = Buffer.from(JSON.stringify(event))
    const headers = buildWebhookHeaders(body, {
      event: 'test',
      secret,
      deliveryId: uuid(),
      attempt: 1,
    })
    const transport = openTransport()
    const startMs = monotonicMs()
    try {
      const { statusCode, error } = await transport.post({ url, headers, body }, signal)
      const responseMs = statusCode === null ? null : Math.round(monotonicMs() - startMs)
      return { statusCode, responseMs, error }
    } finally {
      transport.close()
    }
  }

  /**
   * Mails the alert recipient.
   * @returns a short failure reason, or null if the server accepted the mail
   */
  async mail(signal: AbortSignal): Promise<string | null> {
    const { settings, openPassword, openMailer, timeMs, uuid } = this.#dependencies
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
      await mailer.send(mail, signal)
      return null
    } catch (error) {
      signal.throwIfAborted()
      return classifyMailFailure(error).reason
    } finally {
      mailer.close()
    }
  }
}
