// Results and refusals for identity commands.
import type { Need } from '../../declarations/command.js'

export type IdentityRefusal =
  | { readonly code: 'user-not-found'; readonly id: number }
  | { readonly code: 'user-exists'; readonly username: string; readonly id: number }
  /** At least one active admin must remain to manage users. */
  | { readonly code: 'last-admin'; readonly id: number }
  | { readonly code: 'too-many-users'; readonly max: number }
  | { readonly code: 'api-token-not-found'; readonly id: number }
  | { readonly code: 'too-many-api-tokens'; readonly userId: number; readonly max: number }
  | { readonly code: 'too-many-revocations'; readonly max: number }
  | { readonly code: 'team-not-found'; readonly id: number }
  | { readonly code: 'team-exists'; readonly name: string; readonly id: number }
  | { readonly code: 'too-many-teams'; readonly max: number }
  | { readonly code: 'grant-not-found'; readonly id: number }
  | { readonly code: 'grant-exists'; readonly id: number }
  | { readonly code: 'too-many-grants'; readonly max: number }
  /** That user already has this identity at the provider. */
  | { readonly code: 'identity-taken'; readonly username: string }
  /** The caller's token may not do this, whatever its user may. */
  | { readonly code: 'token-limited'; readonly kind: 'narrowed' | 'workload' }
  /** The user is deleted or inactive, or the token is revoked or expired. */
  | { readonly code: 'not-signed-in' }
  | {
      readonly code: 'not-permitted'
      readonly permission: Need
      readonly userId: number
      /** The CIDR of a copy's target, if that is what the user may not manage. */
      readonly target?: string
    }

/**
 * `lockedUntilMs` is null unless the account is locked. `failures` counts recent failed logins for this user name
 * and client address.
 */
export type IdentityResult = {
  readonly type: 'login'
  readonly failures: number
  readonly lockedUntilMs: number | null
}
