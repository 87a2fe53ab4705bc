// Golden log commands for countries, regions, hosts and comments (command version 6).
import type { Command } from '../../../src/ledger/index.js'
import { reserveCidr } from '../../ledger/office.js'
import { region, retire, updateHost, updateRegion } from '../../ledger/regions-world.js'
import { allocate, block, deleteNetwork, network, pool, release } from '../../ledger/world.js'
import type { Caller, GoldenScript } from '../golden-script.js'
import { allocateWithFacts, update } from './allocations.js'
import type { ScriptUsers } from './identities.js'

type CountrySet = Extract<Command, { type: 'country.update' }>['set']
type CreateHosts = Extract<Command, { type: 'hosts.create' }>

export function regions(script: GoldenScript, { admin, manager }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'update')
  defaultCountries(script)
  const first = script.runForId(region('US', { tags: ['site=north', 'bare'] }), mona)
  editedCountries(script, script.signedIn(admin, 'admin'))
  regionsOfCountries(script, mona)
  networkBecomesRegion(script, mona)
  hostsInRegion(script, first, mona)
  reservedRegion(script, mona)
  comments(script, first, mona)
  retired(script, first, mona)
}

function updateCountry(code: string, set: CountrySet, ifRevision: number | null = null): Command {
  return { type: 'country.update', code, ifRevision, set }
}

function country(code: string, name: string, xFirst: number, xLast = xFirst): Command {
  return { type: 'country.create', code, name, continent: 'Europe', xFirst, xLast }
}

function hosts(regionId: number, hostnames: readonly string[], set: Partial<CreateHosts> = {}) {
  const facts = { osType: 'Linux', application: 'Büro “3”', costCenter: '42' }
  const common = { facts: { host: facts }, description: null, tags: [] }
  return { type: 'hosts.create', regionId, hostnames, ...common, ...set } as const
}

/** Only refused commands, which must not cause the built-in countries to be stored as rows. */
function defaultCountries(script: GoldenScript): void {
  script.expectRefusal('country-exists', country('US', 'Elsewhere', 230))
  script.expectRefusal('country-range-taken', country('IS', 'Iceland', 227, 230))
  script.expectRefusal('invalid', country('is', 'Iceland', 230))
  script.expectRefusal('invalid', country('IS', '<b>', 230))
  script.expectRefusal('country-not-found', updateCountry('XX', {}))
  script.expectRefusal('revision-mismatch', updateCountry('US', {}, 3))
}

function editedCountries(script: GoldenScript, root: Caller): void {
  script.run(country('IS', 'Iceland', 230, 231), root)
  script.expectRefusal('country-exists', country('IX', 'ICELAND', 232), root)
  script.run(updateCountry('IS', { name: 'Ísland', xLast: 230 }), root)
  script.expectRefusal('country-range-taken', updateCountry('Ísland', { xFirst: 227 }), root)
  script.run(country('LI', 'Liechtenstein', 231), root)
  script.run({ type: 'country.delete', code: 'LI', ifRevision: null }, root)
  script.expectRefusal('country-not-found', {
    type: 'country.delete',
    code: 'LI',
    ifRevision: null,
  })
}

function regionsOfCountries(script: GoldenScript, mona: Caller): void {
  script.expectRefusal('country-not-found', region('Atlantis'), mona)
  script.expectRefusal('invalid', region('10.1.0.0/23', { name: 'two' }), mona)
  script.expectRefusal('invalid', region('10.1.0.7/24', { name: 'host bits' }), mona)
  script.expectRefusal('invalid', region('10.1.9.0/24', { name: 'a & b' }), mona)
  script.expectRefusal(
    'invalid',
    region('10.1.9.0/24', { name: 'nine', owner: 'o'.repeat(101) }),
    mona,
  )
  script.expectRefusal('region-exists', region('10.1.0.0/24', { name: 'again' }), mona)
  script.expectRefusal('region-name-taken', region('10.31.0.0/24', { name: 'US' }), mona)
  script.run(region('10.32.0.0/24', { name: 'US' }), mona)
  // Reserves all of the country's range except the last /24, which can be handed out only once.
  for (const length of [17, 18, 19, 20, 21, 22, 23, 24]) {
    script.run(reserveCidr(`10.230.${256 - 2 ** (25 - length)}.0/${length}`), mona)
  }
  script.run(region('Ísland', { name: 'last' }))
  script.expectRefusal('country-exhausted', region('IS', { name: 'more' }), mona)
}

/** An existing network becomes a region and keeps its other properties. */
function networkBecomesRegion(script: GoldenScript, mona: Caller): void {
  const id = script.runForId(network('10.33.0.0/24', { description: 'old', tags: ['kept'] }))
  script.run(allocate(id, { count: 3 }))
  script.run(region('10.33.0.0/24', { name: 'Toronto' }), mona)
  script.expectRefusal('region-not-found', updateRegion(9999, {}), mona)
  script.expectRefusal('region-name-taken', updateRegion(id, { name: 'US' }), mona)
  script.expectRefusal('revision-mismatch', updateRegion(id, { name: 'Ottawa' }, 1), mona)
  script.run(updateRegion(id, { name: 'Ottawa', owner: 'noc', tags: ['a=1'] }), mona)
  script.expectRefusal('network-in-use', deleteNetwork(id))
  script.expectRefusal('network-in-use', retire(id), mona)
}

function hostsInRegion(script: GoldenScript, id: number, mona: Caller): void {
  script.run(hosts(id, ['web-1', 'WEB-2.Example.net', 'web-3']), mona)
  script.expectRefusal('hostname-taken', hosts(id, ['web-4', 'Web-1']), mona)
  script.expectRefusal('hostname-taken', hosts(id, ['web-4', 'web-4']), mona)
  for (const name of ['', '-web', 'a_b', 'w'.repeat(254)])
    script.expectRefusal('invalid', hosts(id, [name]), mona)
  script.expectRefusal('invalid', hosts(id, []), mona)
  script.expectRefusal('region-not-found', hosts(9999, ['web-9']), mona)
  script.run(hosts(id, ['db-1'], { tags: ['tier=db'], description: 'first' }))
  const inner = script.runForId(network('10.1.0.64/28'))
  const run = script.runForId(allocate(inner, { count: 3 }, { hostname: 'Cluster' }))
  script.expectRefusal('hostname-taken', updateHost(run, { hostname: 'DB-1' }), mona)
  script.expectRefusal('invalid', updateHost(run, { hostname: 'no_name' }), mona)
  script.run(updateHost(run, { hostname: 'cluster', host: { purpose: 'tests' } }), mona)
  script.run(updateHost(run, { host: { notes: 'n', osType: null }, tags: ['x'] }), mona)
  script.expectRefusal('revision-mismatch', updateHost(run, {}, 1), mona)
  script.expectRefusal('host-not-found', updateHost(9999, {}), mona)
  script.run(update(run, { host: { application: 'by another way' } }), mona)
  script.run(allocateWithFacts(id, { host: { costCenter: '7' } }), mona)
  const names = Array.from({ length: 100 }, (_, at) => `many-${at}`)
  script.run(hosts(id, names), mona)
  const others = names.map(name => `other-${name}`)
  script.run(hosts(id, others), mona)
  script.expectRefusal(
    'no-space',
    hosts(
      id,
      names.slice(0, 50).map(name => `last-${name}`),
    ),
    mona,
  )
}

/** A reserved region refuses all allocations, including those in networks inside it. */
function reservedRegion(script: GoldenScript, mona: Caller): void {
  const id = script.runForId(region('10.34.0.0/24', { name: 'Kept' }), mona)
  const inner = script.runForId(network('10.34.0.64/28'))
  const before = script.runForId(allocate(id))
  script.run(pool('kept pool', '10.34.0.128/28'))
  script.run(updateRegion(id, { status: 'Reserved' }), mona)
  for (const networkId of [id, inner])
    script.expectRefusal('region-reserved', allocate(networkId), mona)
  script.expectRefusal('region-reserved', hosts(id, ['web']), mona)
  script.expectRefusal('region-reserved', block('kept pool', 30), mona)
  const steps = [allocate(inner)]
  script.expectRefusal('step-refused', { type: 'bulk', steps }, mona)
  script.expectRefusal('step-refused', { type: 'transaction', steps }, mona)
  script.run(release(before))
  script.run(updateRegion(id, { status: 'Active' }), mona)
  script.run(allocate(inner), mona)
}

function comments(script: GoldenScript, regionId: number, mona: Caller): void {
  const comment = (resourceType: 'region' | 'host', resourceId: number, text = 'gut “so”') =>
    ({ type: 'comment.create', resourceType, resourceId, text }) as const
  script.run(comment('region', regionId), mona)
  const other = script.runForId(region('10.36.0.0/24', { name: 'Talked of' }), mona)
  const host = script.runForId(hosts(other, ['talked-of']), mona)
  script.run(comment('host', host), mona)
  script.run(comment('host', host, 'nobody signed in'))
  script.expectRefusal('invalid', comment('host', host, ' \n'), mona)
  script.expectRefusal('region-not-found', comment('region', 9999), mona)
  script.expectRefusal('host-not-found', comment('host', 9999), mona)
}

function retired(script: GoldenScript, id: number, mona: Caller): void {
  script.expectRefusal('revision-mismatch', { ...retire(id), ifRevision: 1 } as Command, mona)
  script.expectRefusal('invalid', retire(id, true, 'r'.repeat(1001)), mona)
  script.run(pool('blocks', '10.35.0.0/24'))
  const blocked = script.runForId({ ...region('10.35.0.0/24', { name: 'Blocks' }) }, mona)
  script.run(block('blocks', 28))
  script.expectRefusal('network-in-use', retire(blocked, true), mona)
  script.run(retire(id, true, 'moved to the south'), mona)
  script.expectRefusal('region-not-found', retire(id, true), mona)
  const empty = script.runForId(region('10.1.0.0/24', { name: 'US' }), mona)
  script.run(retire(empty), mona)
}
