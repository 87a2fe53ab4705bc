// Matches search terms against what is not in the search index: networks, ranges, and the rows of a filtered list.
import {
  type AddressRange,
  type Family,
  formatCidr,
  type Network,
  networkRange,
  type Range,
  rangeText,
} from '../../ledger/index.js'
import { foldCase, searchableValues, vlanMention } from '../../lib/index.js'
import type { SearchTerms, SearchWord } from './search-terms.js'

export type Searchable = AddressRange & {
  readonly family: Family
  /** Its CIDR, address or ends, in canonical spelling. */
  readonly label: string
  readonly texts: readonly (string | null | undefined)[]
  readonly vlanId?: number | null
}

export function searchableNetwork(network: Network, ...moreTexts: readonly string[]): Searchable {
  const { first, last } = networkRange(network)
  const { family, subnet } = network
  const texts = [...textsOfNetwork(network), ...moreTexts]
  return { first, last, family, label: formatCidr(network), texts, vlanId: subnet?.vlanId ?? null }
}

export function textsOfNetwork({ description, subnet, tags }: Network): Searchable['texts'] {
  return [description, subnet?.location, ...tags, ...searchableValues(subnet?.customFields)]
}

export function searchableRange(range: Range): Searchable {
  const { family, first, last, name, description, tags, customFields } = range
  const texts = [name, description, ...tags, ...searchableValues(customFields)]
  return { family, first, last, label: rangeText(range), texts }
}

/** An address matches what contains it. A VLAN matches what is in it, or is in none and mentions it. */
export function matchesTerms(item: Searchable, { words, vlanId }: SearchTerms): boolean {
  const content = foldCase(item.texts.join('\n'))
  if (vlanId !== null && item.vlanId !== vlanId) {
    if (typeof item.vlanId === 'number' || !vlanMention(vlanId).test(content)) return false
  }
  return words.every(word => matchesWord(item, word, content))
}

/** A word is a part of a DNS record's name or data, or its whole type. */
export function matchesRecord(
  { name, type, data }: { readonly name: string; readonly type: string; readonly data: string },
  { words, vlanId }: SearchTerms,
): boolean {
  const content = `${name}.\n${foldCase(data)}`
  if (vlanId !== null && !vlanMention(vlanId).test(content)) return false
  return words.every(word => {
    if (word.type === 'address' && (type === 'A' || type === 'AAAA'))
      return word.isComplete ? data === word.text : data.startsWith(word.text)
    return content.includes(word.text) || word.text === type.toLowerCase()
  })
}

function matchesWord(item: Searchable, word: SearchWord, content: string): boolean {
  const { family, first, last, label } = item
  switch (word.type) {
    case 'text':
      return content.includes(word.text) || label.includes(word.text) || word.begins(family, first)
    case 'mac':
      return content.includes(word.text) || content.includes(word.mac) || word.begins(family, first)
    case 'cidr':
      return content.includes(word.text) || label === word.text
    case 'address': {
      const { address, isComplete, text } = word
      if (family === address.family && first <= address.value && address.value <= last) return true
      return (
        !isComplete && (content.includes(text) || (first === last && word.begins(family, first)))
      )
    }
  }
}
