// The settings that a static address may have of its own, and how they lie over its scope's.

import { withHostBoot } from './boot.js'
import { ofClients } from './client-settings.js'
import type { SettingChecks } from './setting.js'
import type { ScopeSetting, ScopeValues } from './table.js'

type Key = keyof typeof ofClients
type Values = { readonly [K in Key]: (typeof ofClients)[K]['initial'] }

/** What is absent is the scope's. An empty list or domain means that none is sent. */
export type HostSettings = { readonly [K in Key]?: NonNullable<Values[K]> }
export type HostSetting = ScopeSetting & { readonly key: Key }

export const hostSettings: readonly HostSetting[] = Object.entries(ofClients).map(
  ([key, setting]) => ({ ...setting, key: key as Key }),
)

/** These only add to the scope's, or have a word for "none", so an empty one says nothing. */
const NEVER_EMPTY: readonly Key[] = ['options', 'alwaysSend', 'router']

/** In the stored order. @param read gives undefined or null for a setting to leave out */
export function hostFrom(read: (setting: HostSetting) => unknown): HostSettings {
  const entries = hostSettings.map(setting => [setting.key, read(setting)] as const)
  return Object.fromEntries(
    entries.filter(
      ([key, value]) => value != null && !(NEVER_EMPTY.includes(key) && String(value) === ''),
    ),
  )
}

/** The canonical form, in which an empty text stays. @param prefix of the fields that a refusal names */
export function checkedHost(host: HostSettings, checks: SettingChecks, prefix = ''): HostSettings {
  return hostFrom(({ key, name, check }) => {
    const value = host[key]
    return value === undefined || value === '' || check === undefined
      ? value
      : check(value, prefix + name, checks)
  })
}

/** What holds for that host, or for the clients of a rule. */
export function withHostSettings(
  scope: ScopeValues,
  host: HostSettings | null | undefined,
): ScopeValues {
  if (!host) return scope
  const options = [...scope.options, ...(host.options ?? [])]
  return {
    ...scope,
    ...host,
    domain: (host.domain ?? scope.domain) || null,
    options: [...new Map(options.map(option => [option.code, option])).values()],
    boot: withHostBoot(scope.boot, host.boot ?? null),
    alwaysSend: [...new Set([...(scope.alwaysSend ?? []), ...(host.alwaysSend ?? [])])],
  }
}
