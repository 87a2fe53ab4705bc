// A user, as /api and /api/v1 show one.
import { Type } from '@sinclair/typebox'
import { roles, themes, type User as UserRow } from '../../ledger/index.js'
import { enumSchemaOf, ignoredRevision, noExtraFields } from '../answer/schema-parts.js'
import { nullableTimestampField, timestampField, type ViewFields, view } from '../answer/view.js'

const EMAIL_CHARS_MAX = 254

export const email = Type.String({ maxLength: EMAIL_CHARS_MAX, examples: ['admin@example.com'] })

export const role = enumSchemaOf(roles)

export const theme = enumSchemaOf(themes)

export const userFields: ViewFields<UserRow> = {
  id: [Type.Integer(), user => user.id],
  username: [Type.String(), user => user.username],
  email: [email, user => user.email],
  role: [role, user => user.role],
  theme: [theme, user => user.theme],
}

export const profileFields: ViewFields<UserRow> = {
  ...userFields,
  created_at: timestampField(user => user.createdMs),
  updated_at: timestampField(user => user.updatedMs),
}

export const revisionField: ViewFields<UserRow> = {
  revision: [ignoredRevision, ({ revision }) => revision],
}

export const Identity = Type.Object(
  {
    issuer: Type.String({ description: 'The provider, as the log names it at a sign-in.' }),
    subject: Type.String({ description: "The ID token's `sub`, or the LDAP entry's UUID." }),
  },
  { title: 'Identity', ...noExtraFields },
)

export const User = view<UserRow>('User', {
  ...profileFields,
  is_active: [Type.Boolean(), user => user.isActive],
  last_login: nullableTimestampField(user => user.lastLoginMs),
  is_service: [Type.Boolean({ description: 'Has tokens only.' }), user => user.isService],
  identity: [Type.Union([Type.Null(), Identity]), user => user.identity],
  groups: [
    Type.Array(Type.String(), { description: 'From the last sign-in at the identity provider.' }),
    user => user.groups,
  ],
  tokens_until: nullableTimestampField(user => user.tokensUntilMs),
  locked_until: nullableTimestampField(user => user.lockedUntilMs),
  ...revisionField,
})
