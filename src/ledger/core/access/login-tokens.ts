// The tokens that `ipam login` saves. Each stands for a person's sign-in, so it ends whenever that person's sessions do.

import { imageOf } from '../../declarations/record.js'
import type { CommandContext } from '../command-context.js'
import { ApiToken } from './identity.js'

/** How much of the history an upgrade searches for new passwords. All nodes do that at once, so it must be quick. */
const HISTORY_SEARCHED = 20_000

export function endApiToken(context: CommandContext, token: ApiToken): void {
  context.identities.deleteApiToken(token)
  context.record('api-token.revoked', 'api-token', token.id, imageOf(ApiToken, token), null)
}

/** The webhooks that these tokens created keep working, as they do when a token expires. */
export function endLoginTokens(context: CommandContext, userId: number): void {
  for (const token of context.identities.apiTokensOf(userId))
    if (token.isLogin) endApiToken(context, token)
}

/**
 * Recognises a token of `ipam login` that an older CLI or node has requested. Those cannot declare it, but have always
 * used this description, an expiry and no restrictions.
 */
export function isUndeclaredLogin(token: Omit<ApiToken, 'isLogin'>): boolean {
  const isUnrestricted = token.narrowing === null && token.addresses.length === 0
  const hasLoginDescription = /^ipam login on \S+$/.test(token.description ?? '')
  return hasLoginDescription && token.expiresMs !== null && isUnrestricted
}

/**
 * Called when the cluster reaches `LOGIN_TOKEN_VERSION`. It marks the login tokens that were stored until then, and ends
 * those that have already outlived their password.
 */
export function adoptEarlierLoginTokens(context: CommandContext): void {
  const { identities, rows } = context
  const tokens = identities.apiTokens().filter(isUndeclaredLogin)
  if (tokens.length === 0) return
  const newPasswords = rows.recentChanges('user.password-changed', HISTORY_SEARCHED)
  for (const token of tokens) {
    const hasOutlivedPassword = newPasswords.some(
      ({ entityId, revision }) => entityId === token.userId && revision > token.revision,
    )
    if (hasOutlivedPassword) endApiToken(context, token)
    else identities.saveApiToken({ ...token, isLogin: true })
  }
}
