// What the HTTP layer needs from the node.
import type { Registry } from '@prometheus-io/client'
import type { Webhook } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import type { ClusterFacts, Service, ServiceClock } from '../service/index.js'

/** One line of /readyz. */
export type ReadinessCheck = {
  readonly name: string
  /** null when ready; otherwise the reason, such as 'no leader for 12 s'. */
  check(): string | null
}

/** What the server needs to listen. */
export type ListenDependencies = {
  readonly node: Pick<ClusterFacts, 'mode' | 'nodeId'>
  /** Why the node is not serving yet, as a phrase for error messages. */
  readonly startupWaitReason: () => string
  readonly log: Log
  readonly clock: ServiceClock
  /** The HTTP layer registers its own metrics; the registry's creator adds the process metrics. */
  readonly registry: Registry
  readonly version: string
}

/** Sends a test webhook or email and reports the result. */
export type TestSender = {
  /**
   * @param webhook its secrets are encrypted; its `event` is the body to send, by default that of /ipam
   * @returns the outcome; `error` is null if the receiver accepted the event
   */
  webhook(
    webhook: Webhook & { readonly event?: object },
    signal: AbortSignal,
  ): Promise<{
    readonly statusCode: number | null
    readonly responseMs: number | null
    readonly error: string | null
  }>
  /** @returns why sending failed; null if the mail server accepted the message */
  mail(signal: AbortSignal): Promise<string | null>
}

/** What the server needs to handle requests. */
export type HttpDependencies = {
  readonly service: Service
  readonly testSender: TestSender
  /** Readiness checks. The first one that fails is reported as the reason. */
  readonly checks: readonly ReadinessCheck[]
}
