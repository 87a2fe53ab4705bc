// Signs in, and makes, lists and revokes tokens. Answers keep `token_id` and `is_revoked`, which scripts read.
import type { Api, Client } from '../../../client/index.js'
import { readPassword } from '../../connection/password.js'
import type { ProcessIo } from '../../context.js'

const PATH = '/api/v1/tokens'

export type Token = Api.Token & { readonly token_id: string; readonly is_revoked: boolean }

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

export async function createToken(
  client: Client,
  body: Api.NewToken,
): Promise<Token & { token: string }> {
  return withScriptFields(await client.call({ method: 'POST', path: PATH, body }))
}

/** @param user default: the caller */
export async function listTokens(client: Client, user?: string): Promise<readonly Token[]> {
  return (await client.call({ method: 'GET', path: PATH, query: { user } })).map(withScriptFields)
}

export async function revokeToken(client: Client, id: string): Promise<void> {
  await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
}

function withScriptFields<Answer extends Api.Token>(token: Answer): Answer & Token {
  return { ...token, token_id: token.id, is_revoked: false }
}
