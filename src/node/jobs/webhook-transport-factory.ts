// Opens webhook transports with the node's configuration, for the leader's webhook job and for test deliveries.
import { openWebhookTransport, TargetPolicy } from '../../effects/index.js'
import type { NodeResources } from '../node-resources.js'
import { Outbound } from '../outbound/outbound.js'

export function webhookTransportFactory({
  config,
}: NodeResources): () => ReturnType<typeof openWebhookTransport> {
  const { deny, allow, allowsUnresolved, timeoutMs } = config.webhooks
  const policy = new TargetPolicy({ deny, allow })
  const outbound = new Outbound(config.outbound)
  return () => openWebhookTransport({ timeoutMs, policy, outbound, allowsUnresolved })
}
