// Signs in, and makes, lists and revokes tokens. Members can do so only under /api/v1, older servers only under /api.
// Answers keep the fields of /api, which scripts read.
import type { Api, Client } from '../../../client/index.js'
import { isUnknownPath } from '../../api.js'
import { readPassword } from '../../connection/password.js'
import type { ProcessIo } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'

const PATH = '/api/v1/tokens'
const OLD_PATH = '/api/auth/permanent-tokens'

export type Token = Api.PermanentToken & Partial<Api.Token>

/** @returns a client with an access token */
export async function signIn(client: Client, username: string, io: ProcessIo): Promise<Client> {
  const password = await readPassword(io, `Password for ${username}`)
  const { access_token: token } = await client.withToken(null).call({
    method: 'POST',
    path: '/api/auth/login',
    body: { username, password },
  })
  return client.withToken(token)
}

export function createToken(
  client: Client,
  body: Api.NewToken,
): Promise<Token & { token: string }> {
  return client.call({ method: 'POST', path: PATH, body }).then(withOldFields, error => {
    requireOldServer(error, body.user, body.scopes, body.level)
    return client.call({ method: 'POST', path: OLD_PATH, body })
  })
}

/** @param user default: the caller */
export function listTokens(client: Client, user?: string): Promise<readonly Token[]> {
  return client.call({ method: 'GET', path: PATH, query: { user } }).then(
    tokens => tokens.map(withOldFields),
    async error => {
      requireOldServer(error, user)
      return (await client.call({ method: 'GET', path: OLD_PATH })).data
    },
  )
}

export async function revokeToken(client: Client, id: string): Promise<void> {
  await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } }).catch(error => {
    requireOldServer(error)
    return client.call({ method: 'DELETE', path: `${OLD_PATH}/{id}`, params: { id } })
  })
}

function withOldFields<Answer extends Api.Token>(token: Answer) {
  return { ...token, token_id: token.id, is_revoked: false }
}

/** Rethrows any other error. @param newOptions an older server must not be asked if one is set, as it might ignore it */
function requireOldServer(error: unknown, ...newOptions: readonly unknown[]): void {
  if (!isUnknownPath(error)) throw error
  if (newOptions.some(option => option !== undefined))
    throw new CommandError(
      'this server is too old for --scope, --level and --for',
      exitCodes.refused,
    )
}
