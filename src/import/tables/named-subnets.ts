// The subnets that a list of addresses names in its Subnet or Mask column. The planner makes those of the imported
// addresses. This adds the others, and the gateways and VLANs that only rows without an address in use have.
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import type { RowEmitter } from '../row-emitter.js'
import type { Item, NetworkItem, ParsedRow } from '../rows.js'
import { gatewayOf, networkOf } from './network-lines.js'
import type { TableRow } from './table-row.js'

type Facts = { gateway: string | null; vlanId: number | null }
/** `imported` is what imported rows say, or null if there is none. */
type Subnet = Pick<NetworkItem, 'vrf' | 'cidr'> &
  Facts & { readonly row: number; imported: Facts | null }

export class NamedSubnets {
  readonly #subnets = new Map<string, Subnet>()

  has(line: TableRow, cidr: string): boolean {
    return this.#subnets.has(`${line.vrf} ${cidr}`)
  }

  /** @param given what was read from the line */
  note(line: TableRow, given: readonly ParsedRow[]): void {
    const item = given.find(one => 'item' in one)?.item
    const own = item && cidrAround(item)
    const cidr = networkOf(line) ?? (item ? own : cidrByMask(line))
    if (!cidr || /\.\d+\/32$|\/(?:0|128)$/.test(cidr)) return
    const { row, vrf } = line
    const subnet = this.#subnets.get(`${vrf} ${cidr}`) ?? {
      row,
      vrf,
      cidr,
      gateway: null,
      vlanId: null,
      imported: null,
    }
    this.#subnets.set(`${vrf} ${cidr}`, subnet)
    if (own === cidr) subnet.imported ??= { gateway: null, vlanId: null }
    // The gateway and VLAN of an address in another network are about that network.
    const facts = own === cidr ? subnet.imported : item ? null : subnet
    if (facts === null) return
    facts.gateway ??= gatewayOf(line, cidr).ip
    facts.vlanId ??= line.vlan.id
  }

  finish(rows: RowEmitter): void {
    for (const { row, vrf, cidr, imported, ...facts } of this.#subnets.values()) {
      const gateway = imported?.gateway ? null : facts.gateway
      const vlanId = imported?.vlanId ? null : facts.vlanId
      if (imported === null || (gateway ?? vlanId) !== null)
        rows.network(row, { vrf, cidr, gateway, vlanId })
    }
  }
}

function cidrAround(item: Item): string | null {
  if ('cidr' in item) return item.cidr
  return 'prefixLength' in item
    ? cidrOf(`${'ip' in item ? item.ip : item.first}/${item.prefixLength}`)
    : null
}

function cidrByMask(line: TableRow): string | null {
  return cidrOf(`${readAddress(line.text('address'))}/${line.text('mask')}`)
}
