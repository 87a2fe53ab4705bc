// The third string of a NAPTR, `!pattern!replacement!` (RFC 3402), judged as BIND does: Knot and NSD take any.

import type { Bytes } from './words.js'

const SUBSTITUTION = /^([^\d\\i])((?:\\.|(?!\1)[^\\])*)\1((?:\\.|(?!\1)[^\\])*)\1i?$/s
const CLASSES = 'alnum alpha blank cntrl digit graph lower print punct space upper xdigit'.split(
  ' ',
)
/** In brackets: `[:digit:]`, `[.a.]`, `[=a=]`, or one character. */
const MEMBER = String.raw`\[:(?:(?!:\]).)*:\]|\[\.(?:(?!\.\]).)*\.\]|\[=(?:(?!=\]).)*=\]|\[(?![:.=])|[^[\]]`
/** An opening bracket or brace that is never closed becomes a token of its own. */
const TOKEN = new RegExp(
  String.raw`\\.|\[(?:\^|(?!\^))(?:\]|(?!\]))(?:${MEMBER})*\]|\{\d+(?:,\d*)?\}|\{\d|.`,
  'gs',
)
const MEMBERS = new RegExp(String.raw`${MEMBER}|\]`, 'gs')
const COUNT_MAX = 255
/** Where a range begins that no character can end. */
const BEYOND_BYTES = 256

/** @returns what is wrong with it, or null */
export function faultOfSubstitution(substitution: Bytes): string | null {
  if (substitution === '') return null
  if (substitution.includes('\0')) return 'its pattern or replacement has a zero byte'
  const [, , pattern = '', replacement = ''] = SUBSTITUTION.exec(substitution) ?? []
  const tokens: string[] = pattern.match(TOKEN) ?? []
  const fault = faultOfOrder(tokens) ?? faultOfBrackets(tokens)
  if (fault !== null) return `its pattern ${fault}`
  const groupCount = tokens.filter(token => token === '(').length
  const escapes: string[] = replacement.match(/\\./gs) ?? []
  const unknown = escapes.find(token => token === '\\0' || groupNumberOf(token) > groupCount)
  return unknown === undefined ? null : `its replacement has ${unknown}, but no such group`
}

function groupNumberOf(token: string): number {
  return /^\\\d$/.test(token) ? Number(token[1]) : 0
}

function faultOfOrder(tokens: readonly string[]): string | null {
  let groupCount = 0
  let depth = 0
  let previous = '('
  for (const token of tokens) {
    const isAtStart = previous === '(' || previous === '|'
    const canRepeat = !isAtStart && !isRepetition(previous) && previous !== '^' && previous !== '$'
    const endsEmptyAlternative =
      token === '|' ? isAtStart : token === ')' && depth > 0 && previous === '|'
    if (token === '[' || /^\{\d$/.test(token)) return `has an unclosed ${token[0]}`
    if (isRepetition(token) && !canRepeat) return `has a ${token} with nothing to repeat`
    if (isBadCount(token)) return `has ${token}, but counts must rise, and end at ${COUNT_MAX}`
    if (endsEmptyAlternative) return 'has an empty alternative'
    if (groupNumberOf(token) > groupCount) return `has ${token}, but no such group`
    if (token === '(') groupCount += 1
    if (token === '(') depth += 1
    if (token === ')' && depth > 0) depth -= 1
    previous = token
  }
  if (depth > 0) return 'has an unclosed ('
  if (tokens.length === 0) return 'is empty'
  return previous === '|' ? 'has an empty alternative' : null
}

function isRepetition(token: string): boolean {
  return /^(?:[*+?]$|\{\d)/.test(token)
}

function isBadCount(token: string): boolean {
  const [, least = '0', most = least] = /^\{(\d+),?(\d+)?\}$/.exec(token) ?? []
  return Number(least) > Number(most) || Number(most) > COUNT_MAX
}

/** For BIND, a range begins at the last plain character, even one of earlier brackets. A `[` is not plain. */
function faultOfBrackets(tokens: readonly string[]): string | null {
  let start = 0
  for (const token of tokens.filter(one => one.startsWith('['))) {
    const members: string[] = token.replace(/^\[\^?|\]$/g, '').match(MEMBERS) ?? []
    let range: 'none' | 'open' | 'ended' = 'none'
    for (const [at, member] of members.entries()) {
      const name = member.slice(2, -2)
      const isSet = /^\[[:=]/.test(member)
      const isUnknown = member.startsWith('[:') ? !CLASSES.includes(name) : name === ''
      if (member.length > 1 && isUnknown) return `has the unknown class ${member}`
      const isDash = member === '-' && at > 0 && range !== 'open'
      const isBackwards = member.length === 1 && member !== '[' && member.charCodeAt(0) < start
      const isBad = range === 'open' ? isSet || isBackwards : isDash && range === 'ended'
      if (isBad) return `has a bad range in ${token}`
      if (isDash) range = 'open'
      else if (!isSet && member !== '[') {
        range = range === 'open' ? 'ended' : 'none'
        start = name.length > 1 ? BEYOND_BYTES : (name || member).charCodeAt(0)
      }
    }
  }
  return null
}
