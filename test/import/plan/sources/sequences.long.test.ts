// Properties of any sequence of a source's runs.

import { cidrFrom } from '../../../../src/import/plan/networks/networks.js'
import { cidrContains, claimText, formatAddress, formatCidr } from '../../../../src/ledger/index.js'
import { cases } from '../../../support/depth.js'
import { seededRandom } from '../../../support/seeded-random.js'
import { t } from '../../../support/tap.js'
import { PRUNE_NOW, type Runner, startRunner } from './runner.js'

const NETWORKS = [
  '0.0/22',
  '0.0/23',
  '0.0/24',
  '0.0/25',
  '0.64/26',
  '1.0/24',
  '2.0/23',
  '2.0/25',
  '3.0/24',
]
const ADDRESSES = ['0.5', '0.6', '0.70', '0.200', '1.5', '1.6', '2.5', '2.200', '3.5', '3.6']
const RUNS = 6
const HEADER = 'Subnet,IP address,Hostname,Description,Status'

type Listing = {
  readonly networks: readonly string[]
  /** By address, the host name, or null for a reservation. */
  readonly addresses: ReadonlyMap<string, string | null>
}

function randomListing(random: () => number): Listing {
  const some = (all: readonly string[], share: number): string[] =>
    all.filter(() => random() < share).map(rest => `192.168.${rest}`)
  const nameOf = (ip: string): string | null =>
    random() < 0.3 ? null : `host-${ip.replaceAll('.', '-')}-${Math.floor(random() * 2)}`
  const addresses = new Map(some(ADDRESSES, 0.5).map(ip => [ip, nameOf(ip)]))
  const networks = some(NETWORKS, 0.35)
  return networks.length + addresses.size > 0 ? { networks, addresses } : randomListing(random)
}

function textOf({ networks, addresses }: Listing): string {
  const addressLines = [...addresses].map(([ip, name]) =>
    name === null ? `,${ip},,kept,reserved` : `,${ip},${name},,used`,
  )
  return [HEADER, ...networks.map(cidr => `${cidr},,,listed,`), ...addressLines].join('\n')
}

function ownedBy({ gateway }: Runner) {
  const { sources } = gateway.store.reads
  const id = sources.byName('git')?.id ?? 0
  const page = { afterId: 0, limit: 100 }
  const reserved = sources.reservations(id, page)
  return {
    networks: sources.networks(id, page).map(one => formatCidr(one)),
    addresses: new Map([
      ...sources.allocations(id, page).map(one => [claimText(one), one.hostname] as const),
      ...reserved.map(one => [formatAddress(one.family, one.first), null] as const),
    ]),
    missing: sources.counts(id).missing,
  }
}

/**
 * The entries that the source does not own, by place. The network that an address lies in may change, and the
 * export then shows the mask that it keeps.
 */
async function foreignEntries(runner: Runner): Promise<Map<string, object>> {
  const owned = ownedBy(runner)
  const foreign = new Map<string, object>()
  for (const { network, custom_fields: _, ...entry } of await runner.exported()) {
    const place: string | undefined = entry.address ?? network
    const isOwned = owned.addresses.has(entry.address) || owned.networks.includes(place ?? '')
    if (place?.startsWith('192.168.') && !isOwned) foreign.set(place, entry)
  }
  return foreign
}

/** Somebody adds a network, a host or a reservation. It does not matter if its place is taken. */
async function addForeignEntry({ ask }: Runner, random: () => number): Promise<void> {
  const pick = (all: readonly string[]) => `192.168.${all[Math.floor(random() * all.length)]}`
  const ip = pick(ADDRESSES)
  const chance = random()
  if (chance < 0.2) await ask('POST networks', { cidr: pick(NETWORKS), description: 'theirs' })
  else if (chance < 0.3) await ask('POST reservations', { cidr: `${ip}/32`, reason: 'theirs' })
  else if (chance < 0.5) await ask('POST allocations', { ip, hostname: 'theirs' })
}

function contains(cidr: string, place: string): boolean {
  return cidrContains(cidrFrom(cidr), cidrFrom(place.includes('/') ? place : `${place}/32`))
}

t.test('pruning at once leaves the last listing, and changes nothing else', async t => {
  let foreignCount = 0
  for (let seed = 1; seed <= cases(40); seed++)
    await t.test(`seed ${seed}`, async t => {
      const random = seededRandom(seed)
      const { runner } = await startRunner(t)
      for (let count = 0; count < RUNS; count++) {
        await addForeignEntry(runner, random)
        const listing = randomListing(random)
        const text = textOf(listing)
        const stateNow = async () => ({ entries: await runner.exported(), owned: ownedBy(runner) })
        const before = await stateNow()
        const foreign = await foreignEntries(runner)
        foreignCount += foreign.size
        const first = await runner.run(text, PRUNE_NOW)
        if (first.import !== null && random() < 0.5) {
          t.match(await runner.finish(first.import.id, 'undo'), { kept: 0 }, text)
          t.same(await stateNow(), before, 'an undo restores the state')
          await runner.run(text, PRUNE_NOW)
        }
        t.same(await foreignEntries(runner), foreign, 'no other entry changes')
        const owned = ownedBy(runner)
        const wanted = new Map([...listing.addresses].filter(([ip]) => !foreign.has(ip)))
        t.same(owned.addresses, wanted, text)
        const isAbsent = (cidr: string) => !owned.networks.includes(cidr) && !foreign.has(cidr)
        t.same(listing.networks.filter(isAbsent), [], text)
        const bare = [...listing.addresses.keys()].filter(
          ip => !listing.networks.some(cidr => contains(cidr, ip)),
        )
        const isImplied = (cidr: string) =>
          cidr.endsWith('/24') && bare.some(ip => contains(cidr, ip))
        const unlisted = owned.networks.filter(
          one => !listing.networks.includes(one) && !isImplied(one),
        )
        const isEmpty = (cidr: string) => ![...foreign.keys()].some(place => contains(cidr, place))
        t.same(unlisted.filter(isEmpty), [], first.rows.at(-1)?.reason)
        t.equal(owned.missing, unlisted.length, text)
        t.equal((await runner.run(text, PRUNE_NOW)).import, null, 'a second run changes nothing')
      }
    })
  t.ok(foreignCount > 0)
})
