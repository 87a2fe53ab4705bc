// Which clients meet the tests of a dhcpd.conf: those of `if`, `match if` and `switch`, and the values of subclasses.
import {
  allOf,
  anyOf,
  type Condition,
  IPXE_FEATURE,
  KNOWN,
  not,
  type OptionTest,
  optionTest,
  patternWithin,
  readCondition,
  STATIC,
  type Trait,
  traitTest,
} from '../conditions.js'
import { hexOf, textOf } from '../option-values.js'
import { ANYTHING } from '../patterns.js'
import { bytesOf } from './dhcpd-syntax.js'

type Within = OptionTest['within']

const ETHERNET = '01'
const MAC_DIGITS = 12
const TRAITS = new Map<string, Trait>([
  ['agent.circuit-id', 'circuit_id'],
  ['agent.remote-id', 'remote_id'],
  ['dhcp-client-identifier', 'client_id'],
])
const ID_OR_HARDWARE = 'pick-first-value ( option dhcp-client-identifier , hardware )'

export class DhcpdTests {
  /** @param codeOf of an option, by its name in lower case */
  constructor(readonly codeOf: (name: string) => number | undefined) {}

  /** @param isEarly it is the test of a class, which dhcpd tries before it looks for a host */
  conditionOf(tokens: readonly string[], isEarly = false): Condition {
    return readCondition(tokens, { isLeftToRight: true, test: text => this.#test(text, isEarly) })
  }

  /** Whether the expression has one of the values. Both are tokens with a space between. */
  equals(written: string, values: readonly string[]): Condition {
    const subject = written.toLowerCase()
    const hexes = values.map(hexOfValue)
    const each = (expression: string) =>
      anyOf(hexes.map(hex => (hex === null ? 'few' : this.#equals(expression, hex))))
    if (subject !== ID_OR_HARDWARE) return each(subject)
    const hasId = traitTest('client_id', [ANYTHING])
    return anyOf([each('option dhcp-client-identifier'), allOf([not(hasId), each('hardware')])])
  }

  #test(text: string, isEarly: boolean): Condition {
    if (/^(?:known|static)$/i.test(text))
      return isEarly ? 'unknown' : /^known$/i.test(text) ? KNOWN : STATIC
    const [, present] = /^exists (\S+)$/.exec(text.toLowerCase()) ?? []
    if (present !== undefined) return this.#exists(present)
    const [, left = '', operator, right = ''] = /^(.*?) (!?=|~[=~]) (.*)$/.exec(text) ?? []
    if (operator === undefined) return 'unknown'
    if (operator === '~=') return this.#contains(left.toLowerCase(), right)
    if (operator === '~~') return 'few'
    const test = this.equals(left, [right])
    return operator === '!=' ? not(test) : test
  }

  #exists(name: string): Condition {
    if (/^[ig]pxe\./.test(name)) return IPXE_FEATURE
    const trait = TRAITS.get(name)
    if (trait !== undefined) return traitTest(trait, [ANYTHING])
    if (name.includes('.')) return name.startsWith('agent.') ? 'unknown' : 'few'
    const option = this.codeOf(name)
    return option === undefined ? 'few' : optionTest({ option })
  }

  /** Of regular expressions, only a plain text, which may be tied to the start. */
  #contains(subject: string, expression: string): Condition {
    const [, start, text] = /^"(\^?)([\w :/=-]+)(?:\.\*)?"$/.exec(expression) ?? []
    if (text === undefined) return 'few'
    return this.#has(subject, hexOf(text), start ? [0, text.length] : 'anywhere')
  }

  #equals(subject: string, hex: string): Condition {
    const [, spelled] = /^binary-to-ascii \( 16 , 8 , ":" , (.*) \)$/.exec(subject) ?? []
    if (spelled !== undefined && !spelled.startsWith('binary')) {
      // dhcpd writes bytes in lower case and without leading zeros, so nothing else is ever equal.
      const bytes = textOf(hex).split(':')
      const isSpelled = bytes.every(byte => /^[1-9a-f]?[\da-f]$/.test(byte))
      return isSpelled && this.#equals(spelled, bytes.map(byte => byte.padStart(2, '0')).join(''))
    }
    const [, inner, from, count] = /^substring \( (.*) , (\d+) , (\d+) \)$/.exec(subject) ?? []
    return this.#has(inner ?? subject, hex, inner ? [Number(from), Number(count)] : undefined)
  }

  #has(subject: string, hex: string, within: Within): Condition {
    if (Array.isArray(within) && hex.length > 2 * within[1]) return false
    if (subject === 'hardware') return hardwareTest(hex, within)
    const [, name] = /^option (\S+)$/.exec(subject) ?? []
    const [trait, pattern] = [TRAITS.get(name ?? ''), patternWithin(hex, within)]
    if (trait !== undefined) return pattern === null ? 'few' : traitTest(trait, [pattern])
    const option = name === undefined || name.includes('.') ? undefined : this.codeOf(name)
    return option === undefined ? 'few' : optionTest({ option, hex, ...(within && { within }) })
  }
}

function hexOfValue(text: string): string | null {
  const [, number, bits] = /^encode-int \( (\d+) , (8|16|32) \)$/.exec(text) ?? []
  const hex = number
    ? Number(number)
        .toString(16)
        .padStart(Number(bits) / 4, '0')
    : bytesOf(text, 'bytes')
  return typeof hex === 'string' ? hex : null
}

/** `hardware` is the type of the address, and then the MAC. */
function hardwareTest(hex: string, within: Within = [0, 7]): Condition {
  if (within === 'anywhere' || within[0] > 1) return 'few'
  const [from, count] = within
  if (from === 0 && !hex.startsWith(ETHERNET)) return false
  const digits = from === 0 ? hex.slice(ETHERNET.length) : hex
  if (digits.length !== Math.min(2 * (from + count - 1), MAC_DIGITS)) return false
  return digits === '' || traitTest('mac', [digits.length < MAC_DIGITS ? `${digits}*` : digits])
}
