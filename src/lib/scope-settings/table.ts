// The settings of a DHCP scope. They are not in the ledger, because the command line starts without loading that.

import { bootFiles } from './boot.js'
import {
  leaseTime,
  oneOrNone,
  onOrOff,
  ranges,
  router,
  routes,
  SETTINGS_VERSION,
  several,
} from './forms.js'
import { optionCodes, rawOptions } from './option-forms.js'
import type { Setting } from './setting.js'

/** The keys and their order are those of the log and of the stored JSON: add new ones at the end. */
const table = {
  rangeIds: {
    name: 'ranges',
    description: 'Leases come from these; with none, only static addresses.',
    ...ranges,
  },
  leaseSeconds: {
    name: 'lease_time',
    description: 'Seconds, from 2 minutes to 365 days; default 12 hours.',
    ...leaseTime(12 * 3600, {
      usage: '--lease-time <time>',
      help: 'such as 30m, 12h (the default) or 7d',
    }),
  },
  dnsServers: {
    name: 'dns_servers',
    description: 'Option 6.',
    ...several('address', { usage: '--dns <addresses>', help: 'DNS servers' }),
  },
  domain: {
    name: 'domain',
    description: 'Option 15.',
    ...oneOrNone('dnsName', { usage: '--domain <name>', help: "the clients' domain" }),
  },
  ntpServers: {
    name: 'ntp_servers',
    description: 'Option 42.',
    ...several('address', { usage: '--ntp <addresses>', help: 'time servers' }),
  },
  search: {
    name: 'search',
    description: 'Option 119.',
    ...several('dnsName', { usage: '--search <names>', help: 'domains to search' }),
  },
  routes: {
    name: 'routes',
    description: 'Option 121.',
    ...routes({ usage: '--routes <routes>', help: 'such as 10.8.0.0/16=10.0.0.2' }),
  },
  options: {
    name: 'options',
    description:
      'Any other option: by name and value, by code, type and value, or by code and hex. All that is given of one must agree.',
    ...rawOptions({
      usage: '--options <options>',
      help: 'all other options at once, as CODE=HEX: 26=05dc',
    }),
  },
  ignoreClientId: {
    name: 'ignore_client_id',
    description: 'Tell clients apart by their MAC alone.',
    ...onOrOff(false, {
      usage: '--ignore-client-id',
      help: 'tell clients apart by their MAC alone',
    }),
    line: { label: 'client id', text: isIgnored => (isIgnored ? 'ignored' : '') },
  },
  boot: {
    name: 'boot',
    description:
      "The TFTP server's address, and the file for each kind of client: http is for UEFI's HTTP boot, and file for any client that no other fits. These two keep their values when omitted, unless boot is null.",
    ...bootFiles({
      server: 'the TFTP server for network boot',
      bios: 'the file for BIOS clients',
      uefi: 'the file for x86-64 UEFI clients',
      arm64: 'the file for ARM64 UEFI clients',
      ipxe: 'the file or URL for clients that run iPXE',
      http: "the URL for UEFI's HTTP boot",
      file: 'the file for any client that no other fits',
    }),
  },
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
  router: {
    name: 'router',
    description:
      "Option 3: an address in the network, or none; null for the network's gateway. Keeps its value when omitted.",
    added: { version: SETTINGS_VERSION, absent: '' },
    ...router({
      usage: '--router <address>',
      help: "sent in place of the network's gateway, or none",
    }),
  },
  sendHostname: {
    name: 'send_hostname',
    description: 'Tell a static address its host name, as option 12. Keeps its value when omitted.',
    added: { version: SETTINGS_VERSION, absent: false },
    ...onOrOff(false, { usage: '--send-hostname', help: 'tell a static address its host name' }),
    line: { label: 'host name', text: isSent => (isSent ? 'sent' : '') },
  },
  alwaysSend: {
    name: 'always_send',
    description:
      'Options that also go to clients that do not ask for them. Keeps its value when omitted.',
    added: { version: SETTINGS_VERSION, absent: [] },
    ...optionCodes({
      usage: '--always-send <options>',
      help: 'also to clients that do not ask: 26,wpad',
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
