// Request and response schemas for users and tokens. A view defines a response: for each field, its schema and a
// function that reads its value.

import { Type } from '@sinclair/typebox'
import { type ApiToken, roles, themes, type User as UserRow } from '../../../ledger/index.js'
import type { IssuedToken } from '../../../service/index.js'
import {
  enumSchemaOf,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
} from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, type ViewFields, view } from '../../answer/view.js'
import { expiryTimeSchema } from '../../request/dates.js'

const USERNAME_CHARS_MAX = 256
const EMAIL_CHARS_MAX = 254
const PASSWORD_CHARS_MAX = 512
const DESCRIPTION_CHARS_MAX = 255
const RESTRICTIONS_MAX = 32

const email = Type.String({ maxLength: EMAIL_CHARS_MAX, examples: ['admin@example.com'] })
const role = enumSchemaOf(roles)
const theme = enumSchemaOf(themes)
/** Never echoed in responses, and never stored with an Idempotency-Key. */
const password = Type.String({ maxLength: PASSWORD_CHARS_MAX, writeOnly: true })
const userId = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })

export const ErrorBody = Type.Object(
  {
    error: Type.Object(
      {
        code: Type.String({ examples: ['INVALID_REQUEST'] }),
        message: Type.String({ description: 'In the language of Content-Language.' }),
        details: Type.Object(
          {
            field: Type.Optional(Type.String()),
            reason: Type.Optional(Type.String({ description: 'What is wrong with that field.' })),
          },
          { additionalProperties: true },
        ),
      },
      noExtraFields,
    ),
  },
  { title: 'OfficeError', ...noExtraFields },
)

export const Message = Type.Object(
  { message: Type.String() },
  { title: 'Message', ...noExtraFields },
)

export const Credentials = Type.Object(
  { username: Type.String({ maxLength: USERNAME_CHARS_MAX }), password },
  { title: 'Credentials', ...noExtraFields },
)

const accessTokenFields: ViewFields<IssuedToken, unknown> = {
  access_token: [Type.String(), token => token.text],
  token_type: [Type.String({ enum: ['bearer'] }), () => 'bearer'],
  expires_in: [Type.Integer({ description: 'Seconds.' }), token => token.ttlSeconds],
}
export const AccessToken = view<IssuedToken>('AccessToken', accessTokenFields)

const userFields: ViewFields<UserRow> = {
  id: [Type.Integer(), user => user.id],
  username: [Type.String(), user => user.username],
  email: [email, user => user.email],
  role: [role, user => user.role],
  theme: [theme, user => user.theme],
}
const profileFields: ViewFields<UserRow> = {
  ...userFields,
  created_at: timestampField(user => user.createdMs),
  updated_at: timestampField(user => user.updatedMs),
}
const SignedInUser = view<UserRow>('SignedInUser', userFields)

export const SignedIn = view<IssuedToken, UserRow>('SignedIn', {
  ...accessTokenFields,
  user: [SignedInUser.schema, (_, user) => SignedInUser.toObject(user)],
})

export const Profile = view<UserRow>('Profile', profileFields)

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
})

export const ProfileChange = Type.Object(
  { email: Type.Optional(email), theme: Type.Optional(theme) },
  { title: 'ProfileChange', minProperties: 1, ...noExtraFields },
)

export const PasswordChange = Type.Object(
  { old_password: password, new_password: password },
  { title: 'PasswordChange', ...noExtraFields },
)

export const PasswordChanged = Type.Object(
  {
    message: Type.String(),
    ...Type.Partial(AccessToken.schema).properties,
  },
  { title: 'PasswordChanged', ...noExtraFields },
)

export const NewUser = Type.Object(
  {
    username: Type.String({ maxLength: USERNAME_CHARS_MAX }),
    email,
    password,
    role: Type.Optional(role),
    theme: Type.Optional(theme),
  },
  { title: 'NewUser', ...noExtraFields },
)

export const UserChange = Type.Object(
  {
    email: Type.Optional(email),
    role: Type.Optional(role),
    theme: Type.Optional(theme),
    is_active: Type.Optional(Type.Boolean()),
    password: Type.Optional(password),
  },
  { title: 'UserChange', minProperties: 1, ...noExtraFields },
)

export const RoleChange = Type.Object({ role }, { title: 'RoleChange', ...noExtraFields })

const isAllowed = Type.Boolean()
export const Permissions = Type.Object(
  {
    user_id: Type.Integer(),
    username: Type.String(),
    role,
    functions: Type.Object(
      {
        view_ips: isAllowed,
        allocate_ips: isAllowed,
        release_ips: isAllowed,
        manage_subnets: isAllowed,
        user_management: isAllowed,
        system_configuration: isAllowed,
        view_reports: isAllowed,
        export_data: isAllowed,
      },
      {
        title: 'OfficeFunctions',
        description: 'What the role allows.',
        ...noExtraFields,
      },
    ),
    permissions: Type.Array(Type.String({ examples: ['ipam:read'] })),
  },
  { title: 'Permissions', ...noExtraFields },
)

export const NewPermanentToken = Type.Object(
  {
    // `singleLineOptions` is one line of text, with a minimum and maximum length.
    description: Type.Optional(
      Type.String({ ...singleLineOptions(0, DESCRIPTION_CHARS_MAX), nullable: true }),
    ),
    ip_restrictions: Type.Optional(
      Type.Array(Type.String({ maxLength: 64, examples: ['10.0.0.0/8'] }), {
        maxItems: RESTRICTIONS_MAX,
        nullable: true,
        description: 'Addresses and CIDRs from which it may be used; empty: from anywhere.',
      }),
    ),
    // `expiryTimeSchema` is the schema of an expiry time.
    expires_at: Type.Optional(expiryTimeSchema('To the second; null or left out: never.')),
  },
  { title: 'NewPermanentToken', ...noExtraFields },
)

export const tokenId = (id: number) => `pt_${id}`

/** @returns null when the text cannot be an id. */
export function parseTokenId(text: string): number | null {
  return /^pt_[1-9]\d{0,14}$/.test(text) ? Number(text.slice('pt_'.length)) : null
}

export const tokenDetails: ViewFields<ApiToken, unknown> = {
  hint: [Type.String({ description: 'The start of the token.' }), ({ hint }) => hint],
  description: [stringOrNull, ({ description }) => description],
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
  ip_restrictions: [Type.Array(Type.String()), ({ addresses }) => addresses],
  created_at: timestampField(({ createdMs }) => createdMs),
}

const tokenFields: ViewFields<ApiToken, unknown> = {
  token_id: [Type.String({ examples: ['pt_1'] }), ({ id }) => tokenId(id)],
  ...tokenDetails,
  is_revoked: [
    Type.Boolean({ description: 'Always false: revoked tokens are not listed.' }),
    () => false,
  ],
}

export const PermanentToken = view<ApiToken>('PermanentToken', tokenFields)

/** The response to creating a token. The second argument is the token's secret text. */
export const CreatedPermanentToken = view<ApiToken, string>('MadePermanentToken', {
  token: [Type.String({ description: 'Shown only once.' }), (_, token) => token],
  ...tokenFields,
})

export const TokenOwner = Type.Object({
  user_id: Type.Optional({ ...userId, description: "Another user's id; admins only." }),
})
