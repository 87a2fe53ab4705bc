// The JSON body and the headers of a webhook request, including its signature.
import { createHmac, timingSafeEqual } from 'node:crypto'
import {
  buildWebhookBody,
  buildWebhookHeaders,
} from '../../../src/effects/webhooks/webhook-body.js'
import type { Change, WebhookPayload } from '../../../src/ledger/index.js'
import { deliveryUuid, uuidFromId } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'

/** The UUID namespace from which public ids are derived. */
const idSpace = '0b0e6e0a-9d5c-4f0e-8a70-111111111111'
// A region is a network 10.X.Y.0/24, where X identifies the country.
const context = { idSpace, countryOfX: (x: number) => (x === 5 ? 'US' : null) }
/** `n` is the change's position among those of its revision. */
const change: Change = {
  ...{ revision: 17, n: 2, timeMs: Date.UTC(2025, 10, 12, 10, 30, 0, 999) },
  origin: { actor: 'alice', userId: 123, clientAddress: null, userAgent: null },
  ...{ action: 'network.created', entity: 'network', entityId: 9, before: null, after: {} },
}
const region: WebhookPayload = {
  event: 'region.created',
  data: {
    ...{ kind: 'region', id: 9, name: 'Produktion Nürnberg', cidr: '10.5.23.0/24' },
    ...{ x: 5, status: 'Active' },
  },
}

/** An independent check, written the way a receiver would write it. */
function verifyWebhookSignature(payload: Buffer, signatureHeader: string, secretKey: string) {
  const expected = createHmac('sha256', Buffer.from(secretKey, 'utf8'))
    .update(Buffer.from(payload.toString('utf8'), 'utf8'))
    .digest('hex')
  const received = signatureHeader.replace('sha256=', '')
  return timingSafeEqual(Buffer.from(expected), Buffer.from(received))
}

t.test('the body of a region event', async t => {
  t.strictSame(JSON.parse(buildWebhookBody(change, region, context).toString()), {
    event_type: 'region.created',
    timestamp: '2025-11-12T10:30:00Z',
    user_id: 'user_123',
    data: {
      region_id: uuidFromId(idSpace, 'region', 9),
      region_name: 'Produktion Nürnberg',
      cidr: '10.5.23.0/24',
      country_code: 'US',
      status: 'Active',
    },
  })
})

t.test(
  'an event without a user is attributed to "system", and a region may have no country',
  async t => {
    const { userId: _, ...origin } = change.origin
    const withoutCountry = { ...region, data: { ...region.data, x: 250 } } as WebhookPayload
    const body = JSON.parse(
      buildWebhookBody({ ...change, origin }, withoutCountry, context).toString(),
    )
    t.match(body, { user_id: 'system', data: { country_code: null } })
  },
)

t.test('a host has a name, an address and its region', async t => {
  const payload: WebhookPayload = {
    event: 'host.released',
    data: { kind: 'host', id: 4, regionId: 9, hostname: 'web-1', ipAddress: '10.5.23.7' },
  }
  t.strictSame(JSON.parse(buildWebhookBody(change, payload, context).toString()).data, {
    host_id: uuidFromId(idSpace, 'host', 4),
    region_id: uuidFromId(idSpace, 'region', 9),
    hostname: 'web-1',
    ip_address: '10.5.23.7',
  })
})

t.test('a capacity warning includes a readable message', async t => {
  const payload: WebhookPayload = {
    event: 'capacity.warning',
    data: {
      ...{ kind: 'capacity', regionId: 9, cidr: '10.5.23.0/24', x: 5 },
      ...{
        utilization: 85.4,
        severity: 'medium',
        message: 'Region 10.5.23.0/24 is at 85.4% capacity',
      },
    },
  }
  t.match(JSON.parse(buildWebhookBody(change, payload, context).toString()), {
    event_type: 'capacity.warning',
    data: {
      resource_type: 'region',
      cidr: '10.5.23.0/24',
      utilization: 85.4,
      message: /85\.4%/,
    },
  })
})

t.test('the signature verifies only with the exact body and the whole secret', async t => {
  const body = buildWebhookBody(change, region, context)
  const secret = 'whsec_abc123def456ghi789jkl012'
  const delivery = { event: region.event, secret, deliveryId: 'd-1', attempt: 2 }
  const headers = buildWebhookHeaders(body, delivery)
  t.match(headers, {
    'Content-Type': 'application/json',
    'Content-Length': String(body.length),
    'User-Agent': /^ipam\/\d/,
    'X-IPAM-Event': 'region.created',
    'X-IPAM-Signature': /^sha256=[0-9a-f]{64}$/,
    ...{ 'X-IPAM-Delivery': 'd-1', 'X-IPAM-Attempt': '2' },
    'X-IPAM-Node-Request': '1',
  })
  const signature = headers['X-IPAM-Signature'] ?? ''
  t.equal(verifyWebhookSignature(body, signature, secret), true)
  t.equal(verifyWebhookSignature(body, signature, secret.slice('whsec_'.length)), false)
  const tamperedBody = Buffer.from(body.toString().replace('Active', 'active'))
  t.equal(verifyWebhookSignature(tamperedBody, signature, secret), false)
})

t.test('the delivery id depends only on the webhook and the event', async t => {
  const id = deliveryUuid(idSpace, 3, change)
  t.equal(deliveryUuid(idSpace, 3, { revision: 17, n: 2 }), id)
  t.not(deliveryUuid(idSpace, 4, change), id)
  t.not(deliveryUuid(idSpace, 3, { revision: 17, n: 3 }), id)
})
