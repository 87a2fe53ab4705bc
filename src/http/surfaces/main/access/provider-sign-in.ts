// /api/v1/session/oidc: the two addresses through which a browser passes to sign in at the identity provider.
import { Type } from '@sinclair/typebox'
import {
  beginOidcSignIn,
  finishOidcSignIn,
  GatewayError,
  OIDC_FLOW_SECONDS,
  oidcLabel,
  openOidcFlow,
  Refused,
  refusedSignIn,
  ServiceRefused,
} from '../../../../service/index.js'
import { flowCookieOf, flowHeaders, sessionHeaders } from '../../../access/session-cookie.js'
import { publicUrlOf } from '../../../answer/public-url.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'

const tag = 'Sign-in'
const BEGIN_PATH = '/api/v1/session/oidc'
const CALLBACK_PATH = `${BEGIN_PATH}/callback`
/** It must fit into a cookie. */
const RETURN_URL_CHARS_MAX = 2000

export const SessionProvider = Type.Object(
  {
    label: Type.String(),
    url: Type.String({ description: 'Where a browser begins to sign in.' }),
  },
  { title: 'SessionProvider', ...noExtraFields },
)

/** The URL is absolute, since the cookie must be set under the host name to which the provider returns. */
export function presentProvider(call: Call): { label: string; url: string } | null {
  const label = oidcLabel(call.app.service)
  return label === null ? null : { label, url: publicUrlOf(call) + BEGIN_PATH }
}

const begin = defineRoute({
  method: 'GET',
  paths: [BEGIN_PATH],
  id: 'beginProviderSignIn',
  tag,
  summary: 'Send this browser to the identity provider',
  description: 'Answers 404 if no OpenID Connect provider is configured.',
  permission: 'open',
  query: Type.Object({
    return_to: Type.Optional(
      Type.String({ description: 'A path of this server. Default: the console.' }),
    ),
  }),
  answers: {
    303: { description: 'To the provider; if it is down, back with `sign_in_error`.' },
  },
  handle: async call => {
    const returnUrl = returnUrlOf(call, queryOf(call).get('return_to') || null)
    const callbackUrl = publicUrlOf(call) + CALLBACK_PATH
    try {
      const { url, sealedFlow } = await beginOidcSignIn(call.access, { callbackUrl, returnUrl })
      return redirect(url, flowHeaders(call, sealedFlow, OIDC_FLOW_SECONDS))
    } catch (error) {
      return redirectWithReason(returnUrl, error)
    }
  },
})

const finish = defineRoute({
  method: 'GET',
  paths: [CALLBACK_PATH],
  id: 'finishProviderSignIn',
  tag,
  summary: "Take the identity provider's answer, and sign in",
  description: 'Register this address at the provider as the redirect URI.',
  permission: 'open',
  answers: {
    303: {
      description: 'To the page where the sign-in began: signed in, or with `sign_in_error`.',
    },
  },
  handle: async call => {
    const answer = new URL(publicUrlOf(call) + CALLBACK_PATH)
    answer.search = queryOf(call).toString()
    let returnUrl = returnUrlOf(call, null)
    try {
      const flow = openOidcFlow(call.access, flowCookieOf(call), answer.searchParams.get('state'))
      returnUrl = flow.returnUrl
      call.addHeaders(...flowHeaders(call, '', 0))
      return redirect(
        returnUrl,
        sessionHeaders(call, await finishOidcSignIn(call.access, flow, answer)),
      )
    } catch (error) {
      return redirectWithReason(returnUrl, error)
    }
  },
})

/** The query of a route that needs no token is not parsed for it. */
function queryOf(call: Call): URLSearchParams {
  return new URL(call.request.url ?? '', publicUrlOf(call)).searchParams
}

/** The path is resolved as a browser would, which also takes `//host` and `/\host` for another host. */
function returnUrlOf(call: Call, path: string | null): string {
  const root = new URL(`${publicUrlOf(call)}/`).href
  if (path === null) return `${root}ui/`
  const url = path.startsWith('/') && URL.canParse(path, root) ? new URL(path, root).href : ''
  if (url.startsWith(root) && url.length <= RETURN_URL_CHARS_MAX) return url
  throw refusedSignIn(
    call.access,
    { code: 'foreign-return-path' },
    { path: path.slice(0, RETURN_URL_CHARS_MAX) },
  )
}

/** A person is looking, so the console words the reason. Only its code travels in the URL. */
function redirectWithReason(returnUrl: string, error: unknown): Answer {
  const isRefusal = error instanceof ServiceRefused || error instanceof Refused
  const reason = isRefusal ? error.refusal.code : error instanceof GatewayError ? error.code : null
  if (reason === null || reason === 'no-provider') throw error
  const url = new URL(returnUrl)
  url.searchParams.set('sign_in_error', reason)
  return redirect(url.href, [])
}

function redirect(url: string, headers: readonly string[]): Answer {
  return {
    status: 303,
    body: null,
    headers: ['Location', url, 'Cache-Control', 'no-store', ...headers],
  }
}

export const providerSignInRoutes: readonly Route[] = [begin, finish]
