// A scope's rules as custom fields: their JSON in pieces, as a field has room for 1,000 characters. Ranges are named by
// their addresses there, since their ids mean nothing in another ledger.

import { type DhcpRule, hasShape, isFailure, ruleForm } from '../../../lib/index.js'
import type { CustomFields } from '../../declarations/image.js'
import { parseAddress } from '../../space/address/address-text.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import type { AddressRange } from '../../space/address/range.js'
import { invalid, type Refused } from '../decision.js'
import { readRuleTerms } from './dhcp-terms.js'

export const RULE_FIELD = /^dhcp_rules(?:_[1-9]\d?)?$/
const PIECE_MAX = 1000

const nameOf = (at: number): string => (at === 0 ? 'dhcp_rules' : `dhcp_rules_${at + 1}`)

export function spanText({ first, last }: AddressRange): string {
  return `${formatIpv4(Number(first))}-${formatIpv4(Number(last))}`
}

/** An import trims a field and takes a run of spaces for one, so a space is never beside a cut or another space. */
export function fieldsOfRules(rules: readonly DhcpRule<string>[]): CustomFields {
  if (rules.length === 0) return {}
  const escaped = (letter: string) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`
  const filled = rules.map(({ name, match, settings, ranges, deny }) => ({
    name,
    match,
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(ranges.length > 0 && { ranges }),
    ...(deny && { deny }),
  }))
  const json = JSON.stringify(filled).replace(/[^ -~]|(?<= ) /g, escaped)
  const pieces: string[] = []
  for (let from = 0; from < json.length;) {
    let to = Math.min(from + PIECE_MAX, json.length)
    while (to > from + 1 && (json[to - 1] === ' ' || json[to] === ' ')) to--
    pieces.push(json.slice(from, to))
    from = to
  }
  return Object.fromEntries(pieces.map((piece, at) => [nameOf(at), piece]))
}

export function rulesOfFields(
  fields: CustomFields,
): { readonly rules: readonly DhcpRule<string>[] } | Refused {
  let json = ''
  for (let at = 0; Object.hasOwn(fields, nameOf(at)); at++) json += fields[nameOf(at)]
  const hasAny = Object.keys(fields).some(name => RULE_FIELD.test(name) && fields[name] !== '')
  const parsed = hasAny ? parseJson(json) : []
  if (!hasShape(parsed, ruleForm.shape))
    return invalid(
      'custom_fields.dhcp_rules',
      json.slice(0, 40),
      'is cut short, or is no list of rules such as [{"name":"strangers","match":{"known":false},"deny":true}]; import the file again, or give the rules yourself',
    )
  return readRuleTerms(parsed as DhcpRule<string>[])
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** null unless it is `first-last`, or one address. */
export function parseSpan(text: string): AddressRange | null {
  const [first, last = first, more] = text.split('-').map(end => parseAddress(end.trim()))
  const isValid = first?.family === 4 && last?.family === 4 && more === undefined
  return isValid ? { first: first.value, last: last.value } : null
}

/**
 * Each span stands for the ranges that it overlaps. Without any, the rule's clients would get everybody's ranges. That
 * is accepted only for a single address, which the ledger may well have as a host's; the import has said so.
 */
export function rulesToTakeOver(
  fields: CustomFields,
  ranges: readonly (AddressRange & { readonly id: number })[],
): { readonly rules: readonly DhcpRule[] } | Refused {
  const read = rulesOfFields(fields)
  if (isFailure(read)) return read
  const idsIn = (text: string): number[] => {
    const span = parseSpan(text)
    return ranges.flatMap(({ id, first, last }) =>
      span !== null && first <= span.last && span.first <= last ? id : [],
    )
  }
  const isSingle = (span: AddressRange | null) => span !== null && span.first === span.last
  for (const [at, { name, ranges: spans }] of read.rules.entries()) {
    const missing = spans.find(text => !isSingle(parseSpan(text)))
    if (missing !== undefined && spans.every(text => idsIn(text).length === 0))
      return invalid(
        `rules[${at}].ranges`,
        missing,
        `is named by the imported rule ${name}, but is no range of the network; make one there, or give the rules yourself`,
      )
  }
  return { rules: read.rules.map(rule => ({ ...rule, ranges: rule.ranges.flatMap(idsIn) })) }
}
