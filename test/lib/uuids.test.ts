// Deterministic UUIDs: derived from a namespace (the cluster's UUID), a resource type and a numeric id.

import { deliveryUuid, idFromUuid, uuidFromId } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

const NAMESPACE = '0b0e6e0a-9d5c-4f0e-8a70-111111111111'
const UUID_V8 = /^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/

t.test('an id converts to a UUID and back', async t => {
  for (const id of [1, 254, 65_536, 2 ** 32, 2 ** 48 - 1]) {
    const uuid = uuidFromId(NAMESPACE, 'region', id)
    t.match(uuid, UUID_V8)
    t.equal(idFromUuid(NAMESPACE, 'region', uuid), id)
    t.equal(idFromUuid(NAMESPACE, 'region', uuid.toUpperCase()), id)
  }
})

t.test('a UUID of another type or cluster, or an arbitrary one, gives no id', async t => {
  const uuid = uuidFromId(NAMESPACE, 'region', 7)
  t.equal(idFromUuid(NAMESPACE, 'host', uuid), null)
  t.equal(idFromUuid('another', 'region', uuid), null)
  for (const text of ['', '7', uuid.slice(1), '770e8400-e29b-41d4-a716-446655440002', `${uuid} `])
    t.equal(idFromUuid(NAMESPACE, 'region', text), null, text)
  t.equal(
    idFromUuid(NAMESPACE, 'region', uuidFromId(NAMESPACE, 'region', 0)),
    null,
    '0 is not a valid id',
  )
})

t.test('a delivery UUID depends only on the cluster, webhook and event position', async t => {
  const uuid = deliveryUuid(NAMESPACE, 3, { revision: 17, n: 0 })
  t.match(uuid, UUID_V8)
  t.equal(deliveryUuid(NAMESPACE, 3, { revision: 17, n: 0 }), uuid)
  const others = [
    deliveryUuid(NAMESPACE, 3, { revision: 17, n: 1 }),
    deliveryUuid(NAMESPACE, 31, { revision: 7, n: 0 }),
    deliveryUuid('another', 3, { revision: 17, n: 0 }),
  ]
  t.equal(new Set([uuid, ...others]).size, 4)
})
