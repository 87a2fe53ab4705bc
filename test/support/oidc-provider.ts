// Runs npm's oidc-provider on loopback, with people whom a test can change, and bad days that it can switch on.
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import Provider from 'oidc-provider'
import { freePorts } from './processes.js'

export const CLIENT = { client_id: 'ipam', client_secret: 'a secret + of the client' }
const LOGIN_PAGE =
  '<!doctype html><title>Provider</title><form><input name="login" aria-label="Login"><button>Continue</button></form>'

export class TestProvider {
  /** Claims by subject. */
  readonly people = new Map<string, object>()
  state: 'up' | 'down' | 'silent' = 'up'
  /** Holds the client to one way of sending its secret, as Authelia does. oidc-provider itself takes either. */
  registeredFor: string | null = null
  /** How the secret came, for each request for tokens. */
  readonly secretMethods: string[] = []
  #provider: Provider
  readonly #server = createServer((request, response) => void this.#answer(request, response))

  static async start(publicUrl: string): Promise<TestProvider> {
    const [port] = await freePorts(1)
    // To a browser, localhost is another site than 127.0.0.1, as a real provider is.
    const started = new TestProvider(`http://localhost:${port}`, publicUrl)
    await once(started.#server.listen(port, '127.0.0.1'), 'listening')
    return started
  }

  private constructor(
    readonly issuer: string,
    readonly publicUrl: string,
  ) {
    this.#provider = this.#withNewKey(true)
  }

  /** The options of a node that trusts it. */
  get environment(): { readonly [name: string]: string } {
    return {
      IPAM_HTTP_PUBLIC_URL: this.publicUrl,
      IPAM_AUTH_OIDC_ISSUER: this.issuer,
      IPAM_AUTH_OIDC_CLIENT_ID: CLIENT.client_id,
      IPAM_AUTH_OIDC_LABEL: 'Example staff',
      IPAM_OIDC_CLIENT_SECRET: CLIENT.client_secret,
    }
  }

  /** Signs with a new key from now on. @param claimsIn where the groups and the name are told */
  renew(claimsIn: 'userinfo' | 'id-token'): void {
    this.#provider = this.#withNewKey(claimsIn === 'userinfo')
  }

  stop(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }

  #withNewKey(conformIdTokenClaims: boolean): Provider {
    const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey
    return new Provider(this.issuer, {
      clients: [{ ...CLIENT, redirect_uris: [`${this.publicUrl}/api/v1/session/oidc/callback`] }],
      jwks: { keys: [{ ...key.export({ format: 'jwk' }), kid: randomUUID() }] },
      cookies: { keys: ['for tests only'] },
      claims: {
        email: ['email'],
        profile: ['preferred_username', 'groups', 'hasgroups', 'oid', 'hd'],
      },
      conformIdTokenClaims,
      pkce: { required: () => true },
      // Its own pages load fonts from the internet.
      features: { devInteractions: { enabled: false } },
      ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
      findAccount: (_context, sub) => ({
        accountId: sub,
        claims: () => ({ sub, ...this.people.get(sub) }),
      }),
    })
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    if (this.state === 'silent') return
    if (this.state === 'down') return request.socket.destroy()
    const provider = this.#provider
    const url = new URL(request.url ?? '', this.issuer)
    if (url.pathname === '/token') {
      const method = request.headers.authorization ? 'client_secret_basic' : 'client_secret_post'
      this.secretMethods.push(method)
      if (method !== (this.registeredFor ?? method))
        return response
          .writeHead(401, { 'Content-Type': 'application/json' })
          .end('{"error":"invalid_client"}')
    }
    if (!url.pathname.startsWith('/interaction/')) return provider.callback()(request, response)
    const accountId = url.searchParams.get('login')
    if (accountId === null) return response.setHeader('Content-Type', 'text/html').end(LOGIN_PAGE)
    if (!this.people.has(accountId))
      return provider.interactionFinished(request, response, { error: 'access_denied' })
    const grant = new provider.Grant({ accountId, clientId: CLIENT.client_id })
    grant.addOIDCScope('openid profile email')
    const result = { login: { accountId }, consent: { grantId: await grant.save() } }
    return provider.interactionFinished(request, response, result)
  }
}
