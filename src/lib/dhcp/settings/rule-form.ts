// The rules of a DHCP scope. They have one form in the log, the stored scope, history, exports and the API.
import { because } from '../../reasons/reason.js'
import type { Form } from './forms.js'
import { checkedHost, type HostSettings, hostFrom, hostSettings } from './host-settings.js'
import { checkedMatch, matchShape, type RuleMatch } from './rule-match.js'
import type { SettingChecks, SettingShape } from './setting.js'

export const RULES_MAX = 32
/** Of all rules as JSON. Each change of the network writes them to history, and an import keeps them in custom fields. */
export const RULES_CHARACTERS_MAX = 20_000
const NAME = /^(?! )[^\p{C}\p{Zl}\p{Zp},]{1,64}(?<! )$/u

/** Those of a static address, by their names in the API. */
export type RuleSettings = { readonly [name: string]: unknown }

/** `Range` is an id, or `first-last` in exports and imports. */
export type DhcpRule<Range = number> = {
  readonly name: string
  readonly match: RuleMatch
  readonly settings: RuleSettings
  readonly ranges: readonly Range[]
  readonly deny: boolean
}

export function ruleSettingsOf(host: HostSettings): RuleSettings {
  return Object.fromEntries(
    hostSettings.flatMap(({ key, name }) => (host[key] === undefined ? [] : [[name, host[key]]])),
  )
}

export function settingsOfRule({ settings = {} }: Partial<DhcpRule<unknown>>): HostSettings {
  return hostFrom(({ name }) => settings[name])
}

/** An empty domain means that none is sent. */
const settingsShape: SettingShape = {
  parts: Object.fromEntries(
    hostSettings.map(({ key, name, shape }) => {
      const plain = typeof shape === 'object' && 'maybe' in shape ? shape.maybe : shape
      return [name, { optional: key === 'domain' ? 'text' : plain }]
    }),
  ),
}

export const rules: Form<readonly DhcpRule[]> = {
  shape: {
    list: {
      parts: {
        name: 'text',
        match: {
          optional: matchShape,
          example: { mac: ['52:54:00:*'] },
          isFilled: true,
          description: 'All of it must hold; {} matches everybody.',
        },
        settings: {
          optional: settingsShape,
          example: { lease_time: 7200 },
          isFilled: true,
          description: 'As those of a static address.',
        },
        ranges: {
          optional: { list: 'range' },
          example: ['range-7'],
          isFilled: true,
          description:
            "Of the scope's. Its clients get only these, in this order, and other clients do not.",
        },
        deny: {
          optional: 'flag',
          isFilled: true,
          description: 'This scope does not answer its clients.',
        },
      },
    },
  },
  initial: [],
  check: checkedRules,
  history: {
    write: all => all.map(rule => JSON.stringify(rule)),
    read: (shown: string[]) => shown.map(text => JSON.parse(text)),
  },
  // Their ranges need the ledger: see rule-fields.ts there.
  fields: null,
  flags: [],
}

/** A rule may lack all but its name. */
export function checkedRules<Range>(
  all: readonly DhcpRule<Range>[],
  field: string,
  checks: SettingChecks,
): DhcpRule<Range>[] {
  if (all.length > RULES_MAX)
    checks.refuse(field, all.length, because('count-max', { max: RULES_MAX }))
  const checked = all.slice(0, RULES_MAX).map((rule, at) => {
    const { name, match = {}, ranges = [], deny = false } = rule
    const path = `${field}[${at}]`
    if (!NAME.test(name))
      checks.refuse(`${path}.name`, name, 'must be 1 to 64 characters and no comma, such as phones')
    if (all.findIndex(other => other.name === name) < at)
      checks.refuse(`${path}.name`, name, `is another rule's; choose one such as ${name}-2`)
    if (deny && ranges.length > 0)
      checks.refuse(
        `${path}.deny`,
        deny,
        'excludes ranges; make two rules, such as one with "deny": true after one with the ranges',
      )
    return {
      name,
      match: checkedMatch(match, `${path}.match`, checks),
      settings: ruleSettingsOf(checkedHost(settingsOfRule(rule), checks, `${path}.settings.`)),
      ranges: [...new Set(ranges)],
      deny,
    }
  })
  const { length } = JSON.stringify(checked)
  if (length > RULES_CHARACTERS_MAX)
    checks.refuse(
      field,
      `${length} characters`,
      `must have at most ${RULES_CHARACTERS_MAX} as JSON; in place of a long list of MACs, match such as "known": true`,
    )
  return checked
}
