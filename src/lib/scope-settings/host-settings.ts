// The settings that a static address may have of its own, and how they lie over its scope's.
import { withHostBoot } from './boot.js'
import { type ScopeSetting, type ScopeValues, scopeSettings } from './table.js'

const KEYS = [
  'leaseSeconds',
  'dnsServers',
  'domain',
  'ntpServers',
  'search',
  'routes',
  'options',
  'boot',
  'router',
  'sendHostname',
  'alwaysSend',
] as const
type Key = (typeof KEYS)[number]

/** What is absent is the scope's. An empty list or domain means that none is sent. */
export type HostSettings = { readonly [K in Key]?: NonNullable<ScopeValues[K]> }
export type HostSetting = ScopeSetting & { readonly key: Key }

export const hostSettings = scopeSettings.filter((setting): setting is HostSetting =>
  KEYS.includes(setting.key as Key),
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

/** What holds for that host. */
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
