// Which clients meet a policy of a Windows DHCP server, as Export-DhcpServer writes it.
import type { Element } from '../../xml.js'
import { allOf, anyOf, type Condition, named, not, type Trait, traitTest } from '../conditions.js'
import { bytesPatternOf, macFilterOf, type WindowsServer } from './windows-server.js'

const OPERATOR = /^(?:EQ|NE)$/i
const BYTES = new Map<string, Trait>([
  ['ClientId', 'client_id'],
  ['CircuitId', 'circuit_id'],
  ['RemoteId', 'remote_id'],
])
const NO_CRITERION =
  /^(?:Name|Description|ProcessingOrder|Enabled|Condition|DnsSuffix|DnsSettings|LeaseDuration|IPRanges|OptionValues|ScopeId)$/

/** Each criterion is an operator and then its values, one of which must fit, or none. */
export function conditionOfPolicy(policy: Element, server: WindowsServer): Condition {
  const criteria: { name: string; isEqual: boolean; values: string[] }[] = []
  for (const { name, text, children } of policy.children) {
    const [word, last] = [text.trim(), criteria.at(-1)]
    if (NO_CRITERION.test(name) || (word === '' && children.length === 0)) continue
    if (OPERATOR.test(word)) criteria.push({ name, isEqual: /^EQ/i.test(word), values: [] })
    else if (last?.name === name && word !== '') last.values.push(word)
    else return 'few'
  }
  const tests = criteria.map(({ name, isEqual, values }) => {
    const fits = values.length === 0 ? 'few' : anyOf(values.map(one => testOf(name, one, server)))
    return isEqual ? fits : not(fits)
  })
  const join = /^and$/i.test(policy.textOf('Condition')) ? allOf : anyOf
  return tests.length === 0 ? 'few' : named(policy.textOf('Name'), join(tests))
}

function testOf(name: string, value: string, server: WindowsServer): Condition {
  if (name === 'VendorClass' || name === 'UserClass') return server.classOf(name, value)
  if (name === 'MacAddress') return macFilterOf(value)
  const [trait, pattern] = [BYTES.get(name), bytesPatternOf(value)]
  return trait === undefined || pattern === null ? 'few' : traitTest(trait, [pattern])
}
