// Reads the claims of an OpenID Connect provider: who the person is, and whether they have the required values.
import { type Identity, ProviderError } from './person.js'

export type Claims = { readonly [name: string]: unknown }

/** Each claim must have one of the listed values. A mapping describes a nested claim. */
export type RequiredClaims = { readonly [name: string]: readonly string[] | RequiredClaims }

/** A name with dots is a claim of its own, such as a URL, or else a path, such as `realm_access.roles`. */
export function claimAt(claims: Claims, name: string): unknown {
  return (
    claims[name] ??
    name.split('.').reduce<unknown>((inner, part) => (inner as Claims | null)?.[part], claims)
  )
}

/** Some providers send a list of one as its only item. */
export function textsOf(claim: unknown): string[] {
  return [claim].flat().filter((item): item is string => typeof item === 'string' && item !== '')
}

/** Some providers quote this boolean. */
function isEmailUnverified(claims: Claims): boolean {
  return String(claims.email_verified) === 'false'
}

/** Like `claimAt`, but without an unverified e-mail address, because anybody can enter one. */
export function verifiedClaimAt(claims: Claims, name: string): unknown {
  return name === 'email' && isEmailUnverified(claims) ? undefined : claimAt(claims, name)
}

/** A claim that is a list fits if one of its items does. @returns why the claims do not fit; null if they do */
export function findUnmetClaim(
  claims: Claims,
  required: RequiredClaims,
  prefix = '',
): string | null {
  const problems = Object.entries(required).map(([name, expected]) => {
    const actual = verifiedClaimAt(claims, name)
    if (actual == null) {
      const problem = claimAt(claims, name) == null ? 'missing' : 'not verified by the provider'
      return `the required claim ${prefix}${name} is ${problem}`
    }
    if (!Array.isArray(expected))
      return findUnmetClaim(actual as Claims, expected as RequiredClaims, `${prefix}${name}.`)
    const fits = [actual]
      .flat()
      .some(item => typeof item !== 'object' && expected.includes(String(item)))
    if (fits) return null
    return `the required claim ${prefix}${name} is ${JSON.stringify(actual)}, not ${expected.join(' or ')}`
  })
  return problems.find(problem => problem !== null) ?? null
}

/**
 * The issuer under which users are stored. Two claims can have the same value for different people, so each claim
 * other than `sub` gets an issuer of its own. No real issuer has a fragment (OpenID Connect Core, 2).
 */
export function issuerForClaim(issuer: string, claim: string): string {
  return claim === 'sub' ? issuer : `${issuer}#${claim}`
}

/** @throws ProviderError if the claim identifies nobody */
export function identityOf(claims: Claims, subjectClaim: string): Identity {
  const identity = identityByClaim(claims, subjectClaim)
  if (identity !== null) return identity
  const problem =
    claimAt(claims, subjectClaim) == null
      ? `is missing; the provider sent ${Object.keys(claims).sort().join(', ')}`
      : 'is not one text, one whole number or a verified address'
  throw new ProviderError(
    'provider-refused',
    `the claim ${subjectClaim}, which auth.oidc.subject_claim names, ${problem}`,
  )
}

/** What the identity would be under each other subject claim, beginning with `sub`. */
export function otherIdentitiesOf(claims: Claims, subjectClaim: string): Identity[] {
  return [...new Set(['sub', ...Object.keys(claims)])]
    .filter(name => name !== subjectClaim)
    .flatMap(name => identityByClaim(claims, name) ?? [])
}

function identityByClaim(claims: Claims, name: string): Identity | null {
  const value = verifiedClaimAt(claims, name)
  const isId = (typeof value === 'string' && value !== '') || Number.isSafeInteger(value)
  if (!isId) return null
  return { issuer: issuerForClaim(String(claims.iss), name), subject: String(value) }
}
