// Which changes pass the filter of a webhook.

import {
  type Change,
  type ChangeAction,
  type EntityKind,
  type Image,
  matchesFilter,
  type WebhookFilter,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'

function change(action: ChangeAction, after: Image | null, before: Image | null = null): Change {
  const origin = { actor: 'anna', clientAddress: null, userAgent: null }
  const entity = action.split('.')[0] as EntityKind
  return { revision: 9, n: 0, timeMs: 0, origin, action, entity, entityId: 2, before, after }
}

const changes = {
  address: change('allocation.created', { vrf_id: 1, ip: '10.0.1.5', end_ip: null }),
  run: change('allocation.released', { vrf_id: 2, ip: '10.0.0.250', end_ip: '10.0.1.0' }),
  // As a number, it is 10.0.1.5.
  ipv6: change('allocation.created', { vrf_id: 1, ip: '::a00:105', end_ip: null }),
  around: change('network.deleted', null, { vrf_id: 1, cidr: '10.0.0.0/8' }),
  moved: change(
    'network.updated',
    { vrf_id: 3, cidr: '10.0.2.0/24' },
    { vrf_id: 2, cidr: '10.0.2.0/24' },
  ),
  range: change('range.created', { vrf_id: 2, first: '10.0.1.20', last: '10.0.1.49' }),
  reserved: change('reservation.created', {
    network_id: null,
    ip: '10.0.0.0',
    cidr: '10.0.0.0/23',
  }),
  reservedAddress: change('reservation.created', { network_id: 1, ip: '10.0.0.7' }),
  vrf: change('vrf.updated', { name: 'lab' }),
  number: change('number.allocated', { value: '10' }),
  numberPool: change('number-pool.created', { name: 'vlans' }),
}

const table: readonly (readonly [Partial<WebhookFilter>, string])[] = [
  [{}, Object.keys(changes).join(' ')],
  [{ actions: ['allocation.created'] }, 'address ipv6'],
  [{ actions: ['allocation.*', 'network.deleted'] }, 'address run ipv6 around'],
  [{ actions: ['number.*'] }, 'number'],
  [{ vrfId: 2 }, 'run moved range reserved reservedAddress vrf'],
  [{ vrfId: 3 }, 'moved'],
  [{ cidr: '10.0.1.0/24' }, 'address run around range reserved'],
  [{ cidr: '10.0.0.7/32' }, 'around reserved reservedAddress'],
  [{ cidr: '::/0' }, 'ipv6'],
  [{ actions: ['allocation.*'], vrfId: 2, cidr: '10.0.1.0/24' }, 'run'],
]

t.test('a change must pass every part of the filter, before or after it was made', async t => {
  for (const [parts, expected] of table) {
    const filter = { actions: [], vrfId: null, cidr: null, ...parts }
    const passing = Object.entries(changes).filter(([, one]) => matchesFilter(filter, one, () => 2))
    t.equal(passing.map(([name]) => name).join(' '), expected, JSON.stringify(parts))
  }
})
