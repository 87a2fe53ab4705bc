// Sets up test mails and test webhook deliveries, which any node can send.
import { randomUUID } from 'node:crypto'
import { SMTP_PASSWORD_PURPOSE, WEBHOOK_SECRET_PURPOSE } from '../../auth/index.js'
import { TestDeliveries } from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import type { NodeResources } from '../node-resources.js'
import { mailerFactory } from './mailer-factory.js'
import { webhookTransportFactory } from './webhook-transport-factory.js'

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
