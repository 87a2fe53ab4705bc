// Generators of DHCP scopes and leases. The clients are few, and share their MACs with ordinary allocations.
import {
  type Allocation,
  DEFAULT_VRF_ID,
  DHCP_VERSION,
  dhcpOf,
  formatAddress,
  IMPORTED_TAG,
  isDhcpLease,
  type Network,
} from '../../../src/ledger/index.js'
import { lease, setScope } from '../dhcp-scopes.js'
import { HOUR_MS } from '../world.js'
import type { Draw, Generators } from './draw.js'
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
      leaseSeconds: draw.rarely(1, draw.oneOf(120, 3600, 12 * 3600, 7 * 86_400)),
      ...draw.some({
        dnsServers: [draw.rarely('dns', '10.1.0.2')],
        domain: 'corp.example',
        routes: [{ cidr: '10.9.0.0/16', via: draw.ipIn(network) }],
        options: [{ code: draw.rarely(51, 224), hex: '01ff' }],
        ignoreClientId: true,
      }),
    }
    return { ...setScope(network.id, rangeIds, settings), takeOver: draw.chance(0.4) }
  },
  'dhcp.off': draw => ({ networkId: draw.id(scoped(draw)), ifRevision: draw.ifRevision() }),
  'dhcp.lease': draw => {
    const network = draw.existing(served(draw)) ?? draw.network()
    const known = draw.chance(0.5) ? draw.pick(leases(draw)) : undefined
    const rangeIds = scoped(draw).flatMap(one => (one === network && dhcpOf(one)?.rangeIds) || [])
    const range = draw.pick(draw.ranges().filter(({ id }) => rangeIds.includes(id)))
    const inRange = range && range.first + BigInt(draw.integer(0, Number(range.last - range.first)))
    const value = known?.first ?? draw.rarely(undefined, inRange) ?? draw.valueIn(network)
    const client = (draw.chance(0.7) && Number(known?.details?.mac?.at(-1))) || draw.integer(1, 5)
    const ip = formatAddress(known?.family ?? network.family, value)
    const asked = lease(known?.networkId ?? network.id, ip, client, hostname(draw, null))
    return draw.chance(0.15) ? { ...asked, key: `ff0${client}` } : asked
  },
  'dhcp.end': draw => {
    const known = draw.existing(draw.rarely(draw.allocations(), leases(draw)))
    const expiresMs = draw.rarely(null, known?.expiresMs) ?? draw.nowMs
    return { id: known?.id ?? 99, expiresMs, declined: draw.chance(0.4) }
  },
  'dhcp.promise': draw => {
    const known = draw.existing(draw.allocations().filter(({ details }) => details?.mac))
    const mac = known?.details?.mac ?? '02:00:00:00:00:01'
    const key = `01${mac.replaceAll(':', '')}`
    return { id: known?.id ?? 99, key, mac, seconds: draw.rarely(0, draw.oneOf(120, 86_400)) }
  },
  'dhcp.give-up': draw => {
    const promises = draw
      .allocations()
      .flatMap(claim =>
        draw.reads.plan
          .promisesOf(claim, draw.nowMs)
          .map(promise => ({ id: claim.id, ...promise })),
      )
    return draw.pick(promises) ?? { id: 99, mac: '02:00:00:00:00:01', untilMs: draw.nowMs }
  },
  'dhcp.wires': draw => {
    const addresses = draw.chance(0.3)
      ? []
      : [draw.ipIn(draw.existing(served(draw)) ?? draw.network())]
    const wires = addresses.map(address => `${address}/24`)
    return {
      nodeId: draw.integer(1, 4),
      addresses,
      wires,
      relays: [],
      canProbe: draw.chance(0.5),
      allAnswer: [],
    }
  },
  'dhcp.resume': draw => ({ networkId: draw.chance(0.3) ? null : draw.id(scoped(draw)) }),
} satisfies Partial<Generators>

/** Now and then what makes an allocation a scope or a lease as imports leave them, or a client's static address. */
export function forDhcp(draw: Draw) {
  const hasDhcp = (draw.reads.cluster()?.commandVersion ?? 1) >= DHCP_VERSION
  const network = hasDhcp && draw.chance(0.3) ? draw.pick(scoped(draw)) : undefined
  if (network === undefined) return {}
  const [networkId, tags] = [network.id, [IMPORTED_TAG]]
  const facts = { mac: `02:00:00:00:00:0${draw.integer(1, 5)}` }
  const client = { networkId, place: { ip: draw.ipIn(network) }, facts }
  const scope = { networkId, place: { count: 3 }, facts: {}, tags, ttlMs: null }
  return draw.oneOf(client, { ...client, tags, ttlMs: 30 * HOUR_MS }, scope)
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
