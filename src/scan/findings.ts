// Joins answered pings and rows of tables into sightings, less what one device says in the name of many.
import { type Cidr, formatAddress, parseAddress, parseMac } from '../ledger/index.js'
import { contains } from './targets.js'

export type Sighting = {
  readonly ip: string
  readonly mac_address: string | null
  readonly source: 'ping' | 'neighbor' | 'snmp'
}
/** As a table has it, unchecked. A row that is not fresh only lends its MAC to an answered ping. */
export type TableRow = {
  readonly ip: string
  readonly mac: string
  readonly isFresh: boolean
  /** It was stale, and the table's owner is finding out whether it is still there. */
  readonly isProbed?: boolean
}
type Row = TableRow & { readonly source: 'neighbor' | 'snmp' }

const ADDRESSES_PER_MAC_MAX = 64
const BLOCK_SIZE = 256n
const BLOCK_HOSTS = 254
const NO_MAC = '00:00:00:00:00:00'

export class Findings {
  /** The addresses that answered, by the first address of their /24. */
  readonly #blocks = new Map<bigint, Set<bigint>>()
  readonly #rows = new Map<string, Row>()

  constructor(
    readonly targets: readonly Cidr[],
    readonly warn: (text: string) => void,
  ) {}

  addAnswer(address: bigint): void {
    const first = address - (address % BLOCK_SIZE)
    this.#blocks.set(first, (this.#blocks.get(first) ?? new Set<bigint>()).add(address))
  }

  /** Keeps the rows within the targets. For one address, the first fresh row wins. */
  addRows(rows: readonly TableRow[], source: Row['source']): void {
    for (const row of rows) {
      const [address, mac] = [parseAddress(row.ip), parseMac(row.mac)]
      if (address === null || mac === null || mac === NO_MAC) continue
      if (!this.targets.some(target => contains(target, address.family, address.value))) continue
      const ip = formatAddress(address.family, address.value)
      if (!this.#rows.get(ip)?.isFresh) this.#rows.set(ip, { ...row, ip, mac, source })
    }
  }

  /** Whether an IPv4 address that answered no ping may yet turn fresh in a table. */
  get awaitsProbes(): boolean {
    return [...this.#rows.values()].some(({ ip, isProbed }) => {
      const address = isProbed ? parseAddress(ip) : null
      if (address?.family !== 4) return false
      return !this.#blocks.get(address.value - (address.value % BLOCK_SIZE))?.has(address.value)
    })
  }

  /** Takes out the answers of each /24 that lies wholly in the span. No table may still have rows for it. */
  takeBlocks(from: bigint, before: bigint): Sighting[] {
    return [...this.#blocks.keys()]
      .filter(first => first >= from && first + BLOCK_SIZE <= before)
      .flatMap(first => this.#takeBlock(first))
  }

  /** Takes out all that is left. */
  takeRest(): Sighting[] {
    this.#dropProxies()
    const answered = [...this.#blocks.keys()].flatMap(first => this.#takeBlock(first))
    const quiet = [...this.#rows.values()].filter(row => row.isFresh)
    return [...answered, ...quiet.map(({ ip, mac, source }) => ({ ip, mac_address: mac, source }))]
  }

  #takeBlock(first: bigint): Sighting[] {
    const addresses = [...(this.#blocks.get(first) ?? [])].sort((a, b) => Number(a - b))
    this.#blocks.delete(first)
    const sightings = addresses.map((address): Sighting => {
      const ip = formatAddress(4, address)
      const mac = this.#rows.get(ip)?.mac ?? null
      this.#rows.delete(ip)
      return { ip, mac_address: mac, source: 'ping' }
    })
    const hosts = addresses.filter(one => one > first && one < first + BLOCK_SIZE - 1n)
    // A few MACs, such as this machine's own, do not clear the others.
    const withMac = sightings.filter(one => one.mac_address !== null)
    if (hosts.length < BLOCK_HOSTS || withMac.length > BLOCK_HOSTS / 2) return sightings
    this.warn(
      `every address of ${formatAddress(4, first)}/24 answers, probably through a firewall: those without a MAC are left out`,
    )
    return withMac
  }

  #dropProxies(): void {
    const counts = new Map<string, number>()
    for (const { mac } of this.#rows.values()) counts.set(mac, (counts.get(mac) ?? 0) + 1)
    const proxies = new Map([...counts].filter(([, count]) => count > ADDRESSES_PER_MAC_MAX))
    for (const [mac, count] of proxies)
      this.warn(`${mac} is on ${count} addresses, probably by proxy ARP: it is left out`)
    for (const { ip, mac } of this.#rows.values()) if (proxies.has(mac)) this.#rows.delete(ip)
  }
}
