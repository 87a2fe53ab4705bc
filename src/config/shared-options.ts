// The options that the members of a cluster must share, as any of them may lead or answer. A newcomer is given them.
import { printable } from './effective-config.js'
import { leaderOptions } from './leader-options.js'
import type { OptionValues } from './load.js'
import { type OptionKey, type OptionSpec, optionTable } from './option-table.js'
import { parseOption } from './parse-option.js'

/** By key, as in the configuration file; null = the default. */
export type SharedOptions = { readonly [Key in OptionKey]?: unknown }

/** A key that ends with a dot stands for all below it. */
const SHARED: readonly (OptionKey | `${string}.`)[] = [
  'cluster_id',
  'auth.',
  'raft.heartbeat',
  'raft.election',
  'http.body_bytes_max',
  'http.cors_origins',
  'http.public_url',
  'http.hosts',
  // A member without it would let in the clients that the others refuse.
  'http.tls.client_ca',
  'http.trusted_proxies',
  'limits.',
  ...leaderOptions.map(({ key }) => key),
]
/** The first admin exists before any node joins. */
const NOT_SHARED: readonly OptionKey[] = ['auth.admin_password_file']
/** Where the cluster has no value, a newcomer keeps its own. */
const ONLY_IF_SET: readonly OptionKey[] = [
  'auth.oidc.client_secret_file',
  'auth.ldap.bind_password_file',
  'auth.ldap.ca_file',
  'http.hosts',
  'http.tls.client_ca',
  'http.trusted_proxies',
  'webhooks.allow_unresolved',
]

/** Files appear by path only: the newcomer needs its own copies. */
export function sharedOptionsOf(values: OptionValues): SharedOptions {
  const entries = optionTable
    .filter(({ key }) => isShared(key))
    .map(spec => [spec.key, unlessDefault(spec, values[spec.key])] as const)
  return Object.fromEntries(
    entries.filter(([key, value]) => value !== null || !ONLY_IF_SET.includes(key)),
  )
}

function isShared(key: OptionKey): boolean {
  const isListed = SHARED.some(each => (each.endsWith('.') ? key.startsWith(each) : key === each))
  return isListed && !NOT_SHARED.includes(key)
}

function unlessDefault(spec: OptionSpec, value: unknown): unknown {
  const written = printable(spec, value)
  const byDefault = printable(spec, parseOption(spec, spec.default, spec.key))
  return JSON.stringify(written) === JSON.stringify(byDefault) ? null : written
}
