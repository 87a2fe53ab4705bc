// The rules of a DHCP scope on a terminal.
import type { Api } from '../../../client/index.js'
import { refuseArgument } from '../../parse.js'
import { hostSettingLines } from './dhcp-settings.js'

export type Rule = Api.DhcpScope['rules'][number]

const architectures = new Map(Object.entries({ bios: 0, uefi: 7, arm64: 11, http: 16 }))

export function architectureOf(text: string): number {
  if (/^\d+$/.test(text)) return Number(text)
  return architectures.get(text) ?? refuseArgument('Give bios, uefi, arm64, http or a number.')
}

export function matchedText({ rules, rule }: Pick<Api.DhcpDecision, 'rules' | 'rule'>): string {
  return rules.map(name => (name === rule ? `${name} (decides)` : name)).join(', ')
}

export function matchText({ match }: Rule): string {
  const parts = Object.entries(match).map(([key, value]) => {
    const words = key.replaceAll('_', ' ')
    if (!Array.isArray(value)) return value ? words : `not ${words}`
    return `${words} ${value.join(' or ')}`
  })
  return parts.join('; ') || 'everybody'
}

/** @param rangeText gives the addresses of a range */
export function effectText(rule: Rule, rangeText: (id: string) => string): string {
  const settings = Object.entries(hostSettingLines(rule.settings)).filter(([, text]) => text)
  const parts = [
    rule.deny && 'no answer',
    rule.ranges.map(rangeText).join(', '),
    ...settings.map(line => line.join(' ')),
  ]
  return parts.filter(Boolean).join('; ') || 'nothing'
}
