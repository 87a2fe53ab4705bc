// Test harness for the `/api` endpoints (called the "office" API in the code): a server with a signing key and users
// who can sign in.

import type { Test } from 'tap'
import { makeSigningKey, systemRandom } from '../../../src/auth/index.js'
import type { HttpOptions } from '../../../src/http/index.js'
import type { Role, User } from '../../../src/ledger/index.js'
import type { ServiceOptions } from '../../../src/service/index.js'
import { openGateway, type StoreGateway } from '../../support/store-gateway.js'
import { Harness, type Reply } from '../harness.js'

export const PASSWORD = 'correct horse battery'

/** Wraps the HTTP harness with helpers to add users, sign in and send authenticated requests. */
export class OfficeHarness {
  constructor(readonly harness: Harness) {}

  get identities() {
    return this.harness.gateway.store.reads.identities()
  }

  /** Adds a user with `PASSWORD`, directly in the ledger rather than over HTTP. */
  async addUser(username: string, role: Role): Promise<User> {
    const passwordHash = await this.harness.hasher.hash(PASSWORD)
    const email = `${username}@example.com`
    this.harness.gateway.apply({
      type: 'user.create',
      username,
      email,
      role,
      theme: 'light',
      passwordHash,
    })
    return this.user(username)
  }

  user(username: string): User {
    const user = this.identities.userNamed(username)
    if (user === null) throw new Error(`no user is called ${username}`)
    return user
  }

  login(username: string, password = PASSWORD, headers = {}): Promise<Reply> {
    return this.harness.call('POST', '/api/auth/login', { username, password }, headers)
  }

  /** Signs in and returns the access token. */
  async token(username: string): Promise<string> {
    const { json, text } = await this.login(username)
    if (typeof json?.access_token !== 'string') throw new Error(`no token: ${text}`)
    return json.access_token
  }

  /** Creates a permanent (API) token for the owner of the access token. */
  async createPermanentToken(
    token: string,
    body: object = {},
  ): Promise<{ token: string; token_id: string }> {
    return (await this.callWithToken(token, 'POST', '/api/auth/permanent-tokens', body)).json
  }

  /** Sends a request with a bearer token. */
  callWithToken(
    token: string,
    method: string,
    path: string,
    body?: unknown,
    headers = {},
  ): Promise<Reply> {
    return this.harness.call(method, path, body, { authorization: `Bearer ${token}`, ...headers })
  }
}

/** Starts a server with the users admin, manager and reader (role "user"), each with `PASSWORD`. */
export async function startOffice(
  t: Test,
  options: Partial<HttpOptions & ServiceOptions> = {},
  harness?: Harness,
): Promise<OfficeHarness> {
  harness ??= new Harness(await openGateway(t))
  const office = new OfficeHarness(await harness.start(options))
  t.teardown(() => office.harness.server.close())
  rotateKey(office.harness)
  await office.addUser('admin', 'admin')
  await office.addUser('manager', 'manager')
  await office.addUser('reader', 'user')
  return office
}

/** Installs a new key for signing access tokens. Tokens signed with earlier keys stop working at once. */
export function rotateKey({ gateway }: { readonly gateway: StoreGateway }): void {
  const key = makeSigningKey(systemRandom)
  gateway.apply({ type: 'signing-key.rotate', ...key, keepMs: 0, onlyFirst: false })
}

/** The status and error code of an `/api` error response, such as "404 RESOURCE_NOT_FOUND". */
export function statusAndCode({ status, json }: Reply): string {
  return `${status} ${json?.error?.code}`
}
