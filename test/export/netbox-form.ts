// A model of the validation in NetBox 4.6's bulk import (taken from its forms and models), for the CSV files that
// the export writes for it.
import { parse } from 'csv-parse/sync'
import { type Cidr, networkRange, parseAddress, parseCidr } from '../../src/ledger/index.js'

type Row = { readonly [column: string]: string }
/**
 * What NetBox already contains when a file is imported: VRF names and, in `taken`, a key for each prefix, address and
 * range. Files are imported in the order of `netboxForms`.
 */
type NetboxContents = { readonly vrfs: Set<string>; readonly taken: Set<string> }
type Form = {
  /** Columns that the header must have. Any other column must be listed in `optional`. */
  readonly required: readonly string[]
  readonly optional: readonly string[]
  /** One item per check: the problem, or false if the check passed. */
  readonly faultsOf: (row: Row, contents: NetboxContents) => readonly (string | false)[]
}

const common = ['description', 'owner', 'comments', 'tags', 'tenant', 'vrf', 'role']
const NAME_MAX = 100
const DNS_NAME = /^(?:[\w-]+|\*)(?:\.[\w-]+)*\.?$/
const RANGE_MAX = 2n ** 32n - 1n

export const netboxForms: { readonly [format: string]: Form } = {
  'netbox-vrfs': {
    required: ['name'],
    optional: ['rd', 'enforce_unique', 'import_targets', 'export_targets', ...common],
    faultsOf({ name = '' }, { vrfs }) {
      const isNew = !vrfs.has(name)
      vrfs.add(name)
      return [name === '' && 'no name', name.length > NAME_MAX && 'long name', !isNew && 'twice']
    },
  },
  'netbox-vlan-groups': {
    required: ['name', 'slug'],
    optional: ['description', 'comments'],
    faultsOf: ({ name = '', slug = '' }, contents) => [
      (name === '' || name.length > NAME_MAX) && 'name',
      !/^[\w-]{1,100}$/.test(slug) && 'slug',
      duplicateFault(`group ${name}`, contents),
      duplicateFault(`slug ${slug}`, contents),
    ],
  },
  'netbox-vlans': {
    required: ['vid', 'name', 'status'],
    optional: ['group', 'description', 'comments'],
    faultsOf: ({ group, vid, name = '' }, contents) => [
      !contents.taken.has(`group ${group}`) && 'unknown group',
      !(Number(vid) >= 1 && Number(vid) <= 4094) && 'number',
      (name === '' || [...name].length > 64) && 'name',
      duplicateFault(`vlan ${group} ${vid}`, contents),
      duplicateFault(`vlan name ${group} ${name}`, contents),
    ],
  },
  'netbox-prefixes': {
    required: ['prefix', 'status'],
    optional: ['vlan', 'vlan_group', 'vlan_site', 'scope_type', 'is_pool', ...common],
    faultsOf: ({ prefix = '', vrf = '', status = '', vlan, vlan_group: group }, contents) => [
      !!vlan && !contents.taken.has(`vlan ${group} ${vlan}`) && 'unknown VLAN',
      !['container', 'active', 'reserved', 'deprecated'].includes(status) && 'status',
      ...addressAndMaskFaults(prefix),
      cidrOf(prefix)?.first !== addressOf(prefix)?.value && 'host bits',
      duplicateFault(`prefix ${vrf} ${prefix}`, contents),
    ],
  },
  'netbox-ip-addresses': {
    required: ['address', 'status'],
    optional: ['device', 'interface', 'dns_name', 'is_primary', ...common],
    faultsOf: ({ address = '', vrf = '', status = '', dns_name: name = '' }, contents) => [
      !['active', 'reserved', 'deprecated', 'dhcp'].includes(status) && 'status',
      ...addressAndMaskFaults(address),
      name !== '' && (!DNS_NAME.test(name) || name.length > 255) && 'DNS name',
      duplicateFault(`address ${vrf} ${addressOf(address)?.value}`, contents),
    ],
  },
  'netbox-ip-ranges': {
    required: ['start_address', 'end_address', 'status'],
    optional: ['mark_populated', 'mark_utilized', ...common],
    faultsOf({ start_address: from = '', end_address: to = '', vrf = '', status = '' }, { taken }) {
      const [first, last] = [addressOf(from), addressOf(to)]
      if (first === null || last === null) return ['no address']
      const others = [...taken].filter(key => key.startsWith(`range ${vrf} ${first.family} `))
      const overlaps = others.some(key => {
        const [begin = '', end = ''] = key.split(' ').slice(-2)
        return BigInt(begin) <= last.value && first.value <= BigInt(end)
      })
      taken.add(`range ${vrf} ${first.family} ${first.value} ${last.value}`)
      return [
        !['active', 'reserved', 'deprecated'].includes(status) && 'status',
        ...[...addressAndMaskFaults(from), ...addressAndMaskFaults(to)],
        from.split('/')[1] !== to.split('/')[1] && 'two masks',
        last.value < first.value && 'end before start',
        last.value - first.value + 1n > RANGE_MAX && 'too large',
        overlaps && 'overlaps',
      ]
    },
  },
}

/** @returns one line for each problem that would make NetBox refuse the file */
export function netboxImportErrors(
  format: string,
  text: string,
  contents: NetboxContents,
): readonly string[] {
  const { required, optional, faultsOf } = netboxForms[format] as Form
  // NetBox also skips a byte order mark.
  const options = { relax_column_count: true, bom: true }
  const [header = [], ...rows] = parse(text, options) as string[][]
  const unknown = header.filter(name => ![...required, ...optional].includes(name))
  const missing = required.filter(name => !header.includes(name))
  const faults = [...unknown, ...missing, ...header.filter((name, at) => header.indexOf(name) < at)]
  for (const [at, cells] of rows.entries()) {
    const row = Object.fromEntries(
      header.map((name, column) => [name, cells[column]?.trim() ?? '']),
    )
    const rowFaults = [
      cells.length !== header.length && 'cells',
      [...(row.description ?? '')].length > 200 && 'long description',
      row.vrf !== undefined && row.vrf !== '' && !contents.vrfs.has(row.vrf) && 'unknown VRF',
      // These columns must refer to objects that already exist in NetBox, so they have to be empty.
      ...['owner', 'tags', 'tenant', 'role'].map(name => !!row[name] && `${name} is set`),
      ...faultsOf(row, contents),
    ]
    faults.push(
      ...rowFaults.filter(Boolean).map(fault => `${format} ${at + 2}: ${fault}: ${cells}`),
    )
  }
  return faults
}

function duplicateFault(key: string, { taken }: NetboxContents): string | false {
  const isDuplicate = taken.has(key)
  taken.add(key)
  return isDuplicate && 'twice'
}

const addressOf = (text: string) => parseAddress(text.split('/')[0] ?? '')

function cidrOf(text: string): Cidr | null {
  const cidr = parseCidr(text)
  return 'reason' in cidr ? null : { ...cidr, first: networkRange(cidr).first }
}

/** NetBox requires a mask other than /0. */
function addressAndMaskFaults(text: string): readonly (string | false)[] {
  const [, mask = ''] = text.split('/')
  return [addressOf(text) === null && 'no address', !/^[1-9]\d{0,2}$/.test(mask) && 'mask']
}
