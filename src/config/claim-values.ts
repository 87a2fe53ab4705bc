// Reads the exact values that a token's claims must have, for `auth.workloads` and `auth.oidc.required_claims`.
import { ConfigError } from './values.js'

export type Claims<Value> = { readonly [name: string]: Value | Claims<Value> }

type ClaimSyntax<Value> = {
  /** Shown when the claims are refused. */
  readonly example: string
  /** @returns null if this is not the value of a claim, in which case it must be a nested mapping */
  readonly readValue: (value: unknown) => Value | null
}

/** An empty mapping is refused at any depth, as every token would fit it. @throws ConfigError */
export function claimsOf<Value>(
  value: unknown,
  name: string,
  syntax: ClaimSyntax<Value>,
): Claims<Value> {
  const isMapping = typeof value === 'object' && value !== null && !Array.isArray(value)
  const entries = isMapping ? Object.entries(value) : []
  if (entries.length === 0)
    throw new ConfigError(`${name} needs exact values, such as ${syntax.example}`)
  return Object.fromEntries(
    entries.map(([claim, inner]) => [
      claim,
      syntax.readValue(inner) ?? claimsOf(inner, `${name}.${claim}`, syntax),
    ]),
  )
}

/** Numbers and booleans become text, since issuers differ in whether they quote them. */
export function exactValueOf(value: unknown): string | null {
  const isExact = ['string', 'boolean'].includes(typeof value) || Number.isSafeInteger(value)
  return isExact ? String(value) : null
}
