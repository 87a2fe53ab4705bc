// An OpenID Connect provider: the authorization code flow with PKCE (OpenID Connect Core 3.1, RFC 7636).

import type * as OpenId from 'openid-client'
import { poolTurns } from '../../lib/index.js'
import {
  type Claims,
  claimAt,
  findUnmetClaim,
  identityOf,
  issuerForClaim,
  otherIdentitiesOf,
  type RequiredClaims,
  textsOf,
  verifiedClaimAt,
} from './claims.js'
import { type Identity, messagesOf, type Person, ProviderError, type Secret } from './person.js'

type SecretMethod = 'client_secret_post' | 'client_secret_basic'

export type OidcOptions = {
  readonly issuer: string
  readonly clientId: string
  readonly clientSecret: Secret
  readonly clientAuth: SecretMethod | 'auto'
  readonly label: string
  readonly scopes: string
  readonly usernameClaim: string
  readonly groupsClaim: string
  readonly subjectClaim: string
  readonly requiredClaims: RequiredClaims
  /** For each request to the provider. */
  readonly timeoutMs: number
  /** Sends the requests to the provider. The default is the global `fetch`. */
  readonly fetch?: OpenId.CustomFetch
}

/** What ties the provider's answer to the browser that asked. */
export type OidcChecks = {
  readonly state: string
  readonly nonce: string
  readonly verifier: string
}

/**
 * Keeps no metadata between sign-ins. They are rare, and so new keys and endpoints are in force at once, and a provider that
 * is down is noticed before the browser is sent there.
 */
export class OidcProvider {
  readonly label: string
  readonly #options: OidcOptions
  readonly #library: typeof OpenId
  #discovering: Promise<OpenId.ServerMetadata> | null = null
  /** How the provider last took the secret, so that not every sign-in leaves a failure in its log. */
  #accepted: SecretMethod | null = null

  /** Loads the library, but does not contact the provider: a node must start without it. */
  static async open(options: OidcOptions): Promise<OidcProvider> {
    return new OidcProvider(options, await import('openid-client'))
  }

  private constructor(options: OidcOptions, library: typeof OpenId) {
    this.label = options.label
    this.#options = options
    this.#library = library
  }

  /** @returns where to send the browser @throws ProviderError */
  async begin(callbackUrl: string): Promise<{ url: string; checks: OidcChecks }> {
    const library = this.#library
    const checks = {
      state: library.randomState(),
      nonce: library.randomNonce(),
      verifier: library.randomPKCECodeVerifier(),
    }
    try {
      // No secret is sent yet.
      const configuration = this.#configuration(await this.#discover(), library.None())
      const url = library.buildAuthorizationUrl(configuration, {
        redirect_uri: callbackUrl,
        scope: this.#options.scopes,
        state: checks.state,
        nonce: checks.nonce,
        code_challenge: await poolTurns.cryptography.run(() =>
          library.calculatePKCECodeChallenge(checks.verifier),
        ),
        code_challenge_method: 'S256',
      })
      return { url: url.href, checks }
    } catch (error) {
      throw providerError(error)
    }
  }

  /** @param answer the callback's URL with the provider's query @throws ProviderError */
  async finish(answer: URL, checks: OidcChecks): Promise<Person> {
    const { groupsClaim, usernameClaim, subjectClaim, requiredClaims } = this.#options
    try {
      const { configuration, tokens } = await this.#redeem(answer, checks)
      const idToken = tokens.claims() as OpenId.IDToken
      refuseGroupsPointer(idToken, groupsClaim)
      const needed = [groupsClaim, usernameClaim, subjectClaim, ...Object.keys(requiredClaims)]
      const isComplete = needed.every(name => claimAt(idToken, name) != null)
      const userInfo =
        isComplete || configuration.serverMetadata().userinfo_endpoint === undefined
          ? {}
          : await this.#library.fetchUserInfo(configuration, tokens.access_token, idToken.sub)
      const claims: Claims = { ...userInfo, ...idToken }
      refuseGroupsPointer(claims, groupsClaim)
      const [email = null] = textsOf(claims.email)
      return {
        identity: identityOf(claims, subjectClaim),
        otherIdentities: otherIdentitiesOf(claims, subjectClaim),
        username: textsOf(claimAt(claims, usernameClaim))[0] ?? email ?? idToken.sub,
        email: textsOf(verifiedClaimAt(claims, 'email'))[0] ?? null,
        groups: textsOf(verifiedClaimAt(claims, groupsClaim)),
        objection: findUnmetClaim(claims, requiredClaims),
      }
    } catch (error) {
      throw providerError(error)
    }
  }

  /** An admin who links a user to this provider gives the value of the subject claim. @returns the identity to store */
  identityToLink({ issuer, subject }: Identity): Identity {
    const isOurs =
      URL.canParse(issuer) && new URL(issuer).href === new URL(this.#options.issuer).href
    return { issuer: isOurs ? issuerForClaim(issuer, this.#options.subjectClaim) : issuer, subject }
  }

  /**
   * A provider lists the methods of all its clients, and may hold each to the one that it was registered with. It checks
   * the client before it uses up the code, so the other method can be tried, at the same endpoint.
   */
  async #redeem(answer: URL, checks: OidcChecks) {
    const library = this.#library
    const server = await this.#discover()
    let refusal: unknown
    for (const method of this.#methodsFor(server)) {
      const send =
        method === 'client_secret_post' ? library.ClientSecretPost : library.ClientSecretBasic
      const configuration = this.#configuration(server, send(this.#options.clientSecret.value))
      try {
        const tokens = await library.authorizationCodeGrant(configuration, answer, {
          expectedState: checks.state,
          expectedNonce: checks.nonce,
          pkceCodeVerifier: checks.verifier,
          idTokenExpected: true,
        })
        this.#accepted = method
        return { configuration, tokens }
      } catch (error) {
        if (!isClientRefused(error)) throw error
        refusal ??= error
      }
    }
    throw refusal
  }

  /** @returns at least one, in the order in which to try them */
  #methodsFor(server: OpenId.ServerMetadata): SecretMethod[] {
    const { clientAuth } = this.#options
    if (clientAuth !== 'auto') return [clientAuth]
    // Basic is the standard's default, but providers disagree on how it is encoded.
    const both: SecretMethod[] = ['client_secret_post', 'client_secret_basic']
    const listed = both.filter(one => server.token_endpoint_auth_methods_supported?.includes(one))
    const methods = listed.length > 0 ? listed : both.reverse()
    return methods[1] === this.#accepted ? methods.reverse() : methods
  }

  #discover(): Promise<OpenId.ServerMetadata> {
    const { issuer, clientId, timeoutMs, fetch } = this.#options
    const settings = {
      execute: this.#allowances(),
      timeout: timeoutMs / 1000,
      ...(fetch && { [this.#library.customFetch]: fetch }),
    }
    // Anybody can begin a sign-in, so those that coincide share one request.
    this.#discovering ??= this.#library
      .discovery(new URL(issuer), clientId, undefined, undefined, settings)
      .then(found => found.serverMetadata())
      .finally(() => {
        this.#discovering = null
      })
    return this.#discovering
  }

  #configuration(
    server: OpenId.ServerMetadata,
    authentication: OpenId.ClientAuth,
  ): OpenId.Configuration {
    const library = this.#library
    const { clientId, timeoutMs, fetch } = this.#options
    const configuration = new library.Configuration(server, clientId, undefined, authentication)
    configuration.timeout = timeoutMs / 1000
    if (fetch) configuration[library.customFetch] = fetch
    for (const apply of [...this.#allowances(), library.enableNonRepudiationChecks])
      apply(configuration)
    return configuration
  }

  /** The options allow plain HTTP only on this machine. */
  #allowances(): ((configuration: OpenId.Configuration) => void)[] {
    const isPlain = new URL(this.#options.issuer).protocol === 'http:'
    return isPlain ? [this.#library.allowInsecureRequests] : []
  }
}

/** RFC 6749, 5.2. An error in the callback's query has no status. */
function isClientRefused(error: unknown): boolean {
  const { status, error: answer } = error as Claims
  return status === 401 || (status === 400 && answer === 'invalid_client')
}

/** Above 200 groups, Entra ID only says where they could be fetched. That must not pass for having no groups. */
function refuseGroupsPointer(claims: Claims, groupsClaim: string): void {
  const isPointer =
    claimAt(claims, `_claim_names.${groupsClaim}`) !== undefined ||
    (groupsClaim === 'groups' && claims.hasgroups !== undefined)
  if (isPointer && claimAt(claims, groupsClaim) === undefined)
    throw new ProviderError(
      'groups-left-out',
      `subject ${claims.sub} has a pointer instead of the claim ${groupsClaim}`,
    )
}

function providerError(error: unknown): ProviderError {
  if (error instanceof ProviderError) return error
  const { code, cause, status, error: answer, error_description: description } = error as Claims
  const httpStatus = Number(cause instanceof Response ? cause.status : status)
  const message = [messagesOf(error), httpStatus, answer, description].filter(Boolean).join(': ')
  // `fetch` throws a TypeError when it gets no answer.
  const isDown = error instanceof TypeError || code === 'OAUTH_TIMEOUT' || httpStatus >= 500
  return new ProviderError(isDown ? 'provider-unreachable' : 'provider-refused', message)
}
