// The rules of a DHCP scope: their words, and saving them.
import { type CallOptions, call } from '../api/call'
import { queryClient } from '../api/client'
import type { Body, Request } from '../api/request'
import { type TextKey, t } from '../ui/i18n'
import { settingLines } from './SettingsFacts'
import type { Scope } from './scopes'

export type Rule = Scope['rules'][number]
export type MatchKey = keyof Rule['match']

/** What a client or its relay sends, with an example. Each has a `not_` twin. */
const listKeys = {
  vendor_class: ['dhcpVendorClass', 'PXEClient*'],
  user_class: ['dhcpUserClass', 'iPXE'],
  mac: ['mac', '52:54:00:*'],
  hostname: ['hostName', 'phone-*'],
  circuit_id: ['dhcpCircuitId', 'port7'],
  remote_id: ['dhcpRemoteId', '0x0006525400*'],
  client_id: ['dhcpClientId', '0x01525400123456'],
  arch: ['dhcpArchitecture', '0 = BIOS, 7 = UEFI, 16 = HTTP'],
} as const
const flagKeys: { readonly [key: string]: TextKey } = { known: 'dhcpKnown', static: 'dhcpStatic' }

export const matchKeys = [
  ...Object.keys(listKeys).flatMap(key => [key, `not_${key}`]),
  ...Object.keys(flagKeys),
] as readonly MatchKey[]

export const isFlag = (key: MatchKey): boolean => key in flagKeys
const aboutList = (key: MatchKey) => listKeys[key.replace(/^not_/, '') as keyof typeof listKeys]
export const exampleOf = (key: MatchKey): string => aboutList(key)[1]

export function labelOfKey(key: MatchKey): string {
  const flag = flagKeys[key]
  if (flag) return t(flag)
  return t(key.startsWith('not_') ? 'dhcpIsNot' : 'dhcpIs', { what: t(aboutList(key)[0]) })
}

export const VALUES_SHOWN_MAX = 6

/** A label, and its values. */
export type RuleLine = readonly [label: string, values: readonly string[]]

export function matchLines({ match }: Rule): RuleLine[] {
  const lines = matchKeys.flatMap((key): RuleLine[] => {
    const value = match[key]
    if (value === undefined) return []
    const values = typeof value === 'boolean' ? [t(value ? 'yes' : 'no')] : value.map(String)
    return [[labelOfKey(key), values]]
  })
  return lines.length > 0 ? lines : [[t('dhcpEverybody'), []]]
}

export function effectLines(rule: Rule, rangeText: (id: string) => string): RuleLine[] {
  const lines = settingLines(rule.settings, true).map(
    ([label, text]): RuleLine => [label, text.split('\n')],
  )
  if (rule.ranges.length > 0) lines.unshift([t('rangesOfNetwork'), rule.ranges.map(rangeText)])
  return rule.deny ? [[t('dhcpDenied'), []], ...lines] : lines
}

/** Names the rules that match a client, and the one that decides its ranges or denies it. */
export function matchedText(answer: { rules: readonly string[]; rule: string | null }): string {
  const names = answer.rules.map(name => (name === answer.rule ? t('dhcpDecides', { name }) : name))
  return names.length === 0 ? '' : t('dhcpMatched', { n: names.length, names: names.join(', ') })
}

export type RuleChanges = Pick<Body<'PATCH', '/api/v1/networks/{id}/dhcp'>, 'rules' | 'ranges'>

export const rulesChangeOf = (
  id: string,
  changes: RuleChanges,
): Request<'PATCH', '/api/v1/networks/{id}/dhcp'> => ({
  method: 'PATCH',
  path: '/api/v1/networks/{id}/dhcp',
  params: { id },
  body: changes,
})

/** @param scope as the user saw it, so that nobody else's change is overwritten */
export async function saveRules(
  { network_id: id, revision }: Scope,
  changes: RuleChanges,
  options: CallOptions = {},
): Promise<void> {
  const saved = await call(rulesChangeOf(id, changes), { ...options, ifMatch: revision })
  // The next click needs the new revision, before the change feed brings it.
  queryClient.setQueriesData({ queryKey: ['addresses', id, 'dhcp'] }, saved)
}
