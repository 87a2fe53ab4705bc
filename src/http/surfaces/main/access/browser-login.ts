// /api/v1/logins: `ipam login`. The command line gets a token that does not work yet, and its hash in two parts: a link,
// and a code to type. Whoever confirms with both becomes the token's user: a person in the console, or the command line
// itself after it has signed in with a password. Nothing is stored until then, so any node can serve each step.
import { createHash } from 'node:crypto'
import { type Static, Type } from '@sinclair/typebox'
import { callerOf, requireAccessToken } from '../../../access/authorize.js'
import { ApiError } from '../../../answer/api-error.js'
import { publicUrlOf } from '../../../answer/public-url.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { noStoreHeaders } from '../../../answer/send.js'
import { submit } from '../../../commands/submit.js'
import { tokenExpiry } from '../../../commands/token-expiry.js'
import { defineRoute, type Route } from '../../../route.js'

const tag = 'Tokens'
const DAY_MS = 86_400_000
/** Hexadecimal digits of the hash that only the code has. */
const CODE_CHARS = 10
/** Enough to catch a typo, yet a million codes fit each link. */
const CHECK_CHARS = 5

const terms = {
  machine: Type.String({ pattern: '^[\\w.-]{1,64}$', description: 'Its host name.' }),
  days: Type.Integer({ minimum: 1, maximum: 36_500, description: 'How long the token lasts.' }),
}
const NewLogin = Type.Object(terms, { title: 'NewLogin', ...noExtraFields })
const Login = Type.Object(
  { token: Type.String(), link: Type.String(), code: Type.String() },
  { title: 'Login', ...noExtraFields },
)
const LoginConfirmation = Type.Object(
  {
    ...terms,
    request: Type.String({
      pattern: '^ipam_\\w{4}-[0-9a-f]{54}-[0-9a-f]{5}$',
      description: 'From the link, like `machine` and `days`.',
    }),
    code: Type.String({ maxLength: 32 }),
  },
  { title: 'LoginConfirmation', ...noExtraFields },
)

type Terms = Static<typeof NewLogin>
type Pending = { readonly hint: string; readonly hashHex: string }

const exampleTerms = { machine: 'laptop', days: 90 }

const beginLogin = defineRoute({
  method: 'POST',
  paths: ['/api/v1/logins'],
  id: 'beginLogin',
  tag,
  summary: 'Get a token that works once somebody confirms it in the console',
  permission: 'open',
  body: NewLogin,
  example: exampleTerms,
  answers: { 200: { description: 'Show link and code; keep the token secret.', schema: Login } },
  handle: async (call, { body }) => {
    const { text: token, hash, hint } = call.app.service.secrets.newApiToken()
    const hashHex = Buffer.from(hash, 'base64url').toString('hex')
    const { request, code } = split({ hint, hashHex }, body)
    const query = new URLSearchParams({ machine: body.machine, days: String(body.days), request })
    const link = `${publicUrlOf(call)}/ui/confirm-login?${query}`
    return { status: 200, body: JSON.stringify({ token, link, code }), headers: noStoreHeaders }
  },
})

const confirmLogin = defineRoute({
  method: 'POST',
  paths: ['/api/v1/logins/confirm'],
  id: 'confirmLogin',
  tag,
  summary: 'Make the token of such a login your own',
  description: 'Unlike other tokens, it ends when your password changes.',
  permission: 'read',
  scoped: true,
  signedIn: true,
  body: LoginConfirmation,
  example: {
    ...exampleTerms,
    ...split({ hint: 'ipam_0000', hashHex: '0'.repeat(64) }, exampleTerms),
  },
  answers: { 204: { description: 'The token works.' } },
  handle: async (call, { body }) => {
    const { user, principal } = callerOf(call)
    requireAccessToken(principal.kind)
    const { hint, hashHex } = join(body)
    const { headers } = await submit(
      call,
      {
        type: 'api-token.create',
        userId: user.id,
        description: `ipam login on ${body.machine}`,
        hash: Buffer.from(hashHex, 'hex').toString('base64url'),
        hint,
        addresses: [],
        ...tokenExpiry(call.app, call.app.nowMs() + body.days * DAY_MS),
        isLogin: true,
      },
      body,
    )
    return { status: 204, body: null, headers }
  },
})

function split({ hint, hashHex }: Pending, { machine, days }: Terms) {
  const check = createHash('sha256').update([hint, hashHex, machine, days].join(' ')).digest('hex')
  return {
    request: [hint, hashHex.slice(CODE_CHARS), check.slice(0, CHECK_CHARS)].join('-'),
    code: `${hashHex.slice(0, CODE_CHARS / 2)}-${hashHex.slice(CODE_CHARS / 2, CODE_CHARS)}`,
  }
}

/** @throws ApiError 422 */
function join(body: Static<typeof LoginConfirmation>): Pending {
  const [hint = '', rest] = body.request.split('-')
  const pending = { hint, hashHex: body.code.replace(/[\s-]/g, '').toLowerCase() + rest }
  const isWhole = /^[0-9a-f]{64}$/.test(pending.hashHex)
  if (isWhole && split(pending, body).request === body.request) return pending
  const message = 'This is not the code that the command line shows with this link.'
  throw new ApiError(422, 'wrong-code', message, { field: 'code' })
}

export const browserLoginRoutes: readonly Route[] = [beginLogin, confirmLogin]
