// When the history can tell a difference, on a real store.

import { readDifference, revisionOfSerial } from '../../../src/dns/transfer/difference.js'
import type { Command, Zone } from '../../../src/ledger/index.js'
import { allocate, network, release } from '../../ledger/world.js'
import { record, rename, zone } from '../../ledger/zone-commands.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

/** `a` is added after the revision `since`. */
async function zoneWithOneChange() {
  const gateway = await StoreGateway.openFor(t)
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

t.test('a record that hides the host only later does not count', async t => {
  const { gateway, difference } = await zoneWithOneChange()
  gateway.apply(record('a', 'CNAME', 'b'))
  const added = [{ name: 'a.corp.example', type: 'A', data: '10.0.0.1' }]
  t.same(await difference(), { deleted: [], added })
})

t.test('a changed record is a difference, with what it does to hosts', async t => {
  const { gateway } = await zoneWithOneChange()
  const { reads } = gateway.store
  const current = () => reads.zones().byName('corp.example') as Zone
  const after = async (command: Command): Promise<string[][]> => {
    const since = current().changed
    t.match(gateway.apply(command), { ok: true })
    const difference = await readDifference(current(), since, async () => reads)
    return [difference?.deleted, difference?.added].map(
      records =>
        records?.map(({ type, data, ttl }) => `${type} ${data} ${ttl ?? '-'}`) ?? ['unknown'],
    )
  }
  const remove = (id: number) => ({ type: 'record.delete', zone: 'corp.example', id }) as const
  t.same(await after(record('a', 'CNAME', 'b')), [['A 10.0.0.1 -'], ['CNAME b.corp.example -']])
  t.same(await after(remove(1)), [['CNAME b.corp.example -'], ['A 10.0.0.1 -']])
  t.same(await after(record('a', 'A', '10.0.0.1')), [[], []], 'the host has it already')
  t.same(await after({ ...record('a', 'A', '10.9.9.9'), ttl: 5 }), [
    ['A 10.0.0.1 -'],
    ['A 10.9.9.9 5', 'A 10.0.0.1 5'],
  ])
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
  const gateway = await StoreGateway.openFor(t)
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
