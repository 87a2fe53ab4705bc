// What a node tells the push about who chose a name, and about a host's other addresses.

import type { Test } from 'tap'
import { Client } from '../../src/client/index.js'
import { wantedNames } from '../../src/dns-push/index.js'
import { NAME_OWNER_VERSION } from '../../src/ledger/index.js'
import { inDefault, startScoped } from '../http/access/scoped.js'
import { record } from '../ledger/zone-commands.js'
import { t } from '../support/tap.js'
import { signal } from './wanted-world.js'

const ZONE = 'corp.example'

async function start(t: Test, version?: number) {
  const site = await startScoped(t, 'allocate', version)
  const { office, make, grant } = site
  await make('networks', { cidr: 'fd00::/64' })
  await make('networks', { cidr: 'fd01::/64' })
  await make('zones', { name: ZONE, networks: ['10.1.0.0/16'] })
  grant(inDefault('fd00::/64'))
  const follow = async (username: string) => {
    const client = new Client({
      servers: [office.harness.url],
      token: await office.token(username),
    })
    return wantedNames(client, { zones: [ZONE], leases: false }, 0)
  }
  const setOf = async (label: string, username = 'admin') =>
    (await (await follow(username)).readAll(signal)).sets.get(`${label}.${ZONE} A`)
  const isByManager = async (label: string) => (await setOf(label))?.isByManager === true
  return { ...site, follow, setOf, isByManager }
}

t.test('the author of a name counts, and an undo brings the author back', async t => {
  const { admin, anna, make, gateway, follow, isByManager } = await start(t)
  const undo = async (revision: number): Promise<boolean> =>
    t.equal((await admin(`POST changes/${revision}/undo`, {})).status, 200)
  const { id } = await make('allocations', { ip: '10.1.0.5', hostname: 'web' })
  const rename = async (ask: typeof admin, hostname: string): Promise<number> =>
    (await ask(`PATCH allocations/${id}`, { hostname })).json.revision

  await undo(await rename(anna, 'mail'))
  t.equal(await isByManager('web'), true)
  await rename(anna, 'mail')
  await undo(await rename(admin, 'other'))
  t.equal(await isByManager('mail'), false)

  const names = await follow('admin')
  await names.readAll(signal)
  await rename(admin, 'mail')
  const changes = await names.nextChanges(signal)
  const confirmed = changes.kind === 'sets' && changes.sets.get(`mail.${ZONE} A`)
  t.match(confirmed, { isByManager: true }, 'a running push learns that a manager has set it again')

  gateway.apply(record('files', 'A', '10.9.0.1'))
  t.equal(await isByManager('files'), true, 'a record')
})

t.test('under the upgrade hold, the creator stands for the author', async t => {
  const { anna, make, grant, follow, isByManager } = await start(t, NAME_OWNER_VERSION - 1)
  await make('allocations', { ip: '10.1.0.5', hostname: 'web' })
  await anna('POST allocations', { ip: '10.1.0.6', hostname: 'hers' })
  t.strictSame([await isByManager('web'), await isByManager('hers')], [true, false])
  const names = await follow('admin')
  await names.readAll(signal)
  grant({ kind: 'zone', id: 1, cidr: null }, 'manage')
  t.strictSame(await names.nextChanges(signal), { kind: 'read-all' })
  t.equal(await isByManager('hers'), true)
})

t.test("a host's other address is the author's own, and visible to the caller", async t => {
  const { office, anna, make, grant, setOf } = await start(t)
  await anna('POST allocations', { ip: '10.1.0.6', hostname: 'web' })
  await anna('POST allocations', { ip: 'fd00::6', hostname: `web.${ZONE}` })
  await make('allocations', { ip: 'fd01::1', hostname: `web.${ZONE}` })
  t.strictSame((await setOf('web'))?.otherAddresses, ['fd00::6'])

  await office.addUser('push', 'member')
  grant(inDefault('10.1.0.0/16'), 'view', 'push')
  grant({ kind: 'zone', id: 1, cidr: null }, 'view', 'push')
  const set = await setOf('web', 'push')
  t.strictSame([set?.values, set?.otherAddresses], [['10.1.0.6'], undefined])
})
