// Text search for addresses in use outside the default VRF, through the search index.

import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  releaseAllocation,
  temporaryDirectory,
} from '../support.js'
import { retryWhileBusy } from './retry-while-busy.js'

const setup: readonly Command[] = [
  genesis,
  { type: 'vrf.create', name: 'lab', description: null },
  createNetwork('10.1.0.0/24'),
  inLab('10.1.0.0/24'),
  inLab('10.2.0.0/24'),
]

function inLab(cidr: string): Command {
  const facts = { description: null, tags: [], holdHours: 0 }
  return { type: 'network.create', vrf: 'lab', place: { cidr }, ...facts }
}

for (const where of ['on disk', 'in memory']) {
  t.test(`other VRFs ${where} are searched by name, address, MAC and network`, async t => {
    const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    const entries = new EntryMaker()
    const apply = (...commands: readonly Command[]) =>
      store.apply(commands.map(command => entries.command(command)))
    const allocateAt = (networkId: number, ip: string, hostname: string, mac?: string): Command => {
      const facts = mac === undefined ? {} : { facts: { mac } }
      return createAllocation(networkId, { place: { ip }, hostname, ...facts })
    }
    const find = async (text: string, networkId: number | null = null, limit = 100) => {
      const query = { text, networkId, limit }
      const found = await retryWhileBusy(() =>
        store.searchIndex.searchOtherVrfs(query, neverAborted),
      )
      return found.map(each => ('allocation' in each ? each.allocation.hostname : each.kind))
    }
    apply(...setup)
    apply(
      allocateAt(1, '10.1.0.9', 'web-here'),
      allocateAt(3, '10.2.0.7', 'web-late', '02:00:5e:10:00:2a'),
      allocateAt(2, '10.1.0.9', 'Web-first'),
    )
    t.strictSame(await find('web'), ['Web-first', 'web-late'], 'sorted by address')
    t.strictSame(await find('WEB first'), ['Web-first'], 'all words must match, ignoring case')
    t.strictSame(await find('10.2.0.7'), ['web-late'])
    t.strictSame(await find('5e10'), [], 'the middle of a MAC does not match')
    for (const mac of ['0200.5e10', '00:2a', '02-00-5e-10-00-2a'])
      t.strictSame(await find(mac), ['web-late'], mac)
    t.strictSame(await find('web', 2), ['Web-first'], 'in one network')
    t.strictSame(await find('we', 2), ['Web-first'], 'within one network, two letters are enough')
    t.strictSame(await find('web', null, 1), ['web-late'])

    apply(releaseAllocation(2), allocateAt(2, '10.1.0.20', 'web-new'))
    const update = { type: 'allocation.update', id: 3, ifRevision: null } as const
    apply({ ...update, set: { hostname: 'renamed' } })
    const reservationFields = { uid: 'u', vrf: 'lab', reason: 'web soon', expiresMs: null }
    apply({ type: 'reservation.create', ip: '10.1.0.30', ...reservationFields })
    t.strictSame(await find('web'), ['web-new', 'reservation'])
    t.strictSame(await find('renamed'), ['renamed'])
  })
}
