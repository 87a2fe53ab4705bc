// Finds by simple patterns a file's networks and pools, and which of them lie on one wire.
import { numberOf, textOf } from '../messages.js'
import {
  all,
  blocksOf,
  boundsOf,
  type Configuration,
  interfacesOf,
  isIn,
  type Pool,
  type Site,
} from './site.js'

/** Where a client asks. */
export type Place = { readonly network: string; readonly relay?: string }
export type Wire = { readonly places: readonly Place[]; readonly pools: readonly Pool[] }

export const ADDRESS = /\b\d+\.\d+\.\d+\.\d+\b/g
export const RANGE = /\brange\s[^;]+|"pool"\s*:\s*"[^"]+|dhcp-range\s*=.*/g

type KeaNetwork = {
  readonly subnet4?: readonly KeaNetwork[]
  readonly relay?: object
}

export function wiresOf(site: Site, configuration: Configuration): Wire[] {
  const { text } = configuration
  const networks = networksOf(site, text)
  const relayed = relayedOf(site, configuration)
  let groups = networks.map(network => [network])
  for (const addresses of neighboursOf(site, configuration, relayed)) {
    const joined = groups.filter(group =>
      group.some(network => addresses.some(address => isIn(network, address))),
    )
    groups = groups.flatMap(group =>
      group === joined[0] ? [joined.flat()] : joined.includes(group) ? [] : [group],
    )
  }
  const pools = all(text, RANGE)
    .filter(range => !/,\s*(static|proxy)\b/.test(range))
    .map(spanOf)
  return groups.map(group => ({
    places: group.flatMap(network => [
      { network },
      ...relayed.filter(one => one.network === network),
    ]),
    pools: pools.filter(({ first }) => group.some(network => isIn(network, textOf(first)))),
  }))
}

export function spanOf(range: string): Pool {
  const [cidr] = all(range, /\d+\.[\d.]+\/\d+/g)
  if (cidr !== undefined) return boundsOf(cidr)
  const [from = 0, to = from] = all(range, ADDRESS)
    .filter(address => !address.startsWith('255.'))
    .map(numberOf)
  return { first: Math.min(from, to), last: Math.max(from, to) }
}

function networksOf(site: Site, text: string): string[] {
  const own = interfacesOf(site).map(({ cidr }) => cidr)
  const masked = all(text, /\bsubnet\s+\S+\s+netmask\s+\S+|dhcp-range\s*=.*/g).flatMap(line => {
    const [first, ...others] = all(line, ADDRESS)
    if (first === undefined) return []
    const mask = others.find(address => address.startsWith('255.'))
    if (mask !== undefined) return `${first}/${Math.clz32(~numberOf(mask))}`
    return own.find(cidr => isIn(cidr, first)) ?? `${first}/24`
  })
  const cidrs = [...masked, ...all(text, /"subnet"\s*:\s*"([\d./]+)"/g)]
  return [...new Set(cidrs.map(cidr => cidr.replace(/.*\//, `${textOf(boundsOf(cidr).first)}/`)))]
}

/** The relays that the file names for a network. */
function relayedOf(site: Site, { server, text }: Configuration): Place[] {
  if (server !== 'kea')
    return all(text, /^\s*shared-network\s*=\s*(\d+\.[\d.]+\s*,.*)/gm).flatMap(line => {
      const [relay = '', address = ''] = all(line, ADDRESS)
      const network = networksOf(site, text).find(cidr => isIn(cidr, address))
      return network === undefined ? [] : [{ network, relay }]
    })
  const { subnet4 = [], 'shared-networks': shared = [] } = JSON.parse(text).Dhcp4
  const holders: KeaNetwork[] = [...subnet4, ...shared]
  return holders
    .flatMap(one => [one, ...(one.subnet4 ?? [])])
    .flatMap(({ relay, ...rest }) => {
      const [network] = networksOf(site, JSON.stringify(rest))
      const relays = all(JSON.stringify(relay ?? {}), ADDRESS).filter(one => one !== '0.0.0.0')
      return network === undefined ? [] : relays.map(relay => ({ network, relay }))
    })
}

/** Lists of addresses whose networks are on one wire. */
function neighboursOf(
  site: Site,
  { server, text }: Configuration,
  relayed: readonly Place[],
): string[][] {
  const shared: string[] =
    server === 'kea'
      ? (JSON.parse(text).Dhcp4['shared-networks'] ?? []).map((one: object) => JSON.stringify(one))
      : blocksOf(text, /\bshared-network\s[^{=]*\{/g)
  const own = interfacesOf(site)
  const addressOf = (cidr: string): string => cidr.replace(/\/.*/, '')
  return [
    ...shared.map(block => networksOf(site, block).map(addressOf)),
    ...relayed.map(({ relay = '' }) => [
      relay,
      ...relayed.filter(one => one.relay === relay).map(({ network }) => addressOf(network)),
    ]),
    ...own.map(({ device }) => own.filter(one => one.device === device).map(one => one.address)),
  ]
}
