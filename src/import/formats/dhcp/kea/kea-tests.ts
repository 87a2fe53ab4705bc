// Which clients meet the test of one of Kea's client classes.
import { standardOption } from '../../../../lib/index.js'
import {
  type Condition,
  DECLARED,
  IPXE_FEATURE,
  not,
  type OptionTest,
  optionTest,
  patternWithin,
  readCondition,
  type Trait,
  traitTest,
} from '../conditions.js'
import { hexOf, textOf } from '../option-values.js'
import { ANYTHING } from '../patterns.js'
import { keaBytesOf } from './kea-options.js'

const MAC_BYTES = 6
const LITERAL = /^(?:'|0x)/i
const RELAY_OPTION = /^(?:relay4|option \[ 82 \] \.option) \[ ([12]) \] \.(hex|exists)$/

/** @param classOf gives the condition of a class before this one */
export function keaCondition(test: string, classOf: (name: string) => Condition): Condition {
  const tokens = test.match(/'[^']*'|==|[\w.-]+|\S/g) ?? []
  return readCondition(tokens, { isLeftToRight: false, test: text => testOf(text, classOf) })
}

/** Of a class that has no test. */
export function builtInClass(name: string): Condition {
  if (name.startsWith('VENDOR_CLASS_'))
    return { option: 60, hex: hexOf(name.replace('VENDOR_CLASS_', '')) }
  if (name === 'KNOWN' || name === 'UNKNOWN') return name === 'KNOWN' ? DECLARED : not(DECLARED)
  return name === 'ALL' || 'few'
}

function testOf(text: string, classOf: (name: string) => Condition): Condition {
  const [, member] = /^member \( '(.*)' \)$/.exec(text) ?? []
  if (member !== undefined) return classOf(member)
  if (text === 'known' || text === 'unknown') return classOf(text.toUpperCase())
  if (/^option \[ 175 \] \.option .*exists$/.test(text)) return IPXE_FEATURE
  const sides = text.split(' == ')
  const [left = '', right] = LITERAL.test(text) ? sides.reverse() : sides
  const bytes = LITERAL.test(right ?? '') ? keaBytesOf(String(right)) : ''
  const hex = typeof bytes === 'string' && bytes !== '' ? bytes : null
  const [, inner = left, from, count] =
    /^substring \( (.*) , (\d+) , (\d+|all) \)$/.exec(left) ?? []
  const within = from ? ([Number(from), count === 'all' ? 255 : Number(count)] as const) : undefined
  const [, relayed, part] = RELAY_OPTION.exec(inner) ?? []
  if (relayed !== undefined) {
    const trait: Trait = relayed === '1' ? 'circuit_id' : 'remote_id'
    const pattern = part === 'exists' ? ANYTHING : hex && patternWithin(hex, within)
    return pattern ? traitTest(trait, [pattern]) : hex ? 'few' : 'unknown'
  }
  if (inner.includes('pkt4.mac') && hex !== null) return macTestOf(inner, hex, within)
  const [, name = '', form] = /^option \[ (\S+) \] \.(hex|text|exists)$/.exec(inner) ?? []
  const option = /^\d+$/.test(name) ? Number(name) : standardOption('kea', name)?.code
  if (option === undefined)
    return /^(?:'|pkt\.|pkt4\.(?!mac))/.test(left) || (!right && !/^(?:option|vendor)/.test(left))
      ? 'unknown'
      : 'few'
  if (form === 'exists') return optionTest({ option })
  return hex === null ? 'unknown' : optionTest({ option, hex, ...(within && { within }) })
}

/** The MAC as bytes, or spelled out by `hexstring`. */
function macTestOf(subject: string, hex: string, within: OptionTest['within']): Condition {
  const pattern = patternWithin(hex, within)
  const [, colon] = /^hexstring \( pkt4\.mac , '(:?)' \)$/.exec(subject) ?? []
  if (pattern === null || (colon === undefined && subject !== 'pkt4.mac')) return 'few'
  const form = colon === '' ? /^[\da-f]+$/ : /^(?:[\da-f]{2}:)*[\da-f]{0,2}$/
  if (colon !== undefined && !form.test(textOf(hex))) return 'few'
  const digits = colon === undefined ? hex : textOf(hex).replaceAll(':', '')
  if (digits.length === 2 * MAC_BYTES) return traitTest('mac', [digits])
  return pattern.endsWith('*') ? traitTest('mac', [`${digits}*`]) : 'few'
}
