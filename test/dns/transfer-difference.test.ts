// When the history can tell a difference, on a real store.

import { readDifference, revisionOfSerial } from '../../src/dns/transfer/difference.js'
import type { Zone } from '../../src/ledger/index.js'
import { allocate, network, release } from '../ledger/world.js'
import { record, rename, zone } from '../ledger/zone-commands.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

/** `a` is added after the revision `since`. */
async function zoneWithOneChange() {
  const gateway = await StoreGateway.open()
  const { reads } = gateway.store
  const current = () => reads.zones().byName('corp.example') as Zone
  gateway.apply(network('10.0.0.0/24'))
  gateway.apply(zone('corp.example', { networks: ['10.0.0.0/24'] }))
  const since = current().changed
  gateway.apply(allocate(1, { count: 1 }, { hostname: 'a' }))
  const asked = current()
  return { gateway, difference: () => readDifference(asked, since, async () => reads) }
}

t.test('a difference ends at the serial of the request, whatever follows', async t => {
  const { gateway, difference } = await zoneWithOneChange()
  t.match(gateway.apply(release(1)), { ok: true })
  const added = [{ name: 'a.corp.example', type: 'A', data: '10.0.0.1' }]
  t.same(await difference(), { deleted: [], added })
})

t.test('there is none if a record was added meanwhile', async t => {
  const { gateway, difference } = await zoneWithOneChange()
  gateway.apply(record('a', 'CNAME', 'b'))
  t.equal(await difference(), null)
})

t.test('there is none if the history was pruned', async t => {
  const { gateway, difference } = await zoneWithOneChange()
  gateway.apply(release(1))
  const idempotency = { idempotencyBeforeMs: 0, idempotencyMax: null }
  gateway.apply({ type: 'prune', changesBeforeMs: 0, changesMax: 1, ...idempotency, rowsMax: 100 })
  t.equal(await difference(), null)
})

t.test('a serial means the latest revision that has it', async t => {
  const wrapped = { changed: 2 ** 32 + 5 } as Zone
  t.equal(revisionOfSerial(wrapped, 3), 2 ** 32 + 3)
  t.equal(revisionOfSerial(wrapped, 2 ** 32 - 1), 2 ** 32 - 1)
  t.equal(revisionOfSerial(wrapped, 6), 6)
})

t.test('an unpublished name is in no difference', async t => {
  const gateway = await StoreGateway.open()
  const { reads } = gateway.store
  const current = () => reads.zones().byName('corp.example') as Zone
  gateway.apply(network('10.0.0.0/24'))
  gateway.apply(zone('corp.example', { networks: ['10.0.0.0/24'] }))
  const since = current().changed
  for (const hostname of ['wpad', 'isatap'])
    gateway.apply({ ...allocate(1, { count: 1 }, { hostname }), facts: { unpublished: true } })
  gateway.apply(rename(2, 'isatap'))
  const added = [{ name: 'isatap.corp.example', type: 'A', data: '10.0.0.2' }]
  t.same(await readDifference(current(), since, async () => reads), { deleted: [], added })
})
