// What a webhook receives: the body, the headers, and the signature over exactly these bytes.
import { createHmac } from 'node:crypto'
import type {
  CapacityPayload,
  Change,
  HostPayload,
  RegionPayload,
  WebhookPayload,
} from '../../ledger/index.js'
import { NODE_REQUEST_HEADER, softwareVersion, uuidFromId } from '../../lib/index.js'

export type PayloadContext = {
  /** Namespace for deriving UUIDs from numeric ids. */
  readonly idSpace: string
  /** ISO code of the country that owns 10.X.0.0/16, or null. A region is a 10.X.Y.0/24 network. */
  readonly countryOfX: (x: number) => string | null
}

/**
 * Apart from the country code, the body depends only on the history entry (`change`), so retries send the same bytes.
 */
export function buildWebhookBody(
  change: Change,
  payload: WebhookPayload,
  context: PayloadContext,
): Buffer {
  const { userId } = change.origin
  const body = {
    event_type: payload.event,
    timestamp: `${new Date(change.timeMs).toISOString().slice(0, 'YYYY-MM-DDThh:mm:ss'.length)}Z`,
    user_id: userId === undefined ? 'system' : `user_${userId}`,
    data: dataOf(payload.data, context),
  }
  return Buffer.from(JSON.stringify(body))
}

/** `delivery.secret` is the full secret, exactly as shown to the webhook's owner. */
export function buildWebhookHeaders(
  body: Buffer,
  delivery: {
    readonly event: string
    readonly secret: string
    readonly deliveryId: string
    readonly attempt: number
  },
): Readonly<Record<string, string>> {
  return {
    'Content-Type': 'application/json',
    'Content-Length': String(body.length),
    'User-Agent': `ipam/${softwareVersion}`,
    [NODE_REQUEST_HEADER]: '1',
    'X-IPAM-Event': delivery.event,
    'X-IPAM-Signature': `sha256=${createHmac('sha256', delivery.secret).update(body).digest('hex')}`,
    'X-IPAM-Delivery': delivery.deliveryId,
    'X-IPAM-Attempt': String(delivery.attempt),
  }
}

function dataOf(data: WebhookPayload['data'], context: PayloadContext): object {
  switch (data.kind) {
    case 'region':
      return regionData(data, context)
    case 'host':
      return hostData(data, context)
    case 'capacity':
      return capacityData(data, context)
  }
}

function regionData({ id, name, cidr, x, status }: RegionPayload, context: PayloadContext): object {
  return {
    region_id: uuidFromId(context.idSpace, 'region', id),
    region_name: name,
    cidr,
    country_code: context.countryOfX(x),
    status,
  }
}

function hostData(
  { id, regionId, hostname, ipAddress }: HostPayload,
  context: PayloadContext,
): object {
  return {
    host_id: uuidFromId(context.idSpace, 'host', id),
    region_id: uuidFromId(context.idSpace, 'region', regionId),
    hostname,
    ip_address: ipAddress,
  }
}

function capacityData(capacity: CapacityPayload, context: PayloadContext): object {
  const { regionId, cidr, x, utilization, severity, message } = capacity
  const uuid = uuidFromId(context.idSpace, 'region', regionId)
  return {
    resource_type: 'region',
    resource_id: uuid,
    region_id: uuid,
    cidr,
    country_code: context.countryOfX(x),
    utilization,
    severity,
    message,
  }
}
