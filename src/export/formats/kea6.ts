// A kea-dhcp6 configuration: the IPv6 addresses whose host has a MAC, as reservations in their subnets.
import { createHash } from 'node:crypto'
import { addressesText, type Entry } from '../entry.js'
import type { Format, Writer } from '../format.js'
import { isDnsName } from '../host-names.js'
import type { Warnings } from '../warnings.js'
import { isStatic, isV6, leaseChecker } from './dhcp.js'
import { keaTrailer, unusedSubnetId } from './kea.js'

export const kea6: Format = {
  mediaType: 'application/json; charset=utf-8',
  extension: 'json',
  kinds: ['range', 'address'],
  isSingleVrf: true,
  usesHostMacs: true,
  open: ({ warnings }) => new Kea6Writer(warnings),
}

class Kea6Writer implements Writer {
  readonly head = '{"Dhcp6": {"subnet6": [\n'
  readonly #check: ReturnType<typeof leaseChecker>
  readonly #ids = new Set<number>()
  /** The CIDR of the subnet being written. */
  #subnet: string | null = null
  #repeatsAddress = false

  constructor(readonly warnings: Warnings) {
    this.#check = leaseChecker({ isName: isDnsName, hasIpv6: true }, warnings)
  }

  write(entries: readonly Entry[]): string {
    return entries.map(entry => this.#textOf(entry)).join('')
  }

  get end(): string {
    return `${this.#subnet === null ? '' : '\n  ]}\n'}]${keaTrailer(this.warnings, this.#repeatsAddress)}`
  }

  #textOf(entry: Entry): string {
    const subject = addressesText(entry)
    if (!isV6(subject) || !isStatic(entry)) return ''
    const cidr = String(entry.network)
    if (entry.outside || cidr.endsWith('/0')) {
      this.warnings.add(entry.outside ? 'no-network' : 'zero-prefix', subject)
      return ''
    }
    const { lease } = this.#check(entry)
    if (lease === undefined) return ''
    if (lease.macs.length > 1) this.#repeatsAddress = true
    const hostname = lease.hostname ?? undefined
    const reservations = lease.macs.map(
      mac => `\n    ${JSON.stringify({ 'hw-address': mac, 'ip-addresses': [lease.ip], hostname })}`,
    )
    return `${this.#subnet === cidr ? ',' : this.#openSubnet(cidr)}${reservations}`
  }

  #openSubnet(cidr: string): string {
    const closing = this.#subnet === null ? '' : '\n  ]},\n'
    this.#subnet = cidr
    // Kea ties leases to subnet ids, so an id must not depend on which other subnets are exported.
    const id = unusedSubnetId(this.#ids, createHash('sha256').update(cidr).digest().readUInt32BE())
    return `${closing}  {"id": ${id}, "subnet": "${cidr}", "reservations": [`
  }
}
