// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { reviewAccess } from './access-review.js'
import { identityCommands } from './commands.js'
import { recordLogin, recordLoginFailure } from './logins.js'
import { linkUser, signInByProvider } from './providers.js'
import {
  createApiToken,
  revokeAccessToken,
  revokeApiToken,
  rotateSigningKey,
  tidyIdentity,
} from './tokens.js'
import { bootstrapUser, createServiceAccount, createUser, deleteUser, updateUser } from './users.js'

export const identity: Feature<typeof identityCommands> = {
  commands: identityCommands,
  rules: {
    'user.bootstrap': [bootstrapUser],
    'user.create': [createUser],
    'user.update': [updateUser, 'account'],
    'user.delete': [deleteUser],
    'service-account.create': [createServiceAccount],
    'user.link': [linkUser],
    'provider.sign-in': [signInByProvider],
    'login.record': [recordLogin],
    'login.fail': [recordLoginFailure],
    'api-token.create': [createApiToken, 'account'],
    'api-token.revoke': [revokeApiToken, 'account'],
    'access-token.revoke': [revokeAccessToken, 'account'],
    'signing-key.rotate': [rotateSigningKey],
    'access.review': [reviewAccess],
    'identity.tidy': [tidyIdentity],
  },
}
