// Golden log commands for reserved CIDRs: what blocks them, what they block, and their conversion to regions and hosts
// (command version 6). A golden log is a fixed sequence of commands whose outcomes must never change.
import { cancel, dismiss, reserve, reserveCidr, toHost, toRegion } from '../../ledger/office.js'
import { region, retire, updateRegion } from '../../ledger/regions-world.js'
import { allocate, deleteNetwork, expire, HOUR_MS, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

export function reservedRanges(script: GoldenScript, users: ScriptUsers): void {
  creation(script, users)
  conflicts(script, users)
  nested(script, users)
  conversionToRegions(script, users)
  conversionToHosts(script, users)
  expiry(script, users)
}

function creation(script: GoldenScript, { manager }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  script.expectRefusal('invalid', reserveCidr('10.60.0.0/x'), asManager)
  script.expectRefusal(
    'invalid',
    reserveCidr('10.60.0.0/24', { reason: 'r'.repeat(501) }),
    asManager,
  )
  script.expectRefusal('invalid', reserveCidr('10.60.0.0/24', { ttlMs: -1 }), asManager)
  script.expectRefusal('vrf-not-found', reserveCidr('10.60.0.0/24', { vrf: 'nowhere' }), asManager)
  const withoutNetwork = script.runAndGetId(
    reserveCidr('10.60.0.0/24', { reason: 'Süd' }),
    asManager,
  )
  script.expectRefusal('range-taken', reserveCidr('10.60.0.0/23'), asManager)
  script.expectRefusal('range-taken', reserveCidr('10.60.0.128/25'), asManager)
  script.run(reserveCidr('2001:db8:60::/64', { ttlMs: 2 * HOUR_MS }), asManager)
  // A network created around the reservation takes it over, and cannot be deleted until it is cancelled.
  const enclosingNetwork = script.runAndGetId(network('10.60.0.0/16'))
  script.expectRefusal('network-in-use', deleteNetwork(enclosingNetwork))
  script.run(cancel(withoutNetwork, 'not yet'), asManager)
  script.run(deleteNetwork(enclosingNetwork))
}

function conflicts(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const id = script.runAndGetId(network('10.61.0.0/16', { holdHours: 1 }))
  script.run(network('10.61.2.64/26'))
  script.expectRefusal('network-in-the-way', reserveCidr('10.61.2.0/24'), asManager)
  script.expectRefusal('network-in-the-way', reserveCidr('10.61.2.64/26'), asManager)
  const claim = script.runAndGetId(allocate(id, { ip: '10.61.3.9' }))
  script.expectRefusal('range-taken', reserveCidr('10.61.3.0/24'), asManager)
  script.run(release(claim))
  script.expectRefusal('range-taken', reserveCidr('10.61.3.0/24'), asManager)
  script.run(reserve('10.61.4.4'), script.signedIn(reader))
  script.expectRefusal('range-taken', reserveCidr('10.61.4.0/24'), asManager)
  script.run(reserveCidr('10.61.5.0/24'), asManager)
  script.expectRefusal('address-taken', allocate(id, { ip: '10.61.5.1' }), asManager)
  script.expectRefusal('reservation-in-the-way', network('10.61.5.0/24'), asManager)
  script.expectRefusal('reservation-in-the-way', network('10.61.5.128/26'), asManager)
  script.expectRefusal(
    'reservation-in-the-way',
    region('10.61.5.0/24', { name: 'five' }),
    asManager,
  )
  script.run(network('10.61.4.0/23'))
  script.run(allocate(id, { count: 20 }))
  script.run(allocate(id, { prefixLength: 24 }))
}

/** One holder may reserve both a CIDR and an address inside it, in either order. */
function nested(script: GoldenScript, { admin, manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const asReader = script.signedIn(reader)
  script.run(network('10.62.0.0/16'))
  for (const [cidr, ip] of [
    ['10.62.1.0/24', '10.62.1.5'],
    ['10.63.1.0/24', '10.63.1.5'],
  ] as const) {
    const whole = script.runAndGetId(reserveCidr(cidr), asManager)
    const address = script.runAndGetId(reserveCidr(`${ip}/32`), asManager)
    script.expectRefusal('address-taken', reserveCidr(`${ip}/32`), asManager)
    script.expectRefusal('address-taken', reserveCidr(`${ip.replace(/5$/, '6')}/32`), asReader)
    script.expectRefusal('reservation-not-yours', cancel(whole), asReader)
    script.run(cancel(whole, 'too large'), script.signedIn(admin, 'admin'))
    script.expectRefusal('range-taken', reserveCidr(cidr), asReader)
    const again = script.runAndGetId(reserveCidr(cidr), asManager)
    script.run(cancel(address), asManager)
    script.run(cancel(again), asManager)
  }
}

function conversionToRegions(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const id = script.runAndGetId(reserveCidr('10.64.1.0/24'), asManager)
  const inside = script.runAndGetId(reserveCidr('10.64.1.7/32'), asManager)
  script.expectRefusal('reservation-not-found', toRegion(id), script.signedIn(reader))
  script.expectRefusal('revision-mismatch', toRegion(id, {}, 1), asManager)
  script.expectRefusal('invalid', toRegion(id, { name: '' }), asManager)
  script.expectRefusal('reservation-covered', toHost(inside), asManager)
  script.run(toRegion(id, { tags: ['from=reservation'] }), asManager)
  script.expectRefusal('reservation-ended', toRegion(id), asManager)
  script.run(toHost(inside, 'seven', { tags: ['a'], facts: { host: { notes: 'n' } } }), asManager)
  const large = script.runAndGetId(reserveCidr('10.65.0.0/16'), asManager)
  script.expectRefusal('invalid', toRegion(large), asManager)
  // Dismissing hides an ended reservation from its holder, and may be repeated.
  script.run(dismiss(id), asManager)
  script.run(dismiss(id), asManager)
  script.expectRefusal('reservation-active', dismiss(large), asManager)
  script.expectRefusal('reservation-not-found', dismiss(9999), asManager)
}

function conversionToHosts(script: GoldenScript, { manager }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const outsideNetworks = script.runAndGetId(reserveCidr('10.67.0.9/32'), asManager)
  script.expectRefusal('address-in-no-network', toHost(outsideNetworks), asManager)
  const id = script.runAndGetId(region('10.66.0.0/24', { name: 'six' }), asManager)
  const reserved = script.runAndGetId(reserveCidr('10.66.0.9/32'), asManager)
  script.run(updateRegion(id, { status: 'Reserved' }), asManager)
  script.expectRefusal('region-reserved', toHost(reserved), asManager)
  script.run(updateRegion(id, { status: 'Active' }), asManager)
  script.run(allocate(id, { count: 1 }, { hostname: 'web' }), asManager)
  script.expectRefusal('hostname-taken', toHost(reserved), asManager)
  script.run(toHost(reserved, 'Web-2'), asManager)
  script.run(reserveCidr('10.66.0.10/32'), asManager)
  script.expectRefusal('network-in-use', retire(id), asManager)
  script.run(retire(id, true, 'gone'), asManager)
}

function expiry(script: GoldenScript, { manager }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const short = script.runAndGetId(reserveCidr('10.68.0.0/24', { ttlMs: HOUR_MS }), asManager)
  script.run(reserveCidr('10.68.0.1/32'), asManager)
  const enclosingNetwork = script.runAndGetId(network('10.68.0.0/22'))
  script.wait(HOUR_MS)
  script.run(expire(1))
  script.run(expire())
  script.expectRefusal('reservation-ended', cancel(short), asManager)
  script.run(dismiss(short), asManager)
  script.expectRefusal('address-taken', allocate(enclosingNetwork, { ip: '10.68.0.1' }))
  script.run(network('10.68.0.0/24'))
}
