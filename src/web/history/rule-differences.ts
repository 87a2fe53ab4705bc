// What differs between two lists of DHCP rules, in words.
import { effectLines, matchLines, type Rule, VALUES_SHOWN_MAX } from '../dhcp/rules'
import { t } from '../ui/i18n'
import type { Difference } from './entry'

type Lines = ReadonlyMap<string, readonly string[]>

/**
 * One for each rule that changed, with only the parts that did, and one for their order. `field` is the label.
 * @param difference of `dhcp_rules`: each side has the rules' JSON, with commas between them
 */
export function ruleDifferences(
  difference: Difference,
  rangeText: (id: string) => string,
): Difference[] {
  const [before, after] = [rulesIn(difference.before), rulesIn(difference.after)]
  const linesOf = (rule: Rule | undefined): Lines =>
    new Map(rule ? [...matchLines(rule), ...effectLines(rule, rangeText)] : [])
  const changed = [...new Set([...after.keys(), ...before.keys()])].map(name => {
    const [old, now] = [linesOf(before.get(name)), linesOf(after.get(name))]
    return {
      field: t('dhcpRuleNamed', { name }),
      before: onlyIn(old, now),
      after: onlyIn(now, old),
    }
  })
  const order = (rules: typeof before): string =>
    [...rules.keys()].filter(name => before.has(name) && after.has(name)).join(', ')
  const moved = { field: t('dhcpRuleOrder'), before: order(before), after: order(after) }
  return [...changed, moved].filter(one => one.before !== one.after)
}

function rulesIn(text: string): Map<string, Rule> {
  const rules: Rule[] = JSON.parse(`[${text}]`)
  return new Map(rules.map(rule => [rule.name, rule]))
}

/** Of a long list, such as of MACs, only the first entries that the other side lacks. */
function onlyIn(lines: Lines, others: Lines): string {
  const parts = [...lines].flatMap(([label, values]) => {
    const known = others.get(label)
    if (known?.join('\n') === values.join('\n')) return []
    const isLong = Math.max(values.length, known?.length ?? 0) > VALUES_SHOWN_MAX
    const own = isLong ? values.filter(value => !known?.includes(value)) : values
    if (isLong && own.length === 0) return []
    const shown = [...(own.length < values.length ? ['…'] : []), ...own.slice(0, VALUES_SHOWN_MAX)]
    const n = own.length - VALUES_SHOWN_MAX
    return `${label} ${shown.join(', ')} ${n > 0 ? t('dhcpMoreValues', { n }) : ''}`.trim()
  })
  return parts.join('; ')
}
