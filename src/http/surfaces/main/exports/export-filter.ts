// Export filters, which work like the corresponding list filters. Entries that a filter cannot apply to are left out.

import { type Static, Type } from '@sinclair/typebox'
import type { Entry } from '../../../../export/index.js'
import {
  type CustomFields,
  isDhcpLease,
  type Network,
  parseAddress,
  type WantedLabel,
} from '../../../../ledger/index.js'
import { foldCase, searchableValues, tagValue } from '../../../../lib/index.js'
import {
  type ExportFilter,
  type FilterTerm,
  hasAllLabels,
  indexTerms,
  matchesTerms,
  type Occupant,
  occupantMatcher,
  type Reads,
  type SearchTerms,
  searchTerms,
  splitSearchWords,
  withInheritedTags,
} from '../../../../service/index.js'
import { expiryListParameters } from '../../../lists/expiry-lists.js'
import { requestedTags, tagMatcher, tagsParameter } from '../../../lists/tag-filter.js'
import { parsePeriodStartMs } from '../../../request/dates.js'
import { ownFields } from '../addresses/address-table-rows.js'
import { detailParameters, fieldConditionOf } from '../addresses/detail-filter.js'
import { presentTaken, takenStates } from '../addresses/taken-address.js'
import { networkMatcher, searchText } from '../search/search-text.js'
import { labelParameters, wantedLabelsOf } from '../sites/inherited-labels.js'

export const exportFilterParameters = {
  q: Type.Optional({
    ...searchText,
    description: 'Only entries with all these words, as in a search.',
  }),
  tags: Type.Optional(tagsParameter),
  ...labelParameters,
  inherited: Type.Optional(
    Type.Boolean({
      description: 'true: `q` also finds the tenant and site that a network inherits.',
    }),
  ),
  state: Type.Optional(
    Type.String({
      pattern: `^(${takenStates.join('|')})(,(${takenStates.join('|')}))*$`,
      description: `Only addresses in these states, comma-separated: ${takenStates.join(', ')}.`,
      examples: ['reserved'],
    }),
  ),
  ...detailParameters,
  expires_before: Type.Optional({
    ...expiryListParameters.expires_before,
    description: 'Only addresses that expire before this time.',
  }),
}

const Conditions = Type.Object(exportFilterParameters)
type Conditions = Static<typeof Conditions>

const NO_ADDRESSES = { family: 4, first: 1n, last: 0n } as const
const matchAll = () => true

/** @throws ApiError 400 */
export function exportFilter(conditions: Conditions, reads: Reads): ExportFilter {
  const { q, state, expires_before: before, owner, field } = conditions
  const hasTag = tagMatcher(conditions.tags)
  const labels = wantedLabelsOf(conditions, reads)
  const isTagged = (tags: readonly string[], networkId: number | null) =>
    hasTag(tags) && hasAllLabels({ tags, networkId }, labels, reads)
  const asSearched = (network: Network): Network =>
    conditions.inherited
      ? {
          ...network,
          tags: withInheritedTags({ tags: network.tags, networkId: network.id }, reads),
        }
      : network
  const terms = q === undefined ? null : searchTerms(q)
  const matchesNetwork = terms === null ? matchAll : networkMatcher(terms)
  const hasWords = terms === null ? matchAll : occupantMatcher(indexTerms(terms))
  const matchesEntry = terms === null ? matchAll : entryMatcher(terms)
  const addressesOnly = (state ?? before ?? owner ?? field) !== undefined
  const hasDetails = detailsMatcher(conditions, reads)
  const hasState = state === undefined ? matchAll : stateMatcher(state)
  const expiresBefore =
    before === undefined ? matchAll : expiryMatcher(parsePeriodStartMs('expires_before', before))
  const mayHaveLabel = (networkId: number, tags: readonly string[], label: WantedLabel) =>
    hasAllLabels({ tags: [], networkId }, [label], reads) ||
    tags.some(tag => label.matches(tagValue([tag], label.key)))
  return {
    terms: termsOf(conditions, labels, reads),
    mayBeIn: (networkId, tags) =>
      hasTag(tags) && labels.every(label => mayHaveLabel(networkId, tags, label)),
    hasTags: isTagged,
    network: (network, vrf) =>
      !addressesOnly &&
      isTagged(network.tags, network.id) &&
      matchesNetwork(asSearched(network), vrf),
    occupant: occupant =>
      isTagged(tagsOf(occupant), networkIdOf(occupant)) &&
      hasState(occupant) &&
      expiresBefore(occupant) &&
      hasDetails(occupant) &&
      hasWords(occupant),
    other: (entry, networkId = null) =>
      !addressesOnly &&
      isTagged(Array.isArray(entry.tags) ? entry.tags : [], networkId) &&
      matchesEntry(entry),
  }
}

/** What the search index can test of the conditions for allocations. */
function termsOf(
  conditions: Conditions,
  labels: readonly WantedLabel[],
  reads: Reads,
): FilterTerm[][] {
  const { q = '', owner } = conditions
  const groups: FilterTerm[][] = labels.map(label => [{ type: 'label', label }])
  const tags = requestedTags(conditions.tags)
  if (tags.length > 0) groups.push(tags.map(text => ({ type: 'tag', text })))
  if (owner !== undefined) groups.push([{ type: 'text', text: owner }])
  const field = fieldConditionOf(conditions, reads)
  if (field !== null) groups.push([{ type: 'field', ...field }])
  for (const text of splitSearchWords(indexTerms(searchTerms(q)).text))
    groups.push([{ type: 'word', text }])
  return groups
}

/** As in the list of addresses. @throws ApiError 400 */
function detailsMatcher(conditions: Conditions, reads: Reads): (occupant: Occupant) => boolean {
  const { owner } = conditions
  const field = fieldConditionOf(conditions, reads)
  if (owner === undefined && field === null) return matchAll
  return occupant => {
    if (occupant.kind === 'gateway') return false
    const { owner: its, custom_fields: values } = ownFields(occupant)
    if (owner !== undefined && foldCase(its ?? '') !== foldCase(owner)) return false
    if (field === null) return true
    if (!Object.hasOwn(values, field.name)) return false
    return field.value === null || foldCase(String(values[field.name])) === foldCase(field.value)
  }
}

function stateMatcher(text: string): (occupant: Occupant) => boolean {
  const states = new Set(text.split(','))
  // `presentTaken` builds the occupant's API representation, so the states are the ones that lists show.
  return occupant => states.has(presentTaken(occupant).state)
}

function expiryMatcher(beforeMs: number): (occupant: Occupant) => boolean {
  return occupant => {
    const { expiresMs } =
      occupant.kind === 'reservation'
        ? occupant.reservation
        : occupant.kind === 'allocation' && !isDhcpLease(occupant.allocation)
          ? occupant.allocation
          : { expiresMs: null }
    return expiresMs !== null && expiresMs < beforeMs
  }
}

function tagsOf(occupant: Occupant): readonly string[] {
  if (occupant.kind === 'reservation') return occupant.reservation.details?.tags ?? []
  return occupant.kind === 'allocation' ? occupant.allocation.tags : []
}

function networkIdOf(occupant: Occupant): number | null {
  if (occupant.kind === 'gateway') return occupant.network.id
  return (occupant.kind === 'reservation' ? occupant.reservation : occupant.allocation).networkId
}

function entryMatcher(terms: SearchTerms): (entry: Entry) => boolean {
  return entry => {
    // A range's own ends and its network's CIDR are no text: 10.0.0.2 is not in a range that begins at 10.0.0.20.
    const { address = '', last_address: end = '', network, custom_fields: custom, ...rest } = entry
    const [first, last] = [parseAddress(String(address)), parseAddress(String(end))]
    const values = searchableValues(custom as CustomFields | undefined)
    const isRange = first !== null && last !== null
    const item = {
      ...(isRange ? { family: first.family, first: first.value, last: last.value } : NO_ADDRESSES),
      label: isRange ? `${address}-${end}` : String(network ?? ''),
      texts: [Object.values(rest).join('\n'), ...values],
      vlanId: entry.entry === 'number' && entry.kind === 'vlan' ? Number(entry.number) : null,
    }
    return matchesTerms(item, terms)
  }
}
