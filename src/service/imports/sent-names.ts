// Finds the hosts of a DHCP server's file that would be told another name (option 12), because the one here stays.
import { type AddressItem, type Clause, clause, type ShownRow } from '../../import/index.js'
import { type CustomFields, parseAddress } from '../../ledger/index.js'
import type { ImportState } from './import-state.js'
import { Ipv4Places } from './ipv4-places.js'
import { keepsOtherName, type ListedLoss, lossOfRow } from './row-losses.js'

type Place = Pick<ShownRow, 'row' | 'sheet'>

/** Note all planned rows first, and then the file's. */
export class SentNames {
  /** By address. */
  readonly #differences = new Map<string, Clause>()
  readonly #sendingSubnets: string[] = []
  /** `isSent` is undefined where the subnet decides. */
  readonly #hosts: { ip: string; isSent: unknown; loss: ListedLoss }[] = []

  constructor(
    private readonly state: ImportState,
    private readonly vrf: string,
  ) {}

  notePlanned({ type, value, clauses }: ShownRow): void {
    const difference = type === 'address' && clauses.find(keepsOtherName)
    if (difference) this.#differences.set(value, difference)
  }

  noteSubnet(cidr: string, fields: CustomFields): void {
    if (fields.dhcp_send_hostname === true) this.#sendingSubnets.push(cidr)
  }

  noteHost(
    { row, sheet }: Place,
    { ip, mac, hostname: name, dhcpSettings = {} }: AddressItem,
  ): void {
    if ('dhcp_option_12' in dhcpSettings || ip.includes(':')) return
    const why = name === null ? this.#nameOnlyHere(ip) : this.#differences.get(ip)
    if (why === undefined) return
    const loss = {
      ...lossOfRow({ row, sheet, type: 'address', value: ip }, [why]),
      hosts: [{ name, mac, ip }],
    }
    this.#hosts.push({ ip, isSent: dhcpSettings.dhcp_send_hostname, loss })
  }

  /** Yields so that other work can run. */
  *losses(): Generator<void, ListedLoss[]> {
    const sending = new Ipv4Places(this.#sendingSubnets)
    const losses: ListedLoss[] = []
    for (const { ip, isSent, loss } of this.#hosts) {
      if (isSent ?? sending.overlapping(`${ip}/32`).length > 0) losses.push(loss)
      yield
    }
    return losses
  }

  #nameOnlyHere(ip: string): Clause | undefined {
    const address = parseAddress(ip)
    const network = address && this.state.holdingNetwork(this.vrf, address)
    if (!address || !network) return undefined
    const [holder] = this.state.holders(network, { first: address.value, last: address.value }, 1)
    const stored = holder?.kind === 'allocation' && holder.allocation.hostname
    return stored ? clause('row-empty-in-file', { field: 'hostname', stored }) : undefined
  }
}
