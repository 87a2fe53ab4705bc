// Sends test webhooks and test mails. The node that gets the request sends them immediately, without retries.
import { sendTestMail, type TestMailDependencies } from './mail/test-mail.js'
import { buildWebhookRequest, type WebhookTarget } from './webhooks/webhook-request.js'
import type { WebhookTransport } from './webhooks/webhook-transport.js'

export type TestDeliveriesDependencies = TestMailDependencies & {
  /** Decrypts a stored value, and returns null if it was encrypted with another cluster secret. */
  readonly openSecret: (sealed: string) => string | null
  readonly openTransport: () => WebhookTransport
  readonly monotonicMs: () => number
}

export type WebhookTestResult = {
  /** null if there was no response. */
  readonly statusCode: number | null
  readonly responseMs: number | null
  /** A short failure reason; null on success. */
  readonly error: string | null
}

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
    webhook: WebhookTarget & { readonly event?: object },
    signal: AbortSignal,
  ): Promise<WebhookTestResult> {
    const { openSecret, openTransport, timeMs, monotonicMs, uuid } = this.#dependencies
    const timestamp = `${new Date(timeMs()).toISOString().slice(0, 19)}Z`
    const { event = { event_type: 'test', timestamp, data: {} } } = webhook
    const body = Buffer.from(JSON.stringify(event))
    const outgoing = { name: 'test', body, deliveryId: uuid(), attempt: 1 }
    const request = buildWebhookRequest(webhook, outgoing, openSecret)
    if ('error' in request) return { statusCode: null, responseMs: null, error: request.error }
    const transport = openTransport()
    const startMs = monotonicMs()
    try {
      const { statusCode, error } = await transport.post(request.post, signal)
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
  mail(signal: AbortSignal): Promise<string | null> {
    return sendTestMail(this.#dependencies, signal)
  }
}
