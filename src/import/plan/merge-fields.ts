// Compares an imported row with the existing network or allocation. The merge mode decides what is written: `fill` (the
// default) sets only empty fields, `overwrite` sets all that differ, and `keep` sets none.
import type { Allocation, Command, CustomFields, Network, Range } from '../../ledger/index.js'
import { formatAddress, isShared, parseAddress } from '../../ledger/index.js'
import { FIELDS_MAX, keyOfTag, storableTags } from '../fitting.js'
import type { AddressItem, NamedRangeItem, NetworkItem } from '../rows.js'
import type { FieldChange, MergeMode } from './types.js'

export type Difference<Update> = {
  /** The fields to update; null if nothing changes. */
  readonly set: Update | null
  readonly changes: readonly FieldChange[]
  /** Differences left unchanged, e.g. `hostname is a here and b in the file`. */
  readonly kept: readonly string[]
}

type Value = string | number | true | null

export class Comparison {
  readonly set: { [name: string]: unknown } = {}
  readonly changes: FieldChange[] = []
  readonly kept: string[] = []

  constructor(readonly mergeMode: MergeMode) {}

  value(name: string, stored: Value, imported: Value): void {
    if (imported === null || stored === imported) return
    const isEmpty = stored === null || stored === ''
    if (this.#shouldWrite(isEmpty)) {
      this.set[name] = imported
      this.#recordChange(name, isEmpty ? null : stored, imported)
    } else if (isEmpty) this.kept.push(`${name} is empty here and ${oneLine(imported)} in the file`)
    else this.kept.push(`${name} is ${oneLine(stored)} here and ${oneLine(imported)} in the file`)
  }

  /** A key has only one value, so another one replaces it or is left out. */
  tags(stored: readonly string[], imported: readonly string[]): void {
    if (this.mergeMode === 'keep') return
    const [tags, added]: [string[], string[]] = [[...stored], []]
    for (const tag of imported.filter(one => !stored.includes(one))) {
      const at = stored.findIndex(one => keyOfTag(one) === keyOfTag(tag))
      const old = stored[at]
      if (old === undefined) added.push(tag)
      else if (this.#shouldWrite(false)) {
        this.set.tags = tags.fill(tag, at, at + 1)
        this.#recordChange('tags', old, tag)
      } else this.kept.push(`a tag is ${oneLine(old)} here and ${oneLine(tag)} in the file`)
    }
    if (added.length === 0) return
    this.set.tags = [...tags, ...added]
    this.#recordChange('tags', null, added.join(', '))
  }

  fields(stored: CustomFields, imported: CustomFields): void {
    const set: { [name: string]: unknown } = {}
    for (const [name, value] of Object.entries(imported)) {
      const old = Object.hasOwn(stored, name) ? stored[name] : null
      if (String(old) === String(value) || !this.#shouldWrite(old === null)) continue
      set[name] = value
      this.#recordChange(name, old === null ? null : String(old), String(value))
    }
    if (Object.keys(set).length > 0) this.set.customFields = set
  }

  end<Update>(): Difference<Update> {
    const { set, changes, kept } = this
    return { set: changes.length === 0 ? null : (set as Update), changes, kept }
  }

  #shouldWrite(isEmpty: boolean): boolean {
    return this.mergeMode === 'overwrite' || (isEmpty && this.mergeMode === 'fill')
  }

  #recordChange(field: string, from: Value, to: Value): void {
    this.changes.push({ field, from: from === null ? null : oneLine(from), to: oneLine(to) })
  }
}

export function compareNetwork(
  stored: Network,
  imported: NetworkItem,
  mergeMode: MergeMode,
  vlanPools: { readonly stored: string | null; readonly imported: string | null },
): Difference<Command<'subnet.update'>['set'] & { readonly vlanPool?: string }> {
  const comparison = new Comparison(mergeMode)
  const { subnet } = stored
  const gatewayValue = subnet?.gateway ?? null
  const gateway = gatewayValue === null ? null : formatAddress(stored.family, gatewayValue)
  comparison.value('description', stored.description, imported.description)
  comparison.value('gateway', gateway, imported.gateway)
  comparison.value('vlanId', subnet?.vlanId ?? null, imported.vlanId)
  // The VLAN comes only with its number.
  if ((comparison.set.vlanId ?? subnet?.vlanId) === imported.vlanId) {
    const storedPool = 'vlanId' in comparison.set ? null : vlanPools.stored
    comparison.value('vlanPool', storedPool, vlanPools.imported)
  }
  comparison.value('allUsable', stored.allUsable || null, imported.allUsable ?? null)
  comparison.value('location', subnet?.location ?? null, imported.location)
  comparison.tags(stored.tags, imported.tags)
  comparison.fields(subnet?.customFields ?? {}, imported.customFields)
  return comparison.end()
}

/** Two rows of one network: the later one fills what the earlier one leaves empty. */
export function joinNetworks(earlier: NetworkItem, later: NetworkItem): NetworkItem {
  const { vlan: _vlan, ...withoutVlan } = later
  return {
    ...((earlier.vlanId ?? later.vlanId) === later.vlanId ? later : withoutVlan),
    ...Object.fromEntries(Object.entries(earlier).filter(([, value]) => value !== null)),
    tags: storableTags([...earlier.tags, ...later.tags]),
    customFields: Object.fromEntries(
      Object.entries({ ...later.customFields, ...earlier.customFields }).slice(0, FIELDS_MAX),
    ),
  }
}

/** The fields in which a row says something else than the joined rows. */
export function differingFields(joined: NetworkItem, row: NetworkItem): string[] {
  const fields = ['gateway', 'vlanId', 'location', 'description'] as const
  return [
    ...fields.filter(name => row[name] !== null && row[name] !== joined[name]),
    ...row.tags.filter(tag => !joined.tags.includes(tag)).map(keyOfTag),
    ...Object.keys(row.customFields).filter(
      name => row.customFields[name] !== joined.customFields[name],
    ),
  ]
}

export function compareAddress(stored: Allocation, imported: AddressItem, mergeMode: MergeMode) {
  const comparison = new Comparison(mergeMode)
  const { details } = stored
  // Setting a name would publish it.
  comparison.value('hostname', stored.hostname, imported.unpublished ? null : imported.hostname)
  comparison.value('mac', details?.mac ?? null, imported.mac)
  comparison.value('description', stored.description, imported.description)
  comparison.value('owner', stored.owner, imported.owner)
  comparison.value('deviceType', details?.deviceType ?? null, imported.deviceType)
  comparison.value('location', details?.location ?? null, imported.location)
  comparison.value('shared', isShared(stored) || null, imported.shared ?? null)
  comparison.tags(stored.tags, imported.tags)
  comparison.fields(details?.customFields ?? {}, imported.customFields)
  return comparison.end<Partial<AddressItem>>()
}

export function compareRange(stored: Range, imported: NamedRangeItem, mergeMode: MergeMode) {
  const comparison = new Comparison(mergeMode)
  comparison.value('name', stored.name, imported.name)
  comparison.value('description', stored.description, imported.description)
  comparison.tags(stored.tags, imported.tags)
  comparison.fields(stored.customFields, imported.customFields)
  return comparison.end<Command<'range.update'>['set']>()
}

/** Parses an address that has already been validated. */
export function addressFrom(text: string) {
  const address = parseAddress(text)
  if (address === null) throw new Error(`'${text}' was expected to be an address`)
  return address
}

function oneLine(value: Value): string {
  const text = String(value ?? '').replace(/\s+/g, ' ')
  return text.length > 60 ? `${text.slice(0, 60)}…` : text
}
