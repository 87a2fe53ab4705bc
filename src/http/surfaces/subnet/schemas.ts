// Request and response schemas for users and tokens. A view defines a response: for each field, its schema and a
// function that reads its value.

import { Type } from '@sinclair/typebox'
import type { ApiToken, User as UserRow } from '../../../ledger/index.js'
import type { IssuedToken } from '../../../service/index.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { type ViewFields, view } from '../../answer/view.js'
import { tokenDetails, tokenId } from '../../resources/tokens.js'
import {
  email,
  profileFields,
  revisionField,
  role,
  theme,
  userFields,
} from '../../resources/users.js'

const USERNAME_CHARS_MAX = 256
const PASSWORD_CHARS_MAX = 512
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

const SignedInUser = view<UserRow>('SignedInUser', userFields)

export const SignedIn = view<IssuedToken, UserRow>('SignedIn', {
  ...accessTokenFields,
  user: [SignedInUser.schema, (_, user) => SignedInUser.toObject(user)],
})

export const Profile = view<UserRow>('Profile', { ...profileFields, ...revisionField })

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
