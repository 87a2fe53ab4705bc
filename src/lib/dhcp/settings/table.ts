// The settings of a DHCP scope. They are not in the ledger, because the command line starts without loading that.

import { ofClients } from './client-settings.js'
import { onOrOff, ranges, SETTINGS_VERSION, several } from './forms.js'
import { rules } from './rule-form.js'
import type { Setting } from './setting.js'

/** The keys and their order are those of the log and of the stored JSON: add new ones at the end. */
const table = {
  rangeIds: {
    name: 'ranges',
    description: 'Leases come from these; with none, only static addresses.',
    ...ranges,
  },
  leaseSeconds: ofClients.leaseSeconds,
  dnsServers: ofClients.dnsServers,
  domain: ofClients.domain,
  ntpServers: ofClients.ntpServers,
  search: ofClients.search,
  routes: ofClients.routes,
  options: ofClients.options,
  ignoreClientId: {
    name: 'ignore_client_id',
    description: 'Tell clients apart by their MAC alone.',
    ...onOrOff(false, {
      usage: '--ignore-client-id',
      help: 'tell clients apart by their MAC alone',
    }),
    line: { label: 'client id', text: isIgnored => (isIgnored ? 'ignored' : '') },
  },
  boot: ofClients.boot,
  pingCheck: {
    name: 'ping_check',
    description:
      'Probe an address before it is first offered. On for a new scope; keeps its value when omitted.',
    added: { version: 13, absent: false },
    ...onOrOff(
      true,
      {
        usage: '--ping-check',
        help: 'probe an address before it is first offered; on for a new scope',
      },
      { since: 17 },
    ),
  },
  enabled: {
    name: 'enabled',
    description:
      'A scope that is switched off answers nobody, and keeps its settings and leases. On for a new scope; keeps its value when omitted.',
    added: { version: 17, absent: true },
    ...onOrOff(
      true,
      { usage: '--enabled', help: 'answer clients; on for a new scope' },
      // Users may well have a custom field of their own that is named dhcp_enabled.
      { names: 'scope_enabled' },
    ),
  },
  router: ofClients.router,
  sendHostname: ofClients.sendHostname,
  alwaysSend: ofClients.alwaysSend,
  rules: {
    name: 'rules',
    description:
      'In order. Each that matches a client gives its settings, and the earlier wins. The first that names ranges or denies decides that. Keeps its value when omitted.',
    added: { version: SETTINGS_VERSION, absent: [] },
    ...rules,
  },
  sharesWireWith: {
    name: 'shares_wire_with',
    description:
      "Other networks on the clients' wire, as CIDRs, or the addresses of relays. Keeps its value when omitted.",
    added: { version: SETTINGS_VERSION, absent: [] },
    ...several('place', {
      usage: '--shares-wire-with <networks>',
      help: "other networks on the same segment (a shared network), or a relay's address",
    }),
  },
} satisfies Record<string, Setting<unknown>>

type Table = typeof table
type Key = keyof Table
type AddedKey = { [K in Key]: Table[K] extends { added: object } ? K : never }[Key]

export type ScopeValues = { readonly [K in Exclude<Key, AddedKey>]: Table[K]['initial'] } & {
  readonly [K in AddedKey]?: Table[K]['initial']
}
export type ScopeSetting = Setting<unknown> & { readonly key: Key }

export const scopeSettings: readonly ScopeSetting[] = Object.entries(table).map(
  ([key, setting]) => ({ ...setting, key: key as Key }),
)

/** In the stored order. @param read gives undefined for a setting to leave out */
export function scopeFrom(read: (setting: ScopeSetting) => unknown): ScopeValues {
  const entries = scopeSettings.map(setting => [setting.key, read(setting)])
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}

/** What holds, also in a scope that is older than the setting. */
export function settingIn(scope: ScopeValues, { key, added }: ScopeSetting): unknown {
  return scope[key] === undefined ? added?.absent : scope[key]
}

/** Whether the value says no more than a scope that lacks the setting. */
export function isAsIfAbsent({ added }: ScopeSetting, value: unknown): boolean {
  return added !== undefined && JSON.stringify(value) === JSON.stringify(added.absent)
}
