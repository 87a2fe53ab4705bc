// Finds by simple patterns which clients are worth sending. A wrong guess only costs a needless client.
import { createHash } from 'node:crypto'
import { numberOf, option, textOf } from '../messages.js'
import {
  boundsOf,
  type Configuration,
  interfacesOf,
  isIn,
  type Site,
  type Visitor,
} from './site.js'

/** `mac` may be only its beginning. */
type Kind = Pick<Visitor, 'name' | 'options' | 'wish' | 'isWishTaken'> & { readonly mac?: string }

const ADDRESS = /\b\d+\.\d+\.\d+\.\d+\b/g
const MAC = /(?<![\w:])(?:[\da-f]{1,2}:){5}[\da-f]{1,2}(?![\w:])/gi
const RANGE = /\brange\s[^;]+|"pool"\s*:\s*"[^"]+|dhcp-range\s*=.*/g
/** A node answers one MAC only 20 times in ten seconds. */
const NETWORKS_PER_HOST_MAX = 3

const firmware = (name: string, architecture: number, vendor = 'PXEClient'): Kind => ({
  name,
  options: {
    60: `${vendor}:Arch:${String(architecture).padStart(5, '0')}:UNDI:003016`,
    93: [0, architecture],
    94: [1, 3, 16],
    97: Array.from({ length: 17 }, (_, n) => n),
  },
})
const ipxe = ({ name, options }: Kind): Kind => ({
  name: `ipxe-${name}`,
  options: { ...options, 77: 'iPXE', 175: [19, 1, 1] },
})
const [BIOS, UEFI] = [firmware('bios', 0), firmware('uefi7', 7)]
const EVERYWHERE: readonly Kind[] = [
  { name: 'stranger' },
  { name: 'laptop', options: { 12: 'laptop', 60: 'MSFT 5.0', 51: [0, 0, 14, 0] } },
  BIOS,
]
const FIRMWARES: readonly Kind[] = [
  UEFI,
  firmware('uefi9', 9),
  firmware('arm64', 11),
  firmware('uefi6', 6),
  firmware('http', 16, 'HTTPClient'),
  ipxe(BIOS),
  ipxe(UEFI),
]

const CLASS_TESTS: readonly [string, RegExp, (value: string) => Omit<Kind, 'name'>][] = [
  ['vendor', /vendor-?class|option\[60]|subclass|vendor:/, text => ({ options: { 60: text } })],
  ['user', /user-?class|option\[77]/, text => ({ options: { 77: text } })],
  ['circuit', /circuit-?id|relay4\[1]/, text => ({ options: { 82: option(1, text) } })],
  ['remote', /remote-?id|relay4\[2]/, text => ({ options: { 82: option(2, text) } })],
  ['name', /host-name.*=|option\[12]|name-match/, text => ({ options: { 12: text } })],
]

const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(match => match.slice(1).find(Boolean) ?? match[0])
const bytesOf = (text: string): number[] => text.split(':').map(pair => Number.parseInt(pair, 16))

export function visitorsOf(site: Site, configuration: Configuration): Visitor[] {
  const { text } = configuration
  const networks = networksOf(site, text)
  const mayBoot = /boot|filename|next-server|pxe|tftp|arch|\b(93|67)\b/i.test(text)
  const kinds = [...EVERYWHERE, ...(mayBoot ? FIRMWARES : []), ...classesOf(configuration)]
  const visitors = [
    ...networks.flatMap(network =>
      [...kinds, ...edgesOf(text, network)].map(kind => place(kind, network)),
    ),
    ...hostsOf(configuration).flatMap(host => visitsOfHost(site, host, networks)),
    ...(site.visitors ?? []),
  ]
  return [...new Map(visitors.map(one => [`${one.network} ${one.name}`, one])).values()]
}

function place(kind: Kind, network: string): Visitor {
  const rest = createHash('sha256').update(`${network} ${kind.name}`).digest()
  const bytes = [...bytesOf(kind.mac ?? '06'), ...rest].slice(0, 6)
  return { ...kind, network, mac: bytes.map(byte => byte.toString(16).padStart(2, '0')).join(':') }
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

/** Strangers who ask for each end of each range, and for the address beyond it. */
function edgesOf(text: string, network: string): Kind[] {
  const bounds = boundsOf(network)
  const taken = all(text.replace(RANGE, ''), ADDRESS)
  return all(text, RANGE)
    .flatMap(range => {
      const [from = 0, to = from] = all(range, ADDRESS).map(numberOf)
      const [cidr] = all(range, /\d+\.[\d.]+\/\d+/g)
      const { first, last } = cidr === undefined ? { first: from, last: to } : boundsOf(cidr)
      return [first - 1, first, last, last + 1]
    })
    .filter(address => address > bounds.first + 1 && address <= bounds.last)
    .map(textOf)
    .map(wish => ({ name: `wants-${wish}`, wish, isWishTaken: taken.includes(wish) }))
}

function classesOf({ server, text }: Configuration): Kind[] {
  const value = {
    dhcpd: /(?:[=~]|subclass\s+"[^"]+")\s*"([^"]+)"/g,
    kea: /'([^']+)'/g,
    dnsmasq: /vendor:([^,]+)|^dhcp-(?!option).*,"?([^,"*]+)/g,
  }[server]
  const kinds = text.split(/[\n;]/).flatMap(line =>
    CLASS_TESTS.filter(([, test]) => test.test(line)).flatMap(([name, , kindOf]) =>
      all(line, value)
        .filter(found => !/^(PXEClient|HTTPClient|iPXE|\d{5}$)/.test(found))
        .map(found => ({ name: `${name}=${found}`, ...kindOf(found) })),
    ),
  )
  const makers = all(text, /hardware, *1, *\d\) *= *([\da-f:]+)|[=,]([\da-f:]+):\*/gi)
  return [...kinds, ...makers.map(mac => ({ name: `${mac}:*`, mac }))]
}

/** The text of each declaration. */
function hostsOf({ server, text }: Configuration): string[] {
  if (server !== 'kea') return all(text, /\bhost\s+\S+\s*\{[^}]*|\bsubclass.*|dhcp-host\s*=.*/g)
  const hosts: string[] = []
  JSON.parse(text, (key, value) => {
    if (key === 'reservations') for (const host of value) hosts.push(JSON.stringify(host))
    return value
  })
  return hosts
}

/** A host asks at home, also as firmware, and in other networks. */
function visitsOfHost({ names = {} }: Site, host: string, networks: readonly string[]): Visitor[] {
  const addresses = all(host, /[\w.-]+/g).flatMap(word => names[word] ?? all(word, ADDRESS))
  const homes = networks.filter(network => addresses.some(address => isIn(network, address)))
  const visited = [...new Set([...homes, ...networks])].slice(0, NETWORKS_PER_HOST_MAX)
  return identitiesOf(host).flatMap(kind => {
    const options = { ...kind.options, ...BIOS.options }
    const booting = { ...kind, name: `${kind.name}+bios`, options }
    return visited.flatMap((network, position) =>
      (position === 0 ? [kind, booting] : [kind]).map(one => place(one, network)),
    )
  })
}

function identitiesOf(host: string): Kind[] {
  const macs = all(host.replace(/(subclass.*\s)0?1:/, '$1'), MAC)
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
