// Factories for mail and webhook transports, shared by the leader's jobs and by test deliveries. `NodeResources` holds what
// a started node has open: its configuration, state, log and keys.
import { randomUUID } from 'node:crypto'
import { SMTP_PASSWORD_PURPOSE, WEBHOOK_SECRET_PURPOSE } from '../../auth/index.js'
import {
  type Mailer,
  type MailServer,
  openMailer,
  openWebhookTransport,
  TargetPolicy,
  TestDeliveries,
} from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import type { NodeResources } from '../node-resources.js'
import { passwordNeedsTls } from './mail-password.js'

const PLAINTEXT_PASSWORD_WARNING =
  'the mail server offers no TLS: its password was sent unencrypted; set alerts.smtp_tls: required to prevent this'

export function mailerFactory({
  config,
  state,
  log,
}: NodeResources): (server: MailServer) => Mailer {
  return server =>
    openMailer(server, {
      needsTls: passwordNeedsTls(config, state.store),
      onPlaintextLogin: () =>
        log.warn({ host: server.host, port: server.port }, PLAINTEXT_PASSWORD_WARNING),
    })
}

export function webhookTransportFactory({
  config,
}: NodeResources): () => ReturnType<typeof openWebhookTransport> {
  const { deny, allow, timeoutMs } = config.webhooks
  const policy = new TargetPolicy({ deny, allow })
  return () => openWebhookTransport({ timeoutMs, policy })
}

/** @param timeMs the cluster's time */
export function createTestDeliveries(opened: NodeResources, timeMs: () => number): TestDeliveries {
  const { state, identity } = opened
  return new TestDeliveries({
    // `sealer.open` decrypts a stored value; the second argument says which kind of secret it is.
    openSecret: sealed => identity.sealer.open(sealed, WEBHOOK_SECRET_PURPOSE),
    openPassword: sealed => identity.sealer.open(sealed, SMTP_PASSWORD_PURPOSE),
    openTransport: webhookTransportFactory(opened),
    openMailer: mailerFactory(opened),
    settings: () => state.store.reads.catalogue().settings(),
    timeMs,
    monotonicMs: () => systemClock.monotonicMs(),
    uuid: randomUUID,
  })
}
