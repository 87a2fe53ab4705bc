// A NetBox's VRFs, prefixes, ranges and addresses. As there, nothing needs a prefix, so none is made up.
import {
  type Address,
  addressBits,
  aggregateText,
  DEFAULT_VRF_NAME,
  formatCidr,
  lastAddress,
  parseAddress,
} from '../../../ledger/index.js'
import { aggregateMarker, firstAtOrAfter, rangeMarker, storedFieldsOf } from '../../../lib/index.js'
import { rangeOf, readAddress, readMask } from '../../cells/address-cell.js'
import { cidrOf } from '../../cells/cidr-cell.js'
import { clause } from '../../clauses/clause.js'
import { prefixContaining } from '../../plan/networks/networks.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { Held } from '../../rows.js'
import type { NetboxNumbers } from './netbox-numbers.js'
import {
  commonFieldsOf,
  identityOf,
  type Lists,
  type NetboxObject,
  type Reader,
  uniqueNames,
} from './netbox-objects.js'
import { sharedHolders } from './netbox-shared.js'

export function addressSpaceReaders(
  lists: Lists,
  rows: RowEmitter,
  numbers: NetboxNumbers,
): Reader[] {
  const space = new AddressSpace(lists, rows, numbers)
  return [
    ['ipam/vrfs', (one, row) => space.vrf(row, one)],
    ['ipam/prefixes', (one, row) => space.prefix(row, one)],
    ['ipam/aggregates', (one, row) => space.prefix(row, one)],
    ['ipam/ip-ranges', (one, row) => space.range(row, one)],
    ['ipam/ip-addresses', (one, row) => space.address(row, one), space.ordered],
  ]
}

/** An aggregate with the CIDR of a prefix adds only its RIR to the fields of their network. */
function apartFromPrefix(fields: ReturnType<typeof commonFieldsOf>) {
  const isRir = (tag: string): boolean => tag.startsWith('rir=')
  const tags = fields.tags.filter(tag => !isRir(tag))
  const aggregate = aggregateText({ ...fields, description: fields.description || null, tags })
  return { description: null, tags: fields.tags.filter(isRir), customFields: {}, aggregate }
}

class AddressSpace {
  readonly #vrfNames: ReadonlyMap<string, string>
  /** These two have VRF and CIDR; the second also of aggregates. */
  readonly #prefixes: ReadonlySet<string>
  readonly #networks: ReadonlySet<string>
  readonly #lengths: readonly number[]
  readonly #addresses: ReadonlyMap<number | undefined, NetboxObject>
  readonly #held: ReadonlyMap<NetboxObject, Held>
  /** The addresses, in the order in which they are read. */
  readonly ordered: readonly NetboxObject[]
  /** The addresses of each VRF and family, ascending. */
  readonly #used = new Map<string, bigint[]>()

  constructor(
    readonly lists: Lists,
    readonly rows: RowEmitter,
    readonly numbers: NetboxNumbers,
  ) {
    const {
      'ipam/prefixes': prefixes = [],
      'ipam/aggregates': aggregates = [],
      'ipam/ip-addresses': addresses = [],
    } = lists
    const namesOf = ({ name = '', rd }: NetboxObject) => (rd ? [name, `${name} (${rd})`] : [name])
    this.#vrfNames = uniqueNames(lists['ipam/vrfs'] ?? [], namesOf, new Set([DEFAULT_VRF_NAME]))
    const keyOf = (one: NetboxObject) => `${this.#vrfOf(one)} ${cidrOf(one.prefix ?? '')}`
    this.#prefixes = new Set(prefixes.map(keyOf))
    this.#networks = new Set([...this.#prefixes, ...aggregates.map(keyOf)])
    const lengths = [...this.#networks].map(key => Number(key.split('/').at(-1)))
    this.#lengths = [...new Set(lengths)].filter(Number.isInteger).sort((a, b) => b - a)
    this.#addresses = new Map(addresses.map(one => [one.id, one]))
    this.ordered = this.#insidesFirst()
    this.#held = sharedHolders(
      this.ordered,
      one => `${this.#vrfOf(one)} ${addressIn(one.address)?.ip}`,
    )
    for (const one of lists['ipam/ip-ranges']?.length ? addresses : []) {
      const address = addressIn(one.address)
      const key = `${this.#vrfOf(one)} ${address?.family}`
      if (address && !this.#used.get(key)?.push(address.value)) this.#used.set(key, [address.value])
    }
    for (const values of this.#used.values()) values.sort((a, b) => (a < b ? -1 : 1))
  }

  vrf(row: number, vrf: NetboxObject): void {
    const name = this.#vrfOf({ vrf }) ?? ''
    const targets = (['import_targets', 'export_targets'] as const).map(field => [
      field,
      vrf[field]?.map(one => one.name).join(' '),
    ])
    const stored = { ...vrf, ...Object.fromEntries(targets) }
    const notes =
      name === (vrf.name ?? '') ? [] : [clause('row-vrf-name-taken', { name: vrf.name ?? '' })]
    this.rows.add(
      row,
      { type: 'vrf', name, isKnownByRd: true, ...commonFieldsOf(stored, storedFieldsOf.vrf) },
      notes,
    )
  }

  /** A prefix and the aggregate with its CIDR are one network here. */
  prefix(row: number, prefix: NetboxObject): void {
    const [vrf, cidr] = [this.#vrfOf(prefix), cidrOf(prefix.prefix ?? '')]
    if (cidr === null) {
      this.rows.refuse(row, 'network', prefix.prefix ?? '', clause('row-bad-network'))
      return
    }
    const isOnlyAggregate = prefix.rir && !this.#prefixes.has(`${vrf} ${cidr}`)
    const custom = { ...prefix.custom_fields, ...(isOnlyAggregate && aggregateMarker) }
    const fields = commonFieldsOf({ ...prefix, custom_fields: custom })
    const { vlan, site, scope, is_pool: isPool } = prefix
    this.rows.network(row, {
      ...(prefix.rir && !isOnlyAggregate ? apartFromPrefix(fields) : fields),
      ...{ vrf, cidr, location: (site ?? scope)?.name ?? null, vlanId: vlan?.vid ?? null },
      ...(vlan && this.numbers.referenceTo(vlan)),
      ...(isPool && { allUsable: true }),
    })
  }

  /** As on our NetBox API, it starts as a run if it is empty and well inside a prefix. */
  range(row: number, range: NetboxObject): void {
    const [from, to] = [addressIn(range.start_address), addressIn(range.end_address)]
    if (from === null || to === null) {
      this.rows.refuse(row, 'range', range.start_address ?? '', clause('row-bad-end'))
      return
    }
    const ends = rangeOf(from.ip, to.ip, null)
    if (ends.kind === 'unclear') {
      this.rows.refuse(row, 'range', `${from.ip}-${to.ip}`, ...ends.reason)
      return
    }
    const { network, ...fields } = this.#placed(range, from)
    const used = this.#used.get(`${fields.vrf} ${from.family}`) ?? []
    const next = used[firstAtOrAfter(used, from.value, value => value)] ?? to.value + 1n
    const isInner = network && network.first < from.value && to.value < lastAddress(network)
    const item = { ...fields, first: from.ip, last: to.ip }
    if (isInner && from.value < to.value && to.value < next)
      this.rows.range(row, {
        ...item,
        customFields: { ...item.customFields, ...rangeMarker },
      })
    else this.rows.add(row, { type: 'named-range', name: null, outside: true, ...item })
  }

  address(row: number, object: NetboxObject): void {
    const { dns_name: hostname = null, assigned_object: assigned, nat_inside: nat } = object
    const address = addressIn(object.address)
    if (address === null) {
      this.rows.refuse(row, 'address', object.address ?? '', clause('row-bad-address'))
      return
    }
    const device = (assigned?.device ?? assigned?.virtual_machine)?.name
    const custom = {
      ...(device && { device }),
      ...(assigned?.name && { interface: assigned.name }),
      ...object.custom_fields,
    }
    const { network: _network, ...fields } = this.#placed(
      { ...object, custom_fields: custom },
      address,
    )
    const inside = this.#insideOf(object)
    const insideIp = addressIn(inside?.address)?.ip
    this.rows.address(
      row,
      {
        ...{ ...fields, ip: address.ip, hostname, hasOwnMask: true, outside: true },
        ...this.#held.get(object),
        ...(inside && insideIp && { natInside: { vrf: this.#vrfOf(inside), ip: insideIp } }),
      },
      nat && !insideIp ? [clause('row-no-nat', { address: nat.address ?? '' })] : [],
    )
  }

  /** The addresses in an order in which the inside address of a NAT mapping exists before its outside one. */
  #insidesFirst(): NetboxObject[] {
    const ordered = new Set<NetboxObject>()
    for (const address of this.lists['ipam/ip-addresses'] ?? []) {
      const chain = new Set<NetboxObject>()
      let one: NetboxObject | undefined = address
      for (; one && !ordered.has(one) && !chain.has(one); one = this.#insideOf(one)) chain.add(one)
      for (const link of [...chain].reverse()) ordered.add(link)
    }
    return [...ordered]
  }

  #insideOf({ nat_inside: inside }: NetboxObject): NetboxObject | undefined {
    return inside?.id === undefined ? undefined : this.#addresses.get(inside.id)
  }

  #vrfOf({ vrf }: NetboxObject): string | null {
    return vrf === undefined ? null : (this.#vrfNames.get(identityOf(vrf)) ?? vrf.name ?? null)
  }

  /** The fields of an address or range, and the innermost prefix around it. A mask that is not the prefix's is kept. */
  #placed(object: NetboxObject, address: Address & { readonly prefixLength: number }) {
    const [vrf, { prefixLength }] = [this.#vrfOf(object), address]
    const around = (length: number) => prefixContaining(address, length)
    const length = this.#lengths.find(
      one =>
        one <= addressBits(address.family) &&
        this.#networks.has(`${vrf} ${formatCidr(around(one))}`),
    )
    const mask = length === prefixLength ? {} : { mask_length: prefixLength }
    const fields = commonFieldsOf({
      ...object,
      custom_fields: { ...object.custom_fields, ...mask },
    })
    return { vrf, prefixLength, ...fields, network: length === undefined ? null : around(length) }
  }
}

function addressIn(text = '') {
  const [written = '', length] = text.split('/')
  const ip = readAddress(written)
  const address = ip === null ? null : parseAddress(ip)
  if (ip === null || address === null) return null
  const prefixLength =
    length === undefined ? addressBits(address.family) : readMask(length, written)
  return prefixLength === null ? null : { ...address, ip, prefixLength }
}
