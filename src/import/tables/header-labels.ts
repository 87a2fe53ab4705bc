// Headers that say which of a host's addresses a column holds: the label of "iLO IP" and "iLO MAC" is "ilo".

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(' '))

const ipWords = setOf('ip ips ipv4 ipv6 ip4 ip6 ipaddress ipaddr ipadresse ip地址 vip')
const macWords = setOf('mac macaddress macadresse mac地址')
const fillerWords = setOf('address addresses addr adresse adressen v4 v6 length len cidr mask')
/** Words for an address that is not, or is no longer, the row's own. */
const otherHostWords = setOf(
  'gateway gw router dns nameserver ntp wins dhcp relay helper proxy switch parent peer remote hop destination mask netmask subnet network broadcast range start end first last old previous former alt alte ancienne nat version firmware',
)
/** Words for a network that is not, or is no longer, the row's own. */
const otherNetworkWords = setOf(
  'parent supernet aggregate summary peer remote source destination route routes allowed old previous former alt',
)
/** Words for a gateway or VLAN beside the network's own. */
const furtherWords = setOf('new backup secondary vpn voice native tagged outer count size')
const HEADER_CHARACTERS_MAX = 60

/** @returns '' for a plain header such as "IPv6 address"; null if the header does not mention an IP address */
export function addressLabelOf(header: string): string | null {
  return labelOf(header, ipWords)
}

export function macLabelOf(header: string): string | null {
  return labelOf(header, macWords)
}

export function isAboutOtherHost(header: string): boolean {
  return wordsOf(header).some(word => otherHostWords.has(word))
}

export function isAboutOtherNetwork(header: string): boolean {
  return wordsOf(header).some(word => otherNetworkWords.has(word))
}

function labelOf(header: string, keywords: ReadonlySet<string>): string | null {
  const words = wordsOf(header)
  if (!words.some(word => keywords.has(word))) return null
  return words.filter(word => !keywords.has(word) && !fillerWords.has(word)).join(' ')
}

/** Splits `mgmt_ip`, `PrivateIpAddress`, `IP2` and `管理IP` into lowercase words. */
function wordsOf(header: string): string[] {
  if (header.length > HEADER_CHARACTERS_MAX) return []
  // Insert spaces before and after "IP" and "MAC" in camel case, and before a number (except the 4 and 6 of IP4 and
  // IP6).
  const spaced = header
    .normalize('NFKC')
    .replace(/(?<=[a-z]|\p{Lo})(?=I[Pp]|M(?:AC|ac))|(?<=I[Pp]|MAC)(?=[A-Z][a-z])/gu, ' ')
    .toLowerCase()
    .replace(/\b(ip|mac)([1235789])/g, '$1 $2')
  return spaced.match(/[\p{L}\d]+/gu) ?? []
}

/** What an unknown header is about, if it has that word and none that makes it another one: "lan_vlan", "IPv6 GW". */
export function hintOf(header: string): 'gateway' | 'vlan' | null {
  const words = wordsOf(header)
  if (words.some(word => otherNetworkWords.has(word) || furtherWords.has(word))) return null
  if (words.includes('vlan')) return 'vlan'
  return words.includes('gateway') || words.includes('gw') ? 'gateway' : null
}
