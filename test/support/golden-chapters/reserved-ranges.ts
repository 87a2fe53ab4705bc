// Golden log commands for reserved CIDRs: what blocks them, what they block, and their conversion to regions and hosts
// (command version 6).
import { cancel, dismiss, reserve, reserveCidr, toHost, toRegion } from '../../ledger/office.js'
import { region, retire, updateRegion } from '../../ledger/regions-world.js'
import { allocate, deleteNetwork, expire, HOUR_MS, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

export function reservedRanges(script: GoldenScript, cast: ScriptUsers): void {
  placing(script, cast)
  inTheWay(script, cast)
  nested(script, cast)
  conversionToRegions(script, cast)
  conversionToHosts(script, cast)
  expiry(script, cast)
}

function placing(script: GoldenScript, { manager }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  script.expectRefusal('invalid', reserveCidr('10.60.0.0/x'), mona)
  script.expectRefusal('invalid', reserveCidr('10.60.0.0/24', { reason: 'r'.repeat(501) }), mona)
  script.expectRefusal('invalid', reserveCidr('10.60.0.0/24', { ttlMs: -1 }), mona)
  script.expectRefusal('vrf-not-found', reserveCidr('10.60.0.0/24', { vrf: 'nowhere' }), mona)
  const waiting = script.runForId(reserveCidr('10.60.0.0/24', { reason: 'Süd' }), mona)
  script.expectRefusal('range-taken', reserveCidr('10.60.0.0/23'), mona)
  script.expectRefusal('range-taken', reserveCidr('10.60.0.128/25'), mona)
  script.run(reserveCidr('2001:db8:60::/64', { ttlMs: 2 * HOUR_MS }), mona)
  // A network created around the reservation takes it over, and cannot be deleted until it is cancelled.
  const around = script.runForId(network('10.60.0.0/16'))
  script.expectRefusal('network-in-use', deleteNetwork(around))
  script.run(cancel(waiting, 'not yet'), mona)
  script.run(deleteNetwork(around))
}

function inTheWay(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const id = script.runForId(network('10.61.0.0/16', { holdHours: 1 }))
  script.run(network('10.61.2.64/26'))
  script.expectRefusal('network-in-the-way', reserveCidr('10.61.2.0/24'), mona)
  script.expectRefusal('network-in-the-way', reserveCidr('10.61.2.64/26'), mona)
  const claim = script.runForId(allocate(id, { ip: '10.61.3.9' }))
  script.expectRefusal('range-taken', reserveCidr('10.61.3.0/24'), mona)
  script.run(release(claim))
  script.expectRefusal('range-taken', reserveCidr('10.61.3.0/24'), mona)
  script.run(reserve('10.61.4.4'), script.signedIn(reader))
  script.expectRefusal('range-taken', reserveCidr('10.61.4.0/24'), mona)
  script.run(reserveCidr('10.61.5.0/24'), mona)
  script.expectRefusal('address-taken', allocate(id, { ip: '10.61.5.1' }), mona)
  script.expectRefusal('reservation-in-the-way', network('10.61.5.0/24'), mona)
  script.expectRefusal('reservation-in-the-way', network('10.61.5.128/26'), mona)
  script.expectRefusal('reservation-in-the-way', region('10.61.5.0/24', { name: 'five' }), mona)
  script.run(network('10.61.4.0/23'))
  script.run(allocate(id, { count: 20 }))
  script.run(allocate(id, { prefixLength: 24 }))
}

/** An address in a CIDR of the same holder, in either order. */
function nested(script: GoldenScript, { admin, manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const asReader = script.signedIn(reader)
  script.run(network('10.62.0.0/16'))
  for (const [cidr, ip] of [
    ['10.62.1.0/24', '10.62.1.5'],
    ['10.63.1.0/24', '10.63.1.5'],
  ] as const) {
    const whole = script.runForId(reserveCidr(cidr), mona)
    const address = script.runForId(reserveCidr(`${ip}/32`), mona)
    script.expectRefusal('address-taken', reserveCidr(`${ip}/32`), mona)
    script.expectRefusal('address-taken', reserveCidr(`${ip.replace(/5$/, '6')}/32`), asReader)
    script.expectRefusal('reservation-not-yours', cancel(whole), asReader)
    script.run(cancel(whole, 'too large'), script.signedIn(admin, 'admin'))
    script.expectRefusal('range-taken', reserveCidr(cidr), asReader)
    const again = script.runForId(reserveCidr(cidr), mona)
    script.run(cancel(address), mona)
    script.run(cancel(again), mona)
  }
}

function conversionToRegions(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const id = script.runForId(reserveCidr('10.64.1.0/24'), mona)
  const inside = script.runForId(reserveCidr('10.64.1.7/32'), mona)
  script.expectRefusal('reservation-not-found', toRegion(id), script.signedIn(reader))
  script.expectRefusal('revision-mismatch', toRegion(id, {}, 1), mona)
  script.expectRefusal('invalid', toRegion(id, { name: '' }), mona)
  script.expectRefusal('reservation-covered', toHost(inside), mona)
  script.run(toRegion(id, { tags: ['from=reservation'] }), mona)
  script.expectRefusal('reservation-ended', toRegion(id), mona)
  script.run(toHost(inside, 'seven', { tags: ['a'], facts: { host: { notes: 'n' } } }), mona)
  const large = script.runForId(reserveCidr('10.65.0.0/16'), mona)
  script.expectRefusal('invalid', toRegion(large), mona)
  script.run(dismiss(id), mona)
  script.run(dismiss(id), mona)
  script.expectRefusal('reservation-active', dismiss(large), mona)
  script.expectRefusal('reservation-not-found', dismiss(9999), mona)
}

function conversionToHosts(script: GoldenScript, { manager }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const outsideNetworks = script.runForId(reserveCidr('10.67.0.9/32'), mona)
  script.expectRefusal('address-in-no-network', toHost(outsideNetworks), mona)
  const id = script.runForId(region('10.66.0.0/24', { name: 'six' }), mona)
  const kept = script.runForId(reserveCidr('10.66.0.9/32'), mona)
  script.run(updateRegion(id, { status: 'Reserved' }), mona)
  script.expectRefusal('region-reserved', toHost(kept), mona)
  script.run(updateRegion(id, { status: 'Active' }), mona)
  script.run(allocate(id, { count: 1 }, { hostname: 'web' }), mona)
  script.expectRefusal('hostname-taken', toHost(kept), mona)
  script.run(toHost(kept, 'Web-2'), mona)
  script.run(reserveCidr('10.66.0.10/32'), mona)
  script.expectRefusal('network-in-use', retire(id), mona)
  script.run(retire(id, true, 'gone'), mona)
}

function expiry(script: GoldenScript, { manager }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const short = script.runForId(reserveCidr('10.68.0.0/24', { ttlMs: HOUR_MS }), mona)
  script.run(reserveCidr('10.68.0.1/32'), mona)
  const around = script.runForId(network('10.68.0.0/22'))
  script.wait(HOUR_MS)
  script.run(expire(1))
  script.run(expire())
  script.expectRefusal('reservation-ended', cancel(short), mona)
  script.run(dismiss(short), mona)
  script.expectRefusal('address-taken', allocate(around, { ip: '10.68.0.1' }))
  script.run(network('10.68.0.0/24'))
}
