// Error responses for missing and invalid tokens (RFC 6750, 3).
import type { TokenFault } from '../../service/index.js'
import { ApiError } from '../answer/api-error.js'
import type { Permission } from '../route.js'

export const tokenErrors: {
  readonly [Code in TokenFault]: {
    readonly english: string
    readonly chinese: string
  }
} = {
  'token-malformed': {
    english: 'The Authorization header does not contain a token from this server.',
    chinese: 'Token格式不正确',
  },
  'token-invalid': { english: 'The token is not valid.', chinese: 'Token无效' },
  'token-expired': { english: 'The token has expired; sign in again.', chinese: 'Token已过期' },
  'token-revoked': {
    english: 'The token was revoked, or the password has changed since; sign in again.',
    chinese: 'Token已失效，请重新登录',
  },
  'user-inactive': {
    english: 'The user of this token was deactivated.',
    chinese: '用户已被停用',
  },
  'address-not-allowed': {
    english: 'This token may not be used from here.',
    chinese: '该令牌不允许从此地址使用',
  },
}

/** The detailed reason is only logged, not sent to the client. */
export function tokenError(code: TokenFault): ApiError {
  return new ApiError(code === 'address-not-allowed' ? 403 : 401, code, tokenErrors[code].english)
}

const PROXY_NOTE =
  ' It came through a proxy, and this node is open only to its own machine. To let all clients in without a token, set auth.core: open.'

export function unauthorized(permission: Permission, isForProxy = false): ApiError {
  return new ApiError(
    401,
    'unauthorized',
    `Authentication required: this request needs a valid token (Authorization: Bearer …).${isForProxy ? PROXY_NOTE : ''}`,
    { permission },
  )
}

/** Some firewalls send their password only when they are asked for it. */
export const BASIC_CHALLENGE = ['WWW-Authenticate', 'Basic realm="ipam"'] as const

const REALM = 'Bearer realm="ipam"'
/** For these errors, WWW-Authenticate has no error code, as no token was sent. */
const reasonsWithoutToken: ReadonlySet<string> = new Set(['unauthorized', 'invalid-credentials'])

/** The WWW-Authenticate header for a 401 (RFC 9110, 15.5.2); for a 403, it names the required permission. */
export function wwwAuthenticateHeader({ status, reason, fields }: ApiError): readonly string[] {
  if (status === 401)
    return [
      'WWW-Authenticate',
      reasonsWithoutToken.has(reason) ? REALM : `${REALM}, error="invalid_token"`,
    ]
  if (reason !== 'not-permitted') return []
  const scope = `scope="ipam:${fields.permission}"`
  return ['WWW-Authenticate', `${REALM}, error="insufficient_scope", ${scope}`]
}
