// The rule of each command, and what a grant must allow for it.

import { reviewAccess } from '../rules/access-review.js'
import type { Feature } from '../rules/feature.js'
import { recordLogin, recordLoginFailure } from '../rules/logins.js'
import { linkUser, signInByProvider } from '../rules/providers.js'
import {
  createApiToken,
  revokeAccessToken,
  revokeApiToken,
  rotateSigningKey,
  tidyIdentity,
} from '../rules/tokens.js'
import {
  bootstrapUser,
  createServiceAccount,
  createUser,
  deleteUser,
  updateUser,
} from '../rules/users.js'
import { identityCommands } from './commands.js'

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
