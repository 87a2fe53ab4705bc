// A member publishes no name that another's host has outside the zone, however the name gets into the zone.
import {
  type Allocation,
  ANY_MANAGER,
  type Command,
  fqdnOf,
  NAME_OWNER_VERSION,
  nameAuthorOf,
  SCOPED_TOKEN,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { lease, serve } from '../dhcp-commands.js'
import { Caller, cidrScope, grant, MAX, MIA, ROOT, worldOfMembers } from '../granted.js'
import { mirrorToSqlite } from '../mirror-to-sqlite.js'
import { range } from '../range-commands.js'
import { allocate, GENESIS, moveHost, network, release, renew, restore, World } from '../world.js'
import { deleteZone, editZone, rename, zone } from '../zone-commands.js'

const CORP = 'corp.example'
const PAY = `pay.${CORP}`
/** The ids of the networks. The zone covers only the first and the last. */
const COVERED = 1
const LATER = 2
const DMZ = 3
const TENANT = 4
const SIX = 5
const WIDEN = editZone(CORP, { networks: ['10.0.0.0/16', 'fd00::/64'] })
const ZONE_GRANT = grant(MIA, 'manage', { kind: 'zone', id: 1, cidr: null })

const host = (hostname: string, networkId: number) =>
  allocate(networkId, { count: 1 }, { hostname })

function start(empty?: World) {
  const world = worldOfMembers(empty)
  const plan: Command[] = [
    { type: 'vrf.create', name: 'tenant', description: null },
    ...['10.0.0.0/24', '10.0.1.0/24', '192.0.2.0/24'].map(cidr => network(cidr)),
    network('10.0.2.0/24', { vrf: 'tenant' }),
    network('fd00::/64'),
    zone(CORP, { networks: ['10.0.0.0/24', 'fd00::/64'] }),
    grant(MIA, 'allocate', '10.0.0.0/23'),
    grant(MIA, 'allocate', 'fd00::/64'),
    grant(MAX, 'allocate', '192.0.2.0/24'),
    grant(MAX, 'allocate', cidrScope('10.0.2.0/24', 2)),
  ]
  for (const command of plan) world.result(command)
  const as =
    (caller: Caller) =>
    (command: Command): number => {
      const outcome = caller.run(command)
      if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
      return outcome.result.type === 'allocation' ? outcome.result.allocation.id : 0
    }
  const stored = (id: number) => world.rows.allocation(id) as Allocation
  return {
    world,
    as,
    admin: as(new Caller(world, ROOT)),
    mia: as(new Caller(world, MIA)),
    max: as(new Caller(world, MAX)),
    nameOf: (id: number) => fqdnOf(stored(id), world.ledger.zones()),
    authorOf: (id: number) => nameAuthorOf(stored(id)),
  }
}
type Site = ReturnType<typeof start>

/** Each way returns the address of Mia that would be published as `pay`. It calls `rival` when the owner is to appear. */
const ways: Record<string, (site: Site, rival: () => void) => number> = {
  allocation: ({ mia }, rival) => {
    rival()
    return mia(host('pay', COVERED))
  },
  'the other family': ({ mia }, rival) => {
    rival()
    return mia(host('pay', SIX))
  },
  rename: ({ mia }, rival) => {
    const id = mia(host('x', COVERED))
    rival()
    return mia(rename(id, 'pay'))
  },
  move: ({ mia }, rival) => {
    rival()
    return mia(moveHost(mia(host('pay', LATER)), { networkId: COVERED }))
  },
  "an admin's move": ({ mia, admin }, rival) => {
    rival()
    return admin(moveHost(mia(host('pay', LATER)), { networkId: COVERED }))
  },
  restore: ({ mia }, rival) => {
    const id = mia(release(mia(host('pay', COVERED))))
    rival()
    return mia(restore(id))
  },
  "an admin's restore": ({ mia, admin }, rival) => {
    const id = mia(release(mia(host('pay', COVERED))))
    rival()
    return admin(restore(id))
  },
  'a wider zone': ({ mia, admin }, rival) => {
    rival()
    const id = mia(host('pay', LATER))
    admin(WIDEN)
    return id
  },
  "a wider zone, and an admin's address that she renamed": ({ mia, admin }, rival) => {
    rival()
    const id = mia(rename(admin(host('x', LATER)), 'pay'))
    admin(WIDEN)
    return id
  },
  'a deleted zone': ({ mia, admin }, rival) => {
    admin(zone('lab.example', { networks: ['10.0.0.0/25'] }))
    const id = mia(host('pay', COVERED))
    rival()
    admin(deleteZone('lab.example'))
    return id
  },
}

t.test('a host outside the zone keeps its name', async t => {
  for (const [way, run] of Object.entries(ways)) {
    const nameWith = (rival: (site: Site) => unknown): string | null => {
      const site = start()
      return site.nameOf(run(site, () => rival(site)))
    }
    const names = [
      nameWith(({ admin }) => admin(host(PAY, DMZ))),
      nameWith(({ max }) => max(host(PAY, DMZ))),
      nameWith(({ admin }) => admin(host(PAY, TENANT))),
    ]
    t.strictSame(names, [null, null, null], `${way}: another's host`)
    const free = [
      nameWith(() => null),
      nameWith(({ mia }) => mia(host(PAY, LATER))),
      nameWith(({ max }) => max(host(PAY, TENANT))),
      nameWith(({ admin }) => [admin(host(PAY, DMZ)), admin(ZONE_GRANT)]),
    ]
    t.strictSame(free, [PAY, PAY, PAY, PAY], `${way}: nobody's, hers, a tenant's, as a manager`)
  }
})

t.test('the owner can publish its name in spite of a later namesake', async t => {
  const { mia, max, nameOf } = start()
  const id = mia(host(PAY, LATER))
  max(host(PAY, DMZ))
  t.equal(nameOf(mia(moveHost(id, { networkId: COVERED }))), PAY)
})

t.test('a PTR record gives no right to the address record', async t => {
  const { admin, mia, nameOf } = start()
  admin(zone('10.in-addr.arpa'))
  const id = mia(host(PAY, LATER))
  admin(host(PAY, DMZ))
  t.equal(nameOf(mia(moveHost(id, { networkId: COVERED }))), null)
})

t.test('a transaction cannot hide the owner behind a temporary name', async t => {
  const { admin, mia, max, nameOf } = start()
  const old = admin(host('old', LATER))
  const id = mia(host('x', COVERED))
  max(host(PAY, DMZ))
  mia({ type: 'transaction', steps: [rename(old, PAY), rename(id, 'pay'), rename(old, 'old')] })
  t.equal(nameOf(id), null)
})

t.test("a zone that grows checks members' names, and keeps those of managers", async t => {
  const empty = mirrorToSqlite(t, new World(false))
  empty.apply(empty.request(GENESIS, { version: NAME_OWNER_VERSION }))
  const { world, admin, mia, nameOf } = start(empty)
  const ids = [
    mia(host('wpad', LATER)),
    mia(rename(admin(host('x', LATER)), 'isatap')),
    admin(rename(mia(host('x', LATER)), 'autodiscover')),
    mia(host('web', LATER)),
    mia(host('web', LATER)),
  ]
  const outcome = new Caller(world, ROOT).run(WIDEN)
  t.strictSame(ids.map(nameOf), [null, null, `autodiscover.${CORP}`, `web.${CORP}`, `web.${CORP}`])
  t.match(outcome, { warnings: [{ code: 'name-not-published', name: `wpad.${CORP}` }, {}] })
})

t.test('a DHCP client does not get the name, and its lease does not replace the host', async t => {
  const { world, admin, nameOf } = start()
  admin(range(COVERED, '10.0.0.100', '10.0.0.109'))
  admin(serve(COVERED, { rangeIds: [1] }))
  const leased = (n: number, hostname: string): number => {
    const result = world.result(lease(n, `10.0.0.10${n}`, { hostname }))
    return result.type === 'allocation' ? result.allocation.id : 0
  }
  const early = leased(1, 'vpn')
  admin(host(PAY, DMZ))
  admin(host(`vpn.${CORP}`, DMZ))
  t.equal(nameOf(leased(2, 'pay')), null)
  t.match(new Caller(world, MIA).tries(renew(early, null)), /a host that you may not edit/)
})

t.test('an address remembers who chose its name', async t => {
  const { world, as, admin, mia, authorOf } = start()
  const id = admin(host('web', COVERED))
  t.equal(authorOf(mia(rename(id, 'web'))), ROOT, 'resending the name changes nothing')
  t.equal(authorOf(mia(rename(id, 'mail'))), MIA)
  const moved = admin(moveHost(id, { ip: '10.0.0.50' }))
  t.equal(authorOf(admin(restore(admin(release(moved))))), MIA, 'through a move and a restore')
  t.equal(authorOf(admin(rename(moved, 'mail'))), ROOT, 'a manager confirms it')
  t.equal(authorOf(mia(restore(mia(release(moved))))), MIA, 'a member brings it back')

  const hers = mia(host('files', COVERED))
  t.equal(authorOf(admin(rename(hers, 'other'))), ANY_MANAGER)
  admin({ type: 'transaction', steps: [rename(hers, 'files')], undoes: world.revision })
  t.equal(authorOf(hers), MIA, "an admin's undo does not make her name a manager's")

  const scopes = [cidrScope('10.0.0.0/24')]
  const script = as(new Caller(world, ROOT, { scopes, level: 'allocate' }))
  t.equal(authorOf(script(host('ci', COVERED))), SCOPED_TOKEN)
})
