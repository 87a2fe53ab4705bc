// Decides which clients are worth sending, and where. A wrong guess only costs a needless client.
import { createHash } from 'node:crypto'
import { textOf } from '../messages.js'
import { type ClientClass, classesOf } from './classes.js'
import {
  BIOS,
  both,
  canBeBoth,
  EVERYWHERE,
  FIRMWARES,
  isWholeMac,
  type Kind,
  macOf,
  membersOf,
  nearMissesOf,
} from './kinds.js'
import { ADDRESS, type Place, RANGE, spanOf, type Wire, wiresOf } from './layout.js'
import { all, boundsOf, type Configuration, isIn, type Site, type Visitor } from './site.js'

type Host = {
  readonly kinds: readonly Kind[]
  readonly addresses: readonly string[]
  /** It stands for its like on every wire. */
  readonly roams: boolean
}

const MAC = /(?<![\w:])(?:[\da-f]{1,2}:){5}[\da-f]{1,2}(?![\w:])/gi
const PLACES_PER_HOST_MAX = 3
/** Of a long list, the rest only ask once. */
const THOROUGH_HOSTS_MAX = 40
const ROAMERS_WITHOUT_ADDRESS = 2

const bytesOf = (text: string): number[] => text.split(':').map(pair => Number.parseInt(pair, 16))

export function visitorsOf(site: Site, configuration: Configuration): Visitor[] {
  return visitorsByWire(site, configuration).flat()
}

export function visitorsByWire(site: Site, configuration: Configuration): Visitor[][] {
  const { text } = configuration
  const classes = classesOf(configuration)
  const wires = wiresOf(site, configuration)
  const mayBoot = /boot|filename|next-server|pxe|tftp|arch|\b(93|67)\b/i.test(text)
  const members = membersOf(classes)
  const [stranger, ...usual] = EVERYWHERE as [Kind, ...Kind[]]
  const others = [...usual, ...(mayBoot ? FIRMWARES : []), ...nearMissesOf(classes)].filter(
    ({ name }) => !members.some(member => member.name === name),
  )
  const hosts = hostsOf(site, configuration, classes).flatMap((host, turn) =>
    visitsOfHost(host, { wires, members, turn }),
  )
  return wires.map(wire => {
    const visitors = wire.places.flatMap(at => [
      ...[stranger, ...members].flatMap(kind => tryPools(kind, wire)).map(kind => place(kind, at)),
      ...[...others, ...(at.relay ? [] : edgesOf(text, at.network))].map(kind => place(kind, at)),
      ...hosts.filter(one => one.at === at).map(({ kind }) => place(kind, at)),
    ])
    return [...new Map(visitors.map(one => [`${one.network} ${one.name}`, one])).values()]
  })
}

/** Where there are several pools, one client leaves the choice to the server, and one asks for each. */
function tryPools(kind: Kind, { pools }: Wire): Kind[] {
  if (pools.length < 2) return [kind]
  const tries = pools.map(pool => ({ ...kind, name: `${kind.name}@${textOf(pool.first)}`, pool }))
  return [{ ...kind, choice: pools }, ...tries]
}

function place(kind: Kind, at: Place): Visitor {
  const name = at.relay ? `${kind.name} via ${at.relay}` : kind.name
  const rest = createHash('sha256').update(`${at.network} ${name}`).digest()
  return { ...kind, ...at, name, mac: macOf([...bytesOf(kind.mac ?? '06'), ...rest].slice(0, 6)) }
}

/** Strangers who ask for each end of each range, and for the address beyond it. */
function edgesOf(text: string, network: string): Kind[] {
  const bounds = boundsOf(network)
  const taken = all(text.replace(RANGE, ''), ADDRESS)
  return all(text, RANGE)
    .map(spanOf)
    .flatMap(({ first, last }) => [first - 1, first, last, last + 1])
    .filter(address => address > bounds.first + 1 && address <= bounds.last)
    .map(textOf)
    .map(wish => ({ name: `wants-${wish}`, wish, isWishTaken: taken.includes(wish) }))
}

function hostsOf(
  { names = {} }: Site,
  configuration: Configuration,
  classes: readonly ClientClass[],
): Host[] {
  const declared = declarationsOf(configuration).map(host => ({
    kinds: identitiesOf(host),
    addresses: all(host, /[\w.-]+/g).flatMap(word => names[word] ?? all(word, ADDRESS)),
  }))
  const withMac = declared.filter(({ kinds }) => kinds.every(({ options }) => !options))
  const roamers = [
    withMac.find(({ addresses }) => addresses.length > 0),
    ...withMac.filter(({ addresses }) => addresses.length === 0).slice(0, ROAMERS_WITHOUT_ADDRESS),
  ]
  const listed = classes.flatMap(({ alternatives }) =>
    alternatives
      .flat()
      .filter(isWholeMac)
      .map(({ bytes }, position) => {
        const mac = macOf(bytes)
        return { kinds: [{ name: mac, mac }], addresses: [], roams: position === 0 }
      }),
  )
  return [...listed, ...declared.map(host => ({ ...host, roams: roamers.includes(host) }))]
}

function declarationsOf({ server, text }: Configuration): string[] {
  if (server !== 'kea') return all(text, /\bhost\s+\S+\s*\{[^}]*|dhcp-host\s*=.*/g)
  const hosts: string[] = []
  JSON.parse(text, (key, value) => {
    if (key === 'reservations') for (const host of value) hosts.push(JSON.stringify(host))
    return value
  })
  return hosts
}

/**
 * A host asks at home, also as firmware and as a member of a class, then from the rest of its wire, and on other
 * wires. Hosts take turns with the classes and with the wires, of which those with several pools come first.
 */
function visitsOfHost(
  { kinds, addresses, roams }: Host,
  { wires, members, turn }: { wires: readonly Wire[]; members: readonly Kind[]; turn: number },
): { kind: Kind; at: Place }[] {
  const inTurn = <T>(list: readonly T[]): T[] =>
    list.map((_, n) => list[(n + turn) % list.length] as T)
  const isHome = ({ network }: Place): boolean => addresses.some(one => isIn(network, one))
  const homeWires = wires.filter(({ places }) => places.some(isHome))
  const near = homeWires.flatMap(({ places }) => places)
  const far = [inTurn(wires.filter(({ pools }) => pools.length > 1)), inTurn(wires)]
    .flat()
    .flatMap(({ places }) => inTurn(places).slice(0, 1))
  const visited = [
    ...new Set([...near.filter(isHome), ...near.filter(at => !isHome(at)).slice(0, 1), ...far]),
  ]
  return kinds.flatMap(identity => {
    const kind = { ...identity, isHost: true }
    if (!roams && turn >= THOROUGH_HOSTS_MAX) return visited.slice(0, 1).map(at => ({ kind, at }))
    const member = inTurn(members).find(one => one.name !== BIOS.name && canBeBoth(kind, one))
    const further = [BIOS, ...(member ? [member] : [])].map(one => both(kind, one))
    const visits = visited
      .slice(0, roams ? undefined : PLACES_PER_HOST_MAX)
      .flatMap((at, position) => {
        const wire = wires.find(({ places }) => places.includes(at)) as Wire
        const plain = homeWires.includes(wire) ? [kind] : tryPools(kind, wire)
        return [...plain, ...(position === 0 ? further : [])].map(kind => ({ kind, at }))
      })
    return visits.map(({ kind, at }, n) => ({ kind: n > 0 ? withOwnId(kind, n) : kind, at }))
  })
}

/** As many real hosts send one. A node answers one MAC with one identifier only 20 times in ten seconds. */
function withOwnId(kind: Kind, number: number): Kind {
  if (!kind.mac) return kind
  const id = [0, ...Buffer.from(`${kind.mac}/${number}`)]
  return { ...kind, options: { 61: id, ...kind.options } }
}

function identitiesOf(host: string): Kind[] {
  const macs = all(host, MAC)
  const ids = all(host, /(?:client-identifier\s+|"client-id":|\bid:)["']*([^"',;*]+)/g)
  const kinds = [
    ...macs.map(mac => ({ name: mac, mac })),
    ...ids.map(id => ({
      name: `id=${id}`,
      options: { 61: id.includes(':') ? bytesOf(id) : id },
      // Type 1 is followed by the client's own MAC.
      ...(/^0?1(:\w\w?){6}$/.test(id) && { mac: id.replace(/^0?1:/, '') }),
    })),
  ]
  if (kinds.length > 0) return kinds
  return all(host, /dhcp-host=([a-z][\w-]*),/gi).map(name => ({ name, options: { 12: name } }))
}
