// NetBox's `q` for addresses, ranges, prefixes and aggregates: a phrase, or an address, MAC or VLAN in any notation.
import type { Network } from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import {
  matchesTerms,
  onlyWord,
  type Searchable,
  type SearchTerms,
  searchableNetwork,
  searchTerms,
} from '../../../../service/index.js'
import { isWithin } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { byPredicate, type Filter } from './filters.js'

export function byQ<Item>(read: (item: Item, context: Context) => Searchable): Filter<Item> {
  return byPredicate((wanted, context) => {
    const terms = termsOf(wanted)
    return item => matchesTerms(read(item, context), terms)
  })
}

/** As in NetBox, a CIDR also finds the prefixes around it. */
export const networkQ: Filter<Network> = byPredicate(wanted => {
  const terms = termsOf(wanted)
  const word = onlyWord(terms)
  return network =>
    (word?.type === 'cidr' && isWithin(word.cidr, network)) ||
    // Tags are left out: they also store the status, role and tenant.
    matchesTerms(searchableNetwork({ ...network, tags: [] }), terms)
})

/** Several words are one phrase here. */
export function termsOf(wanted: string): SearchTerms {
  const terms = searchTerms(wanted)
  if (terms.words.length <= 1) return terms
  return {
    words: [{ type: 'text', text: foldCase(wanted.trim()), begins: () => false }],
    vlanId: null,
  }
}
