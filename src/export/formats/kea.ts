// A kea-dhcp4 configuration: subnets with their options, pools and reservations.
import { type CustomFields, formatAddress, scopeOfFields } from '../../ledger/index.js'
import { addressesText, type Entry } from '../entry.js'
import type { Format, Writer } from '../format.js'
import type { Warnings } from '../warnings.js'
import {
  hasDhcpTag,
  iscServer,
  isStatic,
  isV6,
  leaseChecker,
  type StaticLease,
  warnOfLeftOut,
  warnOfScope,
} from './dhcp.js'
import { keaMembers, ownSettingsOf, withholdsName } from './host-settings.js'
import { Admission, KeaClasses } from './kea-classes.js'
import { keaBoot, keaOptions, keaTimers } from './kea-settings.js'

const SUBNET_ID_MAX = 2 ** 32 - 2

export const kea: Format = {
  mediaType: 'application/json; charset=utf-8',
  extension: 'json',
  kinds: ['network', 'named-range', 'range', 'address'],
  isSingleVrf: true,
  handsOutAddresses: true,
  open: ({ warnings }) => new KeaWriter(warnings),
}

type Subnet = {
  readonly cidr: string
  readonly admission: Admission
  /** Each is a JSON object. */
  readonly pools: string[]
  hasReservations: boolean
}

class KeaWriter implements Writer {
  readonly head = '{"Dhcp4": {"subnet4": [\n'
  readonly #check: ReturnType<typeof leaseChecker>
  readonly #classes = new KeaClasses()
  readonly #ids = new Set<number>()
  /** The subnet being written. Its pools follow its reservations, as runs come between those. */
  #subnet: Subnet | null = null
  /** The last subnet that lies in no other. */
  #outermost = { cidr: '', end: 0 }
  #repeatsAddress = false

  constructor(readonly warnings: Warnings) {
    this.#check = leaseChecker(iscServer, warnings)
  }

  write(entries: readonly Entry[]): string {
    return entries.map(entry => this.#textOf(entry)).join('')
  }

  get end(): string {
    return `${this.#closeSubnet('\n')}]${this.#classes.text}${keaTrailer(this.warnings, this.#repeatsAddress)}`
  }

  #textOf(entry: Entry): string {
    const [isRange, hasScope] = [entry.entry === 'named-range', entry.dhcp_settings !== undefined]
    const isSpan = isRange || entry.entry === 'range'
    const isPool = hasScope ? isRange && entry.dhcp : isSpan && hasDhcpTag(entry)
    const isNetwork = entry.entry === 'network'
    if (!isPool && !(isNetwork ? hasScope || entry.gateway : isStatic(entry))) return ''
    const subject = isNetwork ? String(entry.network) : addressesText(entry)
    const obstacle = isPool && isSwitchedOff(entry) ? 'scope-off' : obstacleOf(entry, subject)
    if (obstacle !== null) {
      this.warnings.add(obstacle, subject)
      return ''
    }
    const { lease } = isPool ? {} : this.#check(entry)
    if (!isPool && !isNetwork && lease === undefined) return ''
    const opening = this.#subnet?.cidr === entry.network ? '' : this.#openSubnet(entry)
    const subnet = this.#subnet as Subnet
    if (isPool) this.#addPools(subnet, entry)
    if (lease === undefined) return opening
    const separator = subnet.hasReservations ? ',' : ''
    subnet.hasReservations = true
    return `${opening}${separator}${this.#reservationsOf(entry, lease)}`
  }

  /** A pool is left out if Kea could not tell the clients that may use it from the others. */
  #addPools({ admission, pools }: Subnet, entry: Entry): void {
    const test = admission.ofPool(BigInt(numberOf(entry.address)))
    if (test === false) return
    const name = this.#classes.nameOf(test)
    const guard = name === undefined ? '' : `, "client-class": "${name}"`
    for (const pool of poolsOf(entry)) pools.push(`{"pool": "${pool}"${guard}}`)
  }

  /** One for each MAC. */
  #reservationsOf(entry: Entry, lease: StaticLease): string {
    const own = ownSettingsOf(entry)
    const settings = own && keaMembers(entry, own, this.warnings)
    warnOfLeftOut(this.warnings, lease, settings?.leftOut)
    const hostname = withholdsName(own) ? undefined : (lease.hostname ?? undefined)
    if (lease.macs.length > 1) {
      this.#repeatsAddress = true
      this.warnings.add('other-macs', lease.ip)
    }
    return lease.macs
      .map(mac => ({ 'hw-address': mac, 'ip-address': lease.ip, hostname, ...settings?.carried }))
      .map(reservation => `\n    ${JSON.stringify(reservation)}`)
      .join()
  }

  #openSubnet(entry: Entry): string {
    const closing = this.#closeSubnet(',\n')
    const cidr = String(entry.network)
    const admission = new Admission((entry.dhcp_settings ?? {}) as CustomFields)
    this.#subnet = { cidr, admission, pools: [], hasReservations: false }
    const [address, length] = cidr.split('/')
    const [first, size] = [numberOf(address), 2 ** (32 - Number(length))]
    if (first < this.#outermost.end) this.warnings.add('nested', cidr, this.#outermost.cidr)
    else this.#outermost = { cidr, end: first + size }
    // Kea ties leases to subnet ids, so an id must not depend on which other subnets are exported. It is the CIDR's
    // middle address as a number. Only a /32 can have the same one as another CIDR.
    const id = unusedSubnetId(this.#ids, first + Math.floor(size / 2))
    warnOfScope(this.warnings, entry, admission.incomplete)
    const guard = { 'client-class': this.#classes.nameOf(admission.ofSubnet) }
    const members = Object.entries({ ...guard, ...settingsOf(entry, this.warnings) })
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => `"${name}": ${JSON.stringify(value)}, `)
    return `${closing}  {"id": ${id}, "subnet": "${cidr}", ${members.join('')}"reservations": [`
  }

  #closeSubnet(separator: string): string {
    if (this.#subnet === null) return ''
    const pools = this.#subnet.pools.map(pool => `\n    ${pool}`)
    return `\n  ]${pools.length === 0 ? '' : `, "pools": [${pools}\n  ]`}}${separator}`
  }
}

/** What follows the subnets. Kea allows comments, but other readers of JSON do not, so the warnings are in `user-context`. */
export function keaTrailer({ kept, total }: Warnings, repeatsAddress: boolean): string {
  const context = { warning_count: total, warnings: kept.map(({ message }) => message) }
  const rest = total === 0 ? '' : `,\n"user-context": ${JSON.stringify(context, null, 2)}`
  const repeats = repeatsAddress ? ',\n"ip-reservations-unique": false' : ''
  return `${repeats}${rest}}}\n`
}

/** The wanted id, or else the next that Kea allows. It is added to `used`. */
export function unusedSubnetId(used: Set<number>, wanted: number): number {
  let id = wanted
  while (used.has(id) || id < 1 || id > SUBNET_ID_MAX) id = (id % SUBNET_ID_MAX) + 1
  used.add(id)
  return id
}

function settingsOf({ network, gateway, dhcp_settings: fields = {} }: Entry, warnings: Warnings) {
  const scope = scopeOfFields(fields as CustomFields)
  const data = keaOptions(scope, scope.router || (gateway ? String(gateway) : null))
  return {
    'valid-lifetime': scope.leaseSeconds,
    ...keaTimers(scope),
    'match-client-id': scope.ignoreClientId ? false : undefined,
    ...keaBoot(scope.boot, String(network), warnings),
    'option-data': data.length === 0 ? undefined : data,
  }
}

/** Kea has no such switch. The subnet stays, or one around it would get its clients. */
function isSwitchedOff({ dhcp_settings: fields = {} }: Entry): boolean {
  return scopeOfFields(fields as CustomFields).enabled === false
}

/** Why Kea has no subnet for the entry; null if it has one. */
function obstacleOf({ outside, network }: Entry, subject: string) {
  if (isV6(subject)) return 'ipv4-only'
  if (outside) return 'no-network'
  return String(network).endsWith('/0') ? 'zero-prefix' : null
}

/** The entry's addresses without the gateway and the router, which it may include. */
function poolsOf(entry: Entry): readonly string[] {
  const [first, last] = [numberOf(entry.address), numberOf(entry.last_address)]
  const { router } = scopeOfFields((entry.dhcp_settings ?? {}) as CustomFields)
  const holes = [entry.gateway, router]
    .map(numberOf)
    .filter(ip => first <= ip && ip <= last)
    .sort((a, b) => a - b)
  return [first - 1, ...holes]
    .map((hole, at) => ({ from: hole + 1, to: (holes[at] ?? last + 1) - 1 }))
    .filter(({ from, to }) => from <= to)
    .map(({ from, to }) => `${formatAddress(4, BigInt(from))} - ${formatAddress(4, BigInt(to))}`)
}

function numberOf(ipv4: Entry['address']): number {
  return String(ipv4)
    .split('.')
    .reduce((value, octet) => value * 256 + Number(octet), 0)
}
