// Sign-in through OpenID Connect. No node remembers one that is under way: the browser carries it, sealed.
import type { IssuedToken, OidcChecks } from '../../auth/index.js'
import { isSealed, type ProviderIdentity } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { ServiceRefused } from '../refusals.js'
import type { Service } from '../service.js'
import { admit, fromProvider, refusedSignIn } from './provider-sign-in.js'
import { issueToken, prepareSignIn } from './sign-in.js'

/** The time that people have at the provider, second factor included. */
export const OIDC_FLOW_SECONDS = 600
const FLOW_PURPOSE = 'oidc-flow'

export type OidcFlow = OidcChecks & { readonly returnUrl: string; readonly expiresMs: number }

/** @returns the name of the provider; null if there is none */
export function oidcLabel(service: Service): string | null {
  return service.internal.identity.providers?.oidc?.label ?? null
}

/** @returns the identity under which a sign-in finds the user whom an admin links to this issuer and subject */
export function identityToLink(service: Service, given: ProviderIdentity): ProviderIdentity {
  return service.internal.identity.providers?.oidc?.identityToLink(given) ?? given
}

/** @returns the provider's page, and the sealed flow @throws ServiceRefused */
export async function beginOidcSignIn(
  access: Access,
  { callbackUrl, returnUrl }: { readonly callbackUrl: string; readonly returnUrl: string },
): Promise<{ readonly url: string; readonly sealedFlow: string }> {
  const { service } = access
  const { url, checks } = await fromProvider(access, requireOidc(service).oidc.begin(callbackUrl))
  const flow: OidcFlow = {
    ...checks,
    returnUrl,
    expiresMs: service.nowMs() + OIDC_FLOW_SECONDS * 1000,
  }
  return {
    url,
    sealedFlow: service.internal.identity.sealer.seal(JSON.stringify(flow), FLOW_PURPOSE),
  }
}

/** @param state from the provider's answer @throws ServiceRefused unless this browser began that sign-in, and in time */
export function openOidcFlow(
  access: Access,
  sealedFlow: string | null,
  state: string | null,
): OidcFlow {
  const { service } = access
  requireOidc(service)
  const expired = (detail: string) => refusedSignIn(access, { code: 'sign-in-expired' }, { detail })
  // The sealer would return text that was never sealed as it is.
  if (sealedFlow === null || !isSealed(sealedFlow))
    throw expired('the browser has no sign-in under way')
  const text = service.internal.identity.sealer.open(sealedFlow, FLOW_PURPOSE)
  if (text === null) throw expired('the cookie is not from this cluster')
  const flow = JSON.parse(text) as OidcFlow
  if (flow.state !== state) throw expired('the answer belongs to another sign-in')
  if (flow.expiresMs <= service.nowMs()) throw expired('it took too long')
  return flow
}

/** The provider accepts its code once, so a repeated answer fails on every node. @throws as `admit` */
export async function finishOidcSignIn(
  access: Access,
  flow: OidcFlow,
  answer: URL,
): Promise<IssuedToken> {
  const { oidc, rules } = requireOidc(access.service)
  const person = await fromProvider(access, oidc.finish(answer, flow))
  await prepareSignIn(access)
  return issueToken(access, await admit(access, rules, person, ''))
}

function requireOidc(service: Service) {
  const { providers } = service.internal.identity
  if (providers?.oidc == null) throw new ServiceRefused({ code: 'no-provider' })
  return { oidc: providers.oidc, rules: providers.rules }
}
