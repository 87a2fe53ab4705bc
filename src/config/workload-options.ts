// Validates `auth.workloads`: whose tokens are trusted, and which service account each gets.
import { readCaFile } from './certificates.js'
import { type Claims, claimsOf, exactValueOf } from './claim-values.js'
import type { OptionValues } from './load.js'
import { readProviderUrl } from './provider-options.js'
import { ConfigError } from './values.js'

export type WorkloadOptions = {
  readonly issuer: string
  readonly keysUrl: string
  /** Certificates in PEM; null: the system's. */
  readonly ca: string | null
  readonly audience: string
  readonly claims: Claims<string>
  readonly serviceAccount: string
}

const KEYS = ['issuer', 'keys_url', 'ca_file', 'audience', 'claims', 'service_account']

/**
 * Anybody can get a token from these issuers, with any audience, branch or environment. Only the listed claims say
 * whose job it is.
 */
const OWNER_CLAIMS_BY_ISSUER: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'https://token.actions.githubusercontent.com',
    [
      'repository_id',
      'repository',
      'repository_owner_id',
      'repository_owner',
      'enterprise_id',
      'enterprise',
      'workflow_ref',
      'actor_id',
      'actor',
      'sub',
    ],
  ],
  [
    'https://gitlab.com',
    [
      'project_id',
      'project_path',
      'namespace_id',
      'namespace_path',
      'job_project_id',
      'job_project_path',
      'job_namespace_id',
      'job_namespace_path',
      'user_id',
      'user_login',
      'user_email',
      'sub',
    ],
  ],
])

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
  const claims = claimsOf(entry.claims, `${name}.claims`, {
    example: '{sub: "system:serviceaccount:a:b"}',
    readValue: exactValueOf,
  })
  // These say nothing about who asked for the token: any job at a public issuer can get them.
  if (Object.keys(claims).every(claim => claim === 'iss' || claim === 'aud'))
    throw new ConfigError(`${name}.claims must name the workload, as sub does`)
  const issuer = text('issuer')
  const ownerClaims = OWNER_CLAIMS_BY_ISSUER.get(issuer)
  if (ownerClaims?.every(claim => !Object.hasOwn(claims, claim)))
    throw new ConfigError(
      `${name}.claims would admit anybody's jobs at ${issuer}; add one of ${ownerClaims.join(', ')}`,
    )
  return {
    issuer,
    keysUrl: readProviderUrl(text('keys_url'), `${name}.keys_url`),
    ca: entry.ca_file == null ? null : readCaFile(text('ca_file')),
    audience: text('audience'),
    claims,
    serviceAccount: text('service_account'),
  }
}
