// Generators of DHCP scopes and leases. The clients are few, and share their MACs with ordinary allocations.

import {
  type Allocation,
  type Cidr,
  DEFAULT_VRF_ID,
  DHCP_VERSION,
  type DhcpScope,
  dhcpOf,
  formatAddress,
  formatCidr,
  HINT_VERSION,
  hostSettingsOf,
  isDhcpLease,
  macsOf,
  type Network,
  PROMISE_VERSION,
} from '../../../src/ledger/index.js'
import { IMPORTED_TAG, NO_BOOT } from '../../../src/lib/index.js'
import type { Reads } from '../../../src/store/index.js'
import { lease, rule, setScope } from '../dhcp-scopes.js'
import { HOUR_MS } from '../world.js'
import type { Draw, Generators } from './draw.js'
import { anyMac, hasHosts, hostFacts } from './host-generators.js'
import { hostname } from './zone-generators.js'

export const dhcpGenerators = {
  'dhcp.set': draw => {
    const fit = draw.networks().filter(one => one.family === 4 && one.vrfId === DEFAULT_VRF_ID)
    const rangesOf = (id: number) => draw.ranges().filter(({ networkId }) => networkId === id)
    const withRanges = fit.filter(({ id }) => rangesOf(id).length > 0)
    const chosen = draw.existing(withRanges.length > 0 && draw.chance(0.8) ? withRanges : fit)
    const network = draw.rarely(undefined, chosen) ?? draw.network()
    const own = rangesOf(network.id).filter(() => draw.chance(0.85))
    const rangeIds = draw.rarely(draw.ranges(), own).map(({ id }) => id)
    const settings = {
      leaseSeconds: draw.rarely(
        1,
        draw.oneOf(120, 3600, 12 * 3600, (hasHosts(draw) ? draw.oneOf(7, 365) : 7) * 86_400),
      ),
      ...draw.some({
        dnsServers: [draw.rarely('dns', hasHints(draw) ? draw.ipIn(network) : '10.1.0.2')],
        domain: 'corp.example',
        routes: [{ cidr: '10.9.0.0/16', via: draw.ipIn(network) }],
        options: [{ code: draw.rarely(51, 224), hex: '01ff' }],
        ignoreClientId: true,
      }),
      ...(hasPromises(draw.reads) && draw.some({ pingCheck: draw.chance(0.5) })),
      ...(hasSwitch(draw) && draw.chance(0.6) && { enabled: draw.chance(0.8) }),
      ...(hasSwitch(draw) &&
        draw.chance(0.3) &&
        draw.some({
          leaseSeconds: draw.rarely(366, 30) * 86_400,
          router: draw.oneOf('', 'none', draw.ipIn(network)),
          sendHostname: draw.chance(0.5),
          alwaysSend: [draw.rarely(0, 224)],
          boot: {
            ...NO_BOOT,
            ...draw.some({ bios: 'a', file: draw.oneOf('', 'b'), http: 'http://c' }),
          },
          options: [
            { code: 58, hex: draw.rarely('01', '0000003c') },
            { code: 224, hex: 'ab'.repeat(250) },
          ],
        })),
      ...(hasSwitch(draw) && draw.chance(0.3) && rulesAndWire(draw, network, rangeIds)),
    }
    return { ...setScope(network.id, rangeIds, settings), takeOver: draw.chance(0.4) }
  },
  'dhcp.off': draw => ({ networkId: draw.id(scoped(draw)), ifRevision: draw.ifRevision() }),
  'dhcp.lease': draw => {
    const network = draw.existing(served(draw)) ?? draw.network()
    const earlier = draw.chance(0.8) ? leases(draw) : draw.allocations()
    const known = draw.chance(0.5) ? draw.pick(earlier) : undefined
    const rangeIds = scoped(draw).flatMap(one => (one === network && dhcpOf(one)?.rangeIds) || [])
    const range = draw.pick(draw.ranges().filter(({ id }) => rangeIds.includes(id)))
    const inRange = range && range.first + BigInt(draw.integer(0, Number(range.last - range.first)))
    const value = known?.first ?? draw.rarely(undefined, inRange) ?? draw.valueIn(network)
    const client = (draw.chance(0.7) && Number(macOf(draw, known)?.at(-1))) || draw.integer(1, 5)
    const ip = formatAddress(known?.family ?? network.family, value)
    const asked = lease(known?.networkId ?? network.id, ip, client, hostname(draw, null))
    if (draw.chance(0.15)) return { ...asked, key: `ff0${client}` }
    const ruled =
      hasSwitch(draw) &&
      draw.chance(0.2) &&
      draw.some({ seconds: draw.rarely(0, draw.oneOf(120, 30 * 86_400)), isMoving: true })
    return { ...asked, ...(hasHints(draw) && draw.some({ isOwn: true, isPxe: true })), ...ruled }
  },
  'dhcp.end': draw => {
    const known = draw.existing(draw.rarely(draw.allocations(), leases(draw)))
    const expiresMs = draw.rarely(null, known?.expiresMs) ?? draw.nowMs
    return { id: known?.id ?? 99, expiresMs, declined: draw.chance(0.4) }
  },
  'dhcp.promise': draw => {
    const known = draw.existing(draw.rarely(draw.allocations(), statics(draw)))
    const mac = draw.rarely(null, macOf(draw, known)) ?? anyMac(draw)
    const network = known && draw.reads.plan.servingNetwork(known.networkId)
    const own = known && hostSettingsOf(known)?.leaseSeconds
    const seconds = draw.rarely(0, own ?? (network && dhcpOf(network)?.leaseSeconds) ?? 120)
    return { id: known?.id ?? 99, key: `01${mac.replaceAll(':', '')}`, mac, seconds }
  },
  'dhcp.give-up': draw => {
    const promises = draw
      .allocations()
      .filter(claim => draw.rarely(true, claim.status !== 'allocated' || !isDhcpLease(claim)))
      .flatMap(claim =>
        draw.reads.plan.promisesOf(claim, draw.nowMs).map(one => ({ id: claim.id, ...one })),
      )
    const { id = 99, mac = anyMac(draw), untilMs = draw.nowMs } = draw.existing(promises) ?? {}
    // A late copy names the end of an earlier promise.
    return { id, mac: draw.rarely(anyMac(draw), mac), untilMs: untilMs - draw.rarely(1, 0) }
  },
  'dhcp.wires': draw => {
    const network = draw.pick(served(draw)) ?? draw.network()
    const leased = draw.pick(leases(draw))
    const anyIp = () => draw.rarely('10.1.0', draw.ipIn(network))
    const addresses = draw.list(0, 2, () =>
      leased && draw.chance(0.3) ? formatAddress(leased.family, leased.first) : anyIp(),
    )
    const member = draw.pick(draw.reads.cluster()?.members ?? [])
    return {
      nodeId: draw.rarely(undefined, member?.nodeId) ?? 9,
      addresses,
      wires: addresses.slice(0, 1).map(address => `${address}/${network.prefixLength}`),
      relays: draw.list(0, 1, () => '10.1.0.0/24'),
      canProbe: draw.chance(0.5),
      allAnswer: draw.list(0, 1, () => network.id),
      ...(hasSwitch(draw) && draw.chance(0.3) && { selections: [`${anyIp()} 10.1.0.1`] }),
    }
  },
  'dhcp.resume': draw => ({ networkId: draw.chance(0.3) ? null : draw.id(scoped(draw)) }),
} satisfies Partial<Generators>

function rulesAndWire(draw: Draw, network: Cidr, rangeIds: readonly number[]): Partial<DhcpScope> {
  const rules = draw.list(0, 2, () => {
    const deny = draw.chance(0.3)
    return rule(draw.rarely('same', `r${draw.integer(1, 999)}`), {
      match: draw.some({ mac: [draw.rarely('02', '02:00:*')], not_arch: [7], known: false }),
      settings: draw.some({
        lease_time: draw.oneOf(120, 30 * 86_400),
        router: draw.ipIn(network),
        dns_servers: [draw.ipIn(network)],
        boot: { ...NO_BOOT, file: 'rule.efi' },
      }),
      ranges: deny
        ? []
        : draw.rarely(
            [99],
            rangeIds.filter(() => draw.chance(0.5)),
          ),
      deny,
    })
  })
  const sharesWireWith = draw.list(0, 2, () => draw.oneOf(formatCidr(draw.network()), draw.ip()))
  return draw.some({ rules, sharesWireWith }, 0.7)
}

export function hasPromises(reads: Pick<Reads, 'cluster'>): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= PROMISE_VERSION
}

function hasSwitch({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= 17
}

function hasHints({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= HINT_VERSION
}

export function force(draw: Draw, rate: number): { force?: true } {
  return hasPromises(draw.reads) && draw.chance(rate) ? { force: true } : {}
}

/**
 * Now and then what makes an allocation a scope or a lease as imports leave them, or a client's static address. That
 * may be in an inner network, or be held for a client.
 */
export function forDhcp(draw: Draw) {
  const hasDhcp = (draw.reads.cluster()?.commandVersion ?? 1) >= DHCP_VERSION
  const network = hasDhcp && draw.chance(0.5) ? draw.pick(answered(draw)) : undefined
  if (network === undefined) return {}
  const [networkId, tags] = [network.id, [IMPORTED_TAG]]
  const isHeld = (one: Allocation) => one.heldUntilMs !== null && one.details?.mac
  const held = draw.chance(0.4) ? draw.pick(draw.allocations().filter(isHeld)) : undefined
  const facts = {
    mac: (draw.chance(0.5) && macOf(draw, held)) || anyMac(draw),
    ...hostFacts(draw, 0.3, network),
  }
  const ip = held ? formatAddress(held.family, held.first) : draw.ipIn(network)
  const place = { networkId: held?.networkId ?? networkId, place: { ip } }
  const client = { ...place, facts, ...force(draw, held ? 0.3 : 0.03) }
  const scope = { networkId, place: { count: 3 }, facts: {}, tags, ttlMs: null }
  const lasting = { ...client, ttlMs: null }
  return draw.oneOf(client, lasting, lasting, { ...client, tags, ttlMs: 30 * HOUR_MS }, scope)
}

/** Now and then the address and MAC of a static device, for a step of an import. */
export function importedStatic(draw: Draw, rate = 0.5) {
  const network = draw.chance(rate) ? draw.pick(answered(draw)) : undefined
  if (network === undefined) return null
  return {
    vrf: 'default',
    place: { ip: draw.ipIn(network) },
    facts: { mac: anyMac(draw), ...hostFacts(draw, 0.3, network) },
  }
}

/** The live static addresses that a scope serves. */
export function statics(draw: Draw): readonly Allocation[] {
  return draw
    .liveAllocations()
    .filter(one => one.kind === 'address' && one.details?.mac && !isDhcpLease(one))
    .filter(({ networkId }) => draw.reads.plan.servingNetwork(networkId) !== null)
}

/** Any of its device's. */
export function macOf(draw: Draw, claim: Allocation | undefined): string | undefined {
  const macs = macsOf(claim ?? {})
  return macs.length > 1 ? draw.pick(macs) : macs[0]
}

/** The networks that have a scope, or lie in one that has. */
function answered(draw: Draw): readonly Network[] {
  return draw.networks().filter(({ id }) => draw.reads.plan.servingNetwork(id) !== null)
}

/** The networks that have a range to lease from. */
export function served(draw: Draw): readonly Network[] {
  return draw.networks().filter(network => dhcpOf(network)?.rangeIds.length)
}

function scoped(draw: Draw): readonly Network[] {
  return draw.networks().filter(network => dhcpOf(network) !== null)
}

/** Live and ended ones. */
function leases(draw: Draw): readonly Allocation[] {
  const all = draw.allocations().filter(isDhcpLease)
  return draw.chance(0.8) ? all.filter(({ status }) => status === 'allocated') : all
}
