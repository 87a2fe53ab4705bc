// Compares a row with an existing object. By default only empty fields are filled, and nothing is overwritten.
import type { Allocation, Command, CustomFields, Network } from '../../ledger/index.js'
import { formatAddress, parseAddress } from '../../ledger/index.js'
import type { AddressItem, NetworkItem } from '../rows.js'
import type { FieldChange, MergeMode } from './types.js'

export type Difference<Set> = {
  /** null: nothing is to be changed. */
  readonly set: Set | null
  readonly changes: readonly FieldChange[]
  /** Differences left unchanged, e.g. `hostname is a here and b in the file`. */
  readonly kept: readonly string[]
}

type Value = string | number | null

class Comparison {
  readonly set: { [name: string]: unknown } = {}
  readonly changes: FieldChange[] = []
  readonly kept: string[] = []

  constructor(readonly mergeMode: MergeMode) {}

  value(name: string, here: Value, there: Value): void {
    if (there === null || here === there) return
    const isEmpty = here === null || here === ''
    if (this.#takes(isEmpty)) {
      this.set[name] = there
      this.#change(name, isEmpty ? null : here, there)
    } else if (isEmpty) this.kept.push(`${name} is empty here and ${oneLine(there)} in the file`)
    else this.kept.push(`${name} is ${oneLine(here)} here and ${oneLine(there)} in the file`)
  }

  tags(here: readonly string[], there: readonly string[]): void {
    const added = there.filter(tag => !here.includes(tag))
    if (added.length === 0 || this.mergeMode === 'keep') return
    this.set.tags = [...here, ...added]
    this.#change('tags', null, added.join(', '))
  }

  fields(here: CustomFields, there: CustomFields): void {
    const set: { [name: string]: unknown } = {}
    for (const [name, value] of Object.entries(there)) {
      const old = Object.hasOwn(here, name) ? here[name] : null
      if (String(old) === String(value) || !this.#takes(old === null)) continue
      set[name] = value
      this.#change(name, old === null ? null : String(old), String(value))
    }
    if (Object.keys(set).length > 0) this.set.customFields = set
  }

  end<Set>(): Difference<Set> {
    const { set, changes, kept } = this
    return { set: changes.length === 0 ? null : (set as Set), changes, kept }
  }

  #takes(isEmpty: boolean): boolean {
    return this.mergeMode === 'overwrite' || (isEmpty && this.mergeMode === 'fill')
  }

  #change(field: string, from: Value, to: Value): void {
    this.changes.push({ field, from: from === null ? null : oneLine(from), to: oneLine(to) })
  }
}

export function compareNetwork(
  here: Network,
  there: NetworkItem,
  mergeMode: MergeMode,
): Difference<Command<'subnet.update'>['set']> {
  const comparison = new Comparison(mergeMode)
  const { subnet } = here
  const value = subnet?.gateway ?? null
  const gateway = value === null ? null : formatAddress(here.family, value)
  comparison.value('description', here.description, there.description)
  comparison.value('gateway', gateway, there.gateway)
  comparison.value('vlanId', subnet?.vlanId ?? null, there.vlanId)
  comparison.value('location', subnet?.location ?? null, there.location)
  comparison.tags(here.tags, there.tags)
  comparison.fields(subnet?.customFields ?? {}, there.customFields)
  return comparison.end()
}

export function compareAddress(here: Allocation, there: AddressItem, mergeMode: MergeMode) {
  const comparison = new Comparison(mergeMode)
  const { details } = here
  comparison.value('hostname', here.hostname, there.hostname)
  comparison.value('mac', details?.mac ?? null, there.mac)
  comparison.value('description', here.description, there.description)
  comparison.value('owner', here.owner, there.owner)
  comparison.value('deviceType', details?.deviceType ?? null, there.deviceType)
  comparison.value('location', details?.location ?? null, there.location)
  comparison.tags(here.tags, there.tags)
  comparison.fields(details?.customFields ?? {}, there.customFields)
  return comparison.end<Partial<AddressItem>>()
}

export function addressFrom(text: string) {
  const address = parseAddress(text)
  if (address === null) throw new Error(`'${text}' was taken for an address`)
  return address
}

function oneLine(value: Value): string {
  const text = String(value ?? '').replace(/\s+/g, ' ')
  return text.length > 60 ? `${text.slice(0, 60)}…` : text
}
