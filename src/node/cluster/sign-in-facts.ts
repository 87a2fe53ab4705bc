// The options that decide who gets in, in a form that the members can compare.
import { createHash } from 'node:crypto'
import type { Config } from '../../config/index.js'
import type { MachineFacts } from '../../gateway/index.js'

const DIGEST_LENGTH = 16

export function signInFacts(config: Config): NonNullable<MachineFacts['signIn']> {
  const { sharedOptions, coreAuthMode, isCoreAuthChosen, clientCa, providers } = config
  const digests = Object.entries(sharedOptions)
    .filter(([key]) => key.startsWith('auth.') && !isPath(key))
    .map(([key, value]) => [key, digestOf(value)])
  return Object.entries<string>({
    ...Object.fromEntries(digests),
    'auth.core': isCoreAuthChosen ? coreAuthMode : 'unset',
    // Each site may have a directory server of its own, so only having one counts.
    'auth.ldap.url': digestOf(providers.ldap !== null),
    'http.tls.client_ca': digestOf(clientCa !== null),
  })
}

/** Each machine may keep its files elsewhere. */
function isPath(key: string): boolean {
  return key.endsWith('_file')
}

function digestOf(value: unknown): string {
  return createHash('sha256').update(sortedText(value)).digest('hex').slice(0, DIGEST_LENGTH)
}

/** The same in whatever order lists and keys were typed. */
function sortedText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null)
  const parts = Array.isArray(value)
    ? value.map(sortedText)
    : Object.entries(value).flatMap(([key, item]) => (isPath(key) ? [] : key + sortedText(item)))
  return `[${parts.sort().join()}]`
}
