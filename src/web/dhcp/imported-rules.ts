// Before a take-over, a network's rules are custom fields: their JSON, cut into pieces.
type Values = { readonly [name: string]: unknown }
type ImportedRule = { readonly name: string; readonly ranges?: readonly string[] }

export const isRulePiece = (name: string): boolean => /^dhcp_rules(?:_[1-9]\d?)?$/.test(name)

/** Their ranges are spans, `first-last`. @returns null if there are none, or the pieces are damaged */
export function importedRules(values: Values): readonly ImportedRule[] | null {
  let json = String(values.dhcp_rules)
  for (let n = 2; `dhcp_rules_${n}` in values; n++) json += values[`dhcp_rules_${n}`]
  try {
    return (JSON.parse(json) as ImportedRule[]).map(({ name, ranges = [] }) => ({
      name,
      ranges: ranges.map(String),
    }))
  } catch {
    return null
  }
}

/** With the rules' names in place of the pieces. Damaged pieces stay, so that they can be seen and removed. */
export function withRuleNames(values: Values): Values {
  const rules = importedRules(values)
  if (rules === null) return values
  const others = Object.entries(values).filter(([name]) => !isRulePiece(name))
  return { ...Object.fromEntries(others), dhcp_rules: rules.map(({ name }) => name).join(', ') }
}
