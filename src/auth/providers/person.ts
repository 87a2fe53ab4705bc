// What OpenID Connect and LDAP have in common: what a provider says about somebody, and how asking it fails.

export type Identity = { readonly issuer: string; readonly subject: string }

/** It is read for each use, because it can be rotated while the node runs. */
export type Secret = { readonly value: string }

export type Person = {
  /** The only thing by which a user is recognized. Names and mail addresses can be chosen or reused. */
  readonly identity: Identity
  /** The identities that this person would have under other options. An existing user may still have one of them. */
  readonly otherIdentities?: readonly Identity[]
  /** A wish for the name of a new user. */
  readonly username: string
  readonly email: string | null
  readonly groups: readonly string[]
  /** Why the person has no access, whatever their groups are. It is for the log. */
  readonly objection?: string | null
}

export type ProviderFault = 'provider-unreachable' | 'provider-refused' | 'groups-left-out'

/** The message is for the log. It never holds a password, code or token. */
export class ProviderError extends Error {
  override readonly name = 'ProviderError'
  constructor(
    readonly code: ProviderFault,
    message: string,
  ) {
    super(message)
  }
}

/** The messages of an error and its causes. Other causes are left out, as they can hold tokens. */
export function messagesOf(error: unknown): string {
  if (!(error instanceof Error)) return ''
  return [error.message || error.name, messagesOf(error.cause)].filter(Boolean).join(': ')
}
