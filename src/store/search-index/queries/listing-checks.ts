// Translates the filter of a listing to checks of one row.

import { type Cidr, lastAddress, parseAddress, parseCidr } from '../../../ledger/index.js'
import { anyValueKeyOf, foldCase, isFailure } from '../../../lib/index.js'
import { otherMacParts } from '../full-text.js'
import { fieldToken, listingKey, tagStart } from '../indexing/listing-row.js'
import type { IndexTerm, ListingFilter } from '../listing-queries.js'
import { macDigits } from '../occupant-words.js'
import { joinSql, type Sql, type SqlValue, sql } from './conditions.js'
import { labelCheck } from './listing-labels.js'
import { beginningSpans } from './partial-addresses.js'

/** @param deletedNetworks their occupants may still be in the table */
export function listingChecks(filter: ListingFilter, deletedNetworks: readonly number[]): Sql[] {
  const { vlanId, vrfId, within, states, owner } = filter
  const checks = [
    vrfId !== null && sql('vrf_id = ?', vrfId),
    within !== null && withinCheck(within),
    states.length > 0 &&
      listCheck('state IN', states.includes('used') ? [...states, 'lease'] : states),
    deletedNetworks.length > 0 && listCheck('network_id NOT IN', deletedNetworks),
    ...nameBounds(filter),
    owner !== null && sql('owner = ?', foldCase(owner)),
    ...termGroupsOf(filter).map(groupCheck),
    vlanId !== null && sql("instr(text, 'vlan') > 0 AND mentions_vlan(text, ?)", vlanId),
  ]
  return checks.filter(check => check !== false)
}

/** The conditions of the filter for which a full-text index may supply the rows. */
export function termGroupsOf({ text, tags, owner, field }: ListingFilter): IndexTerm[][] {
  const groups: IndexTerm[][] = []
  if (tags.length > 0) groups.push(tags.map(tag => ({ type: 'tag', text: tag })))
  if (owner !== null) groups.push([{ type: 'text', text: owner }])
  if (field !== null) groups.push([{ type: 'field', ...field }])
  for (const word of new Set(foldCase(text).split(/[\s\0]+/u)))
    if (word !== '') groups.push([{ type: 'word', text: word }])
  return groups
}

/** A row passes if it meets any of the terms. */
export function groupCheck(terms: readonly IndexTerm[]): Sql {
  return anyOf(terms.map(termCheck))
}

export function termCheck(term: IndexTerm): Sql {
  switch (term.type) {
    case 'tag': {
      const key = anyValueKeyOf(term.text)
      const starts = key === null ? [`${term.text}\n`] : [`${key}\n`, `${key}=`]
      return anyOf(starts.map(start => contains('tags', tagStart(start))))
    }
    case 'text':
    case 'address':
      return contains('text', foldCase(term.text))
    case 'hostname':
      return contains('hostname', foldCase(term.text))
    case 'mac':
      // Further MACs are lines of the text.
      return anyOf(['mac', 'text'].map(column => contains(column, foldCase(term.text))))
    case 'word':
      return wordCheck(foldCase(term.text))
    case 'field':
      return contains('fields', fieldToken(term.name, term.value))
    case 'starts-in':
    case 'overlaps': {
      const { family, first, last } = term.span
      const column = term.type === 'overlaps' ? 'last' : 'first'
      return sql(
        `${column} >= ? AND first <= ?`,
        listingKey(family, first),
        listingKey(family, last),
      )
    }
    case 'vrf':
      return sql('vrf_id = ?', term.id)
    case 'label':
      return labelCheck(term.label)
  }
}

/** The first line of `text` is the address. */
function wordCheck(word: string): Sql {
  const cidr = word.includes('/') ? parseCidr(word) : null
  if (cidr !== null && !isFailure(cidr)) {
    const overlaps = sql('last >= ? AND first <= ?', ...keysOf(cidr))
    return anyOf([overlaps, contains('text', word)])
  }
  const address = parseAddress(word)
  const begins = beginningSpans(word).map(({ family, first, last }) =>
    sql('first BETWEEN ? AND ?', listingKey(family, first), listingKey(family, last)),
  )
  if (address !== null) {
    const key = listingKey(address.family, address.value)
    // 10.0.0.5 finds 10.0.0.50, and a description that mentions it, but not 110.0.0.5.
    const isMentioned = `instr(text, ?) > 0
      AND (instr(text, ?) = 1 OR instr(substr(text, instr(text, char(10))), ?) > 0)`
    return anyOf([
      sql('? BETWEEN first AND last', key),
      sql(isMentioned, word, word, word),
      ...begins,
    ])
  }
  const digits = macDigits(word)
  if (digits === null) return anyOf([contains('text', word), ...begins])
  const isInMac = sql('instr(mac, ?) = 1 OR substr(mac, ?) = ?', digits, -digits.length, digits)
  const inText = [word, ...otherMacParts(digits)].map(part => contains('text', part))
  return anyOf([...inText, isInMac, ...begins])
}

/** The bound that the index by host name can use, if there is one. */
export function nameBounds({ hostname }: ListingFilter): Sql[] {
  return hostname ? [sql('hostname = ?', foldCase(hostname))] : []
}

/** Bounds that the index by address can use: the lower one, then the upper. */
export function startBounds(cidr: Cidr): Sql[] {
  return keysOf(cidr).map((key, index) => sql(index === 0 ? 'first >= ?' : 'first <= ?', key))
}

function withinCheck(cidr: Cidr): Sql {
  return sql('first >= ? AND last <= ?', ...keysOf(cidr))
}

function keysOf(cidr: Cidr): Uint8Array[] {
  return [cidr.first, lastAddress(cidr)].map(address => listingKey(cidr.family, address))
}

const contains = (column: string, part: string): Sql => sql(`instr(${column}, ?) > 0`, part)
const anyOf = (checks: readonly Sql[]): Sql => joinSql(checks, ' OR ', '0')
export const listCheck = (test: string, values: readonly SqlValue[]): Sql =>
  sql(`${test} (${values.map(() => '?').join(', ')})`, ...values)
