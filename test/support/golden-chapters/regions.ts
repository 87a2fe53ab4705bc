// Golden log commands for countries, regions, hosts and comments (command version 6). A golden log is a recorded Raft
// log that must always replay to the same result. A country owns the regions 10.X.Y.0/24 with X in xFirst..xLast.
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
  const asManager = script.signedIn(manager, 'update')
  defaultCountries(script)
  const firstRegionId = script.runAndGetId(
    region('US', { tags: ['site=north', 'bare'] }),
    asManager,
  )
  editedCountries(script, script.signedIn(admin, 'admin'))
  regionsOfCountries(script, asManager)
  networkBecomesRegion(script, asManager)
  hostsInRegion(script, firstRegionId, asManager)
  reservedRegion(script, asManager)
  comments(script, firstRegionId, asManager)
  retireRegions(script, firstRegionId, asManager)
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

/** The built-in countries are stored as rows on the first edit. These refused commands must not cause that. */
function defaultCountries(script: GoldenScript): void {
  script.expectRefusal('country-exists', country('US', 'Elsewhere', 230))
  script.expectRefusal('country-range-taken', country('IS', 'Iceland', 227, 230))
  script.expectRefusal('invalid', country('is', 'Iceland', 230))
  script.expectRefusal('invalid', country('IS', '<b>', 230))
  script.expectRefusal('country-not-found', updateCountry('XX', {}))
  script.expectRefusal('revision-mismatch', updateCountry('US', {}, 3))
}

function editedCountries(script: GoldenScript, asAdmin: Caller): void {
  script.run(country('IS', 'Iceland', 230, 231), asAdmin)
  script.expectRefusal('country-exists', country('IX', 'ICELAND', 232), asAdmin)
  script.run(updateCountry('IS', { name: 'Ísland', xLast: 230 }), asAdmin)
  script.expectRefusal('country-range-taken', updateCountry('Ísland', { xFirst: 227 }), asAdmin)
  script.run(country('LI', 'Liechtenstein', 231), asAdmin)
  script.run({ type: 'country.delete', code: 'LI', ifRevision: null }, asAdmin)
  script.expectRefusal('country-not-found', {
    type: 'country.delete',
    code: 'LI',
    ifRevision: null,
  })
}

function regionsOfCountries(script: GoldenScript, asManager: Caller): void {
  script.expectRefusal('country-not-found', region('Atlantis'), asManager)
  script.expectRefusal('invalid', region('10.1.0.0/23', { name: 'two' }), asManager)
  script.expectRefusal('invalid', region('10.1.0.7/24', { name: 'host bits' }), asManager)
  script.expectRefusal('invalid', region('10.1.9.0/24', { name: 'a & b' }), asManager)
  script.expectRefusal(
    'invalid',
    region('10.1.9.0/24', { name: 'nine', owner: 'o'.repeat(101) }),
    asManager,
  )
  script.expectRefusal('region-exists', region('10.1.0.0/24', { name: 'again' }), asManager)
  script.expectRefusal('region-name-taken', region('10.31.0.0/24', { name: 'US' }), asManager)
  script.run(region('10.32.0.0/24', { name: 'US' }), asManager)
  // Reserves all of the country's range except the last /24, which can be handed out only once.
  for (const length of [17, 18, 19, 20, 21, 22, 23, 24]) {
    script.run(reserveCidr(`10.230.${256 - 2 ** (25 - length)}.0/${length}`), asManager)
  }
  script.run(region('Ísland', { name: 'last' }))
  script.expectRefusal('country-exhausted', region('IS', { name: 'more' }), asManager)
}

/** An existing network becomes a region and keeps its other properties. */
function networkBecomesRegion(script: GoldenScript, asManager: Caller): void {
  const id = script.runAndGetId(network('10.33.0.0/24', { description: 'old', tags: ['kept'] }))
  script.run(allocate(id, { count: 3 }))
  script.run(region('10.33.0.0/24', { name: 'Toronto' }), asManager)
  script.expectRefusal('region-not-found', updateRegion(9999, {}), asManager)
  script.expectRefusal('region-name-taken', updateRegion(id, { name: 'US' }), asManager)
  script.expectRefusal('revision-mismatch', updateRegion(id, { name: 'Ottawa' }, 1), asManager)
  script.run(updateRegion(id, { name: 'Ottawa', owner: 'noc', tags: ['a=1'] }), asManager)
  script.expectRefusal('network-in-use', deleteNetwork(id))
  script.expectRefusal('network-in-use', retire(id), asManager)
}

function hostsInRegion(script: GoldenScript, id: number, asManager: Caller): void {
  script.run(hosts(id, ['web-1', 'WEB-2.Example.net', 'web-3']), asManager)
  script.expectRefusal('hostname-taken', hosts(id, ['web-4', 'Web-1']), asManager)
  script.expectRefusal('hostname-taken', hosts(id, ['web-4', 'web-4']), asManager)
  for (const name of ['', '-web', 'a_b', 'w'.repeat(254)])
    script.expectRefusal('invalid', hosts(id, [name]), asManager)
  script.expectRefusal('invalid', hosts(id, []), asManager)
  script.expectRefusal('region-not-found', hosts(9999, ['web-9']), asManager)
  script.run(hosts(id, ['db-1'], { tags: ['tier=db'], description: 'first' }))
  const inner = script.runAndGetId(network('10.1.0.64/28'))
  const rangeId = script.runAndGetId(allocate(inner, { count: 3 }, { hostname: 'Cluster' }))
  script.expectRefusal('hostname-taken', updateHost(rangeId, { hostname: 'DB-1' }), asManager)
  script.expectRefusal('invalid', updateHost(rangeId, { hostname: 'no_name' }), asManager)
  script.run(updateHost(rangeId, { hostname: 'cluster', host: { purpose: 'tests' } }), asManager)
  script.run(updateHost(rangeId, { host: { notes: 'n', osType: null }, tags: ['x'] }), asManager)
  script.expectRefusal('revision-mismatch', updateHost(rangeId, {}, 1), asManager)
  script.expectRefusal('host-not-found', updateHost(9999, {}), asManager)
  script.run(update(rangeId, { host: { application: 'by another way' } }), asManager)
  script.run(allocateWithFacts(id, { host: { costCenter: '7' } }), asManager)
  const names = Array.from({ length: 100 }, (_, at) => `many-${at}`)
  script.run(hosts(id, names), asManager)
  const others = names.map(name => `other-${name}`)
  script.run(hosts(id, others), asManager)
  script.expectRefusal(
    'no-space',
    hosts(
      id,
      names.slice(0, 50).map(name => `last-${name}`),
    ),
    asManager,
  )
}

/** A reserved region refuses all allocations, including those in networks inside it. */
function reservedRegion(script: GoldenScript, asManager: Caller): void {
  const id = script.runAndGetId(region('10.34.0.0/24', { name: 'Kept' }), asManager)
  const inner = script.runAndGetId(network('10.34.0.64/28'))
  const earlierAllocation = script.runAndGetId(allocate(id))
  script.run(pool('kept pool', '10.34.0.128/28'))
  script.run(updateRegion(id, { status: 'Reserved' }), asManager)
  for (const networkId of [id, inner])
    script.expectRefusal('region-reserved', allocate(networkId), asManager)
  script.expectRefusal('region-reserved', hosts(id, ['web']), asManager)
  script.expectRefusal('region-reserved', block('kept pool', 30), asManager)
  const steps = [allocate(inner)]
  script.expectRefusal('step-refused', { type: 'bulk', steps }, asManager)
  script.expectRefusal('step-refused', { type: 'transaction', steps }, asManager)
  script.run(release(earlierAllocation))
  script.run(updateRegion(id, { status: 'Active' }), asManager)
  script.run(allocate(inner), asManager)
}

function comments(script: GoldenScript, regionId: number, asManager: Caller): void {
  const comment = (resourceType: 'region' | 'host', resourceId: number, text = 'gut “so”') =>
    ({ type: 'comment.create', resourceType, resourceId, text }) as const
  script.run(comment('region', regionId), asManager)
  const other = script.runAndGetId(region('10.36.0.0/24', { name: 'Talked of' }), asManager)
  const host = script.runAndGetId(hosts(other, ['talked-of']), asManager)
  script.run(comment('host', host), asManager)
  script.run(comment('host', host, 'nobody signed in'))
  script.expectRefusal('invalid', comment('host', host, ' \n'), asManager)
  script.expectRefusal('region-not-found', comment('region', 9999), asManager)
  script.expectRefusal('host-not-found', comment('host', 9999), asManager)
}

/** Retiring deletes a region. With `retire(id, true)` its hosts are released too. */
function retireRegions(script: GoldenScript, id: number, asManager: Caller): void {
  script.expectRefusal('revision-mismatch', { ...retire(id), ifRevision: 1 } as Command, asManager)
  script.expectRefusal('invalid', retire(id, true, 'r'.repeat(1001)), asManager)
  script.run(pool('blocks', '10.35.0.0/24'))
  const regionWithBlock = script.runAndGetId(
    { ...region('10.35.0.0/24', { name: 'Blocks' }) },
    asManager,
  )
  script.run(block('blocks', 28))
  script.expectRefusal('network-in-use', retire(regionWithBlock, true), asManager)
  script.run(retire(id, true, 'moved to the south'), asManager)
  script.expectRefusal('region-not-found', retire(id, true), asManager)
  const empty = script.runAndGetId(region('10.1.0.0/24', { name: 'US' }), asManager)
  script.run(retire(empty), asManager)
}
