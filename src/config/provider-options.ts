// Checks the options of the identity providers and reads their secrets, so that mistakes show before anybody signs in.
import { readCaFile } from './certificates.js'
import { type Claims, claimsOf, exactValueOf } from './claim-values.js'
import type { ConfigSources, OptionValues } from './load.js'
import { type OptionKey, optionTable } from './option-table.js'
import { ProviderSecret } from './provider-secret.js'
import { ConfigError, isLoopbackHost } from './values.js'

type Environment = ConfigSources['environment']

export type Providers = ReturnType<typeof providersOf>

/** @throws ConfigError */
export function providersOf(values: OptionValues, environment: Environment) {
  const listOf = (key: OptionKey) => values[key] as readonly string[] | null
  return {
    oidc: isUsed(values, 'auth.oidc.') ? oidcOf(values, environment) : null,
    ldap: isUsed(values, 'auth.ldap.') ? ldapOf(values, environment) : null,
    rules: {
      passwordUsers: listOf('auth.password_users'),
      roleGroups: {
        admin: listOf('auth.roles.admin') ?? [],
        manager: listOf('auth.roles.manager') ?? [],
        user: listOf('auth.roles.user') ?? [],
      },
      defaultRole: values['auth.default_role'] as 'member' | 'user' | 'manager' | null,
      tokensTtlMs: values['auth.provider_tokens_ttl'] as number,
    },
  }
}

/** Any option of the section counts, so that a forgotten issuer or URL is reported. */
function isUsed(values: OptionValues, section: string): boolean {
  return optionTable.some(spec => spec.key.startsWith(section) && values[spec.key] !== spec.default)
}

function oidcOf(values: OptionValues, environment: Environment) {
  const required = (key: OptionKey) => requiredText(values, key, 'OpenID Connect')
  const issuer = readProviderUrl(required('auth.oidc.issuer'), 'auth.oidc.issuer')
  const scopes = required('auth.oidc.scopes')
  if (!scopes.split(' ').includes('openid'))
    throw new ConfigError(
      `auth.oidc.scopes must contain openid, not only ${JSON.stringify(scopes)}`,
    )
  // The provider sends people back to one registered address, whichever node they started at.
  required('http.public_url')
  return {
    issuer,
    clientId: required('auth.oidc.client_id'),
    clientSecret: secretOf(
      values,
      'auth.oidc.client_secret_file',
      environment,
      'IPAM_OIDC_CLIENT_SECRET',
    ),
    clientAuth: values['auth.oidc.client_auth'] as
      | 'auto'
      | 'client_secret_basic'
      | 'client_secret_post',
    label: (values['auth.oidc.label'] as string | null) ?? new URL(issuer).hostname,
    scopes,
    usernameClaim: required('auth.oidc.username_claim'),
    groupsClaim: required('auth.oidc.groups_claim'),
    subjectClaim: required('auth.oidc.subject_claim'),
    requiredClaims: requiredClaimsOf(values),
    timeoutMs: values['auth.provider_timeout'] as number,
  }
}

function requiredClaimsOf(values: OptionValues): Claims<readonly string[]> {
  const key = 'auth.oidc.required_claims'
  const mappings = values[key] as readonly unknown[] | null
  if (mappings === null) return {}
  const example = '{hd: example.com} or {hd: [example.com, example.org]}'
  // Several mappings could mean either that all must fit or that one is enough.
  if (mappings.length !== 1) throw new ConfigError(`${key} must be one mapping, such as ${example}`)
  return claimsOf(mappings[0], key, { example, readValue: alternativesOf })
}

function alternativesOf(value: unknown): string[] | null {
  const texts = [value].flat().map(exactValueOf)
  return texts.length > 0 && texts.every(text => text !== null) ? texts : null
}

function ldapOf(values: OptionValues, environment: Environment) {
  const required = (key: OptionKey) => requiredText(values, key, 'LDAP')
  const filter = (key: OptionKey, placeholder: string) => {
    const text = required(key)
    const isBalanced = text.split('(').length === text.split(')').length
    if (/^\(.*\)$/.test(text) && isBalanced && text.includes(placeholder)) return text
    throw new ConfigError(
      `${key} must be a filter in parentheses that contains ${placeholder}, not ${JSON.stringify(text)}`,
    )
  }
  const url = required('auth.ldap.url')
  if (!/^ldaps?:\/\/[^/?#@\s]+\/?$/.test(url) || !URL.canParse(url))
    throw new ConfigError(
      'auth.ldap.url must be like ldaps://ldap.example.com:636, without a user or path',
    )
  const caFile = values['auth.ldap.ca_file'] as string | null
  const isAnonymous =
    values['auth.ldap.bind_dn'] === null && values['auth.ldap.bind_password_file'] === null
  return {
    url,
    ca: caFile === null ? null : readCaFile(caFile),
    searcher: isAnonymous
      ? null
      : {
          dn: required('auth.ldap.bind_dn'),
          password: secretOf(
            values,
            'auth.ldap.bind_password_file',
            environment,
            'IPAM_LDAP_BIND_PASSWORD',
          ),
        },
    userBase: required('auth.ldap.user_base'),
    userFilter: filter('auth.ldap.user_filter', '{username}'),
    domains: domainsOf(values),
    usernameAttribute: required('auth.ldap.username_attribute'),
    groupBase: values['auth.ldap.group_base'] as string | null,
    groupFilter: filter('auth.ldap.group_filter', '{dn}'),
    timeoutMs: values['auth.provider_timeout'] as number,
  }
}

function domainsOf(values: OptionValues): readonly string[] {
  const domains = (values['auth.ldap.domains'] ?? []) as readonly string[]
  const wrong = domains.find(domain => /[@\\=]/.test(domain))
  if (wrong === undefined) return domains
  throw new ConfigError(
    `auth.ldap.domains must list names such as CORP or corp.example, not ${JSON.stringify(wrong)}`,
  )
}

/** @returns the URL as it was written @throws ConfigError unless it is https, or http on this machine */
export function readProviderUrl(text: string, option: string): string {
  const url = URL.canParse(text) ? new URL(text) : null
  const isLocal = url?.protocol === 'http:' && isLoopbackHost(url.hostname.replace(/^\[|\]$/g, ''))
  if (url?.protocol === 'https:' || isLocal) return text
  throw new ConfigError(`${option} must be an https URL, not ${JSON.stringify(text)}`)
}

function requiredText(values: OptionValues, key: OptionKey, purpose: string): string {
  const text = values[key] as string | null
  if (text === null || text === '') throw new ConfigError(`${key} is needed for ${purpose}`)
  return text
}

function secretOf(
  values: OptionValues,
  option: OptionKey,
  environment: Environment,
  variable: string,
): ProviderSecret {
  return new ProviderSecret({
    option,
    path: values[option] as string | null,
    variable,
    environment,
  })
}
