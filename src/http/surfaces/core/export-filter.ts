// Export filters, which work like the corresponding list filters. Entries that a filter cannot apply to are left out.

import { type Static, Type } from '@sinclair/typebox'
import type { Entry } from '../../../export/index.js'
import type { CustomFields } from '../../../ledger/index.js'
import { foldCase, searchableValues } from '../../../lib/index.js'
import {
  type ExportFilter,
  indexTerms,
  type Occupant,
  occupantMatcher,
  type SearchTerms,
  searchTerms,
} from '../../../service/index.js'
import { expiryListParameters } from '../../lists/expiry-lists.js'
import { tagMatcher, tagsParameter } from '../../lists/tag-filter.js'
import { parsePeriodStartMs } from '../../request/dates.js'
import { networkMatcher, searchText } from './search-text.js'
import { presentTaken, takenStates } from './taken-address.js'

export const exportFilterParameters = {
  q: Type.Optional({
    ...searchText,
    description: 'Only entries with all these words, as in a search.',
  }),
  tags: Type.Optional(tagsParameter),
  state: Type.Optional(
    Type.String({
      pattern: `^(${takenStates.join('|')})(,(${takenStates.join('|')}))*$`,
      description: `Only addresses in these states, comma-separated: ${takenStates.join(', ')}.`,
      examples: ['reserved'],
    }),
  ),
  expires_before: Type.Optional({
    ...expiryListParameters.expires_before,
    description: 'Only addresses that expire before this time.',
  }),
}

const Conditions = Type.Object(exportFilterParameters)
type Conditions = Static<typeof Conditions>

const matchAll = () => true

/** @throws ApiError 400 */
export function exportFilter({ q, tags, state, expires_before: before }: Conditions): ExportFilter {
  const hasTag = tagMatcher(tags)
  const terms = q === undefined ? null : searchTerms(q)
  const matchesNetwork = terms === null ? matchAll : networkMatcher(terms)
  const hasWords = terms === null ? matchAll : occupantMatcher(indexTerms(terms))
  const matchesEntry = terms === null ? matchAll : entryMatcher(terms)
  const addressesOnly = state !== undefined || before !== undefined
  const hasState = state === undefined ? matchAll : stateMatcher(state)
  const expiresBefore =
    before === undefined ? matchAll : expiryMatcher(parsePeriodStartMs('expires_before', before))
  return {
    network: (network, vrf) =>
      !addressesOnly && hasTag(network.tags) && matchesNetwork(network, vrf),
    occupant: occupant =>
      hasTag(tagsOf(occupant)) &&
      hasState(occupant) &&
      expiresBefore(occupant) &&
      hasWords(occupant),
    other: entry =>
      !addressesOnly && hasTag(Array.isArray(entry.tags) ? entry.tags : []) && matchesEntry(entry),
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
        : occupant.kind === 'allocation'
          ? occupant.allocation
          : { expiresMs: null }
    return expiresMs !== null && expiresMs < beforeMs
  }
}

function tagsOf(occupant: Occupant): readonly string[] {
  if (occupant.kind === 'reservation') return occupant.reservation.details?.tags ?? []
  return occupant.kind === 'allocation' ? occupant.allocation.tags : []
}

function entryMatcher({ words, vlanId }: SearchTerms): (entry: Entry) => boolean {
  return entry => {
    const values = searchableValues(entry.custom_fields as CustomFields | undefined)
    const content = foldCase(
      [...Object.values({ ...entry, custom_fields: '' }), ...values].join('\n'),
    )
    const isVlan =
      entry.entry === 'number' && entry.kind === 'vlan' && Number(entry.number) === vlanId
    return (vlanId === null || isVlan) && words.every(word => content.includes(word.text))
  }
}
