// A range is a named part of one network, from which single addresses are handed out on request only.

import {
  address,
  count,
  customFields,
  historyAs,
  maybe,
  notInHistory,
  oneOf,
  optional,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import { families } from '../../declarations/names.js'
import { type RecordOf, record } from '../../declarations/record.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import type { AddressRange } from '../../space/address/range.js'

/** The most ranges in one network. The hidden networks have no limit. */
export const RANGES_MAX = 256

const addressText = (value: bigint, { family }: { readonly family: Family }): string =>
  formatAddress(family, value)

/** It occupies nothing, and overlaps neither another range nor an inner network. */
export const Range = record({
  /** From the allocations' sequence, so that a run keeps its id when it is opened. */
  id: count,
  networkId: count,
  vrfId: count,
  family: notInHistory(oneOf(families)),
  first: historyAs('first', address, addressText),
  last: historyAs('last', address, addressText),
  name: maybe(text),
  description: maybe(text),
  tags: texts,
  customFields,
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** As in `AllocationDetails`. */
  keptMask: optional(count),
})
export type Range = RecordOf<typeof Range>

/** As in `10.0.0.20-10.0.0.49`. */
export function rangeText(range: AddressRange & { readonly family: Family }): string {
  return `${addressText(range.first, range)}-${addressText(range.last, range)}`
}
