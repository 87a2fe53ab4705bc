// Validates `auth.workloads`: whose tokens are trusted, and which service account each gets.
import { readCaFile } from './certificates.js'
import type { OptionValues } from './load.js'
import { readProviderUrl } from './provider-options.js'
import { ConfigError } from './values.js'

type Claims = { readonly [name: string]: string | Claims }

export type WorkloadOptions = {
  readonly issuer: string
  readonly keysUrl: string
  /** Certificates in PEM; null: the system's. */
  readonly ca: string | null
  readonly audience: string
  readonly claims: Claims
  readonly serviceAccount: string
}

const KEYS = ['issuer', 'keys_url', 'ca_file', 'audience', 'claims', 'service_account']

/** @throws ConfigError */
export function workloadsOf(values: Pick<OptionValues, 'auth.workloads'>): WorkloadOptions[] {
  const entries = (values['auth.workloads'] ?? []) as readonly Record<string, unknown>[]
  const workloads = entries.map((entry, index) => workloadOf(entry, `auth.workloads[${index}]`))
  for (const { issuer, keysUrl, ca } of workloads) {
    const others = workloads.filter(other => other.issuer === issuer)
    if (others.some(other => other.keysUrl !== keysUrl || other.ca !== ca))
      throw new ConfigError(
        `auth.workloads: all entries of ${issuer} must have the same keys_url and ca_file`,
      )
  }
  return workloads
}

function workloadOf(entry: Record<string, unknown>, name: string): WorkloadOptions {
  const unknown = Object.keys(entry).find(key => !KEYS.includes(key))
  if (unknown !== undefined)
    throw new ConfigError(`${name} has an unknown key ${unknown}; it takes ${KEYS.join(', ')}`)
  const text = (key: string): string => {
    const value = entry[key]
    if (typeof value === 'string' && value !== '') return value
    throw new ConfigError(`${name}.${key} is needed, as text`)
  }
  const claims = claimsOf(entry.claims, `${name}.claims`)
  // These say nothing about who asked for the token: any job at a public issuer can get them.
  if (Object.keys(claims).every(claim => claim === 'iss' || claim === 'aud'))
    throw new ConfigError(`${name}.claims must name the workload, as sub does`)
  return {
    issuer: text('issuer'),
    keysUrl: readProviderUrl(text('keys_url'), `${name}.keys_url`),
    ca: entry.ca_file == null ? null : readCaFile(text('ca_file')),
    audience: text('audience'),
    claims,
    serviceAccount: text('service_account'),
  }
}

/** An empty mapping is refused at any depth, as every token would fit it. */
function claimsOf(value: unknown, name: string): Claims {
  const isMapping = typeof value === 'object' && value !== null && !Array.isArray(value)
  const entries = isMapping ? Object.entries(value) : []
  if (entries.length === 0)
    throw new ConfigError(`${name} needs exact values, such as {sub: "system:serviceaccount:a:b"}`)
  return Object.fromEntries(
    entries.map(([claim, inner]) => {
      const isExact = ['string', 'boolean'].includes(typeof inner) || Number.isSafeInteger(inner)
      return [claim, isExact ? String(inner) : claimsOf(inner, `${name}.${claim}`)]
    }),
  )
}
