// Opens webhook transports with the node's configuration, for the leader's webhook job and for test deliveries.
import { openWebhookTransport, TargetPolicy } from '../../effects/index.js'
import type { NodeResources } from '../node-resources.js'

export function webhookTransportFactory({
  config,
}: NodeResources): () => ReturnType<typeof openWebhookTransport> {
  const { deny, allow, timeoutMs } = config.webhooks
  const policy = new TargetPolicy({ deny, allow })
  return () => openWebhookTransport({ timeoutMs, policy })
}
