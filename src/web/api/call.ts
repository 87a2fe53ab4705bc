// The HTTP client. It retries while the node is unavailable and prompts for sign-in when the session has expired.

import { t } from '../ui/i18n'
import { currentLocation } from '../ui/route'
import type { Action } from './action'
import { queryClient } from './client'
import { syncClock } from './clock'
import { recordFirstRevision } from './first-revision'
import { randomId } from './random-id'
import { Refusal, refusalOf } from './refusal'
import {
  apiBase,
  type Checked,
  type DryRunPath,
  type Method,
  type OnlyKnown,
  type Path,
  type Read,
  type Request,
  type Target,
  urlOf,
  withQuery,
} from './request'
import { makeStore } from './store'
import { currentSubmission, keepingSubmission } from './submission'
import type { Answer, Api } from './types'
import { isUnavailable, readUnavailable } from './unavailable'
import { collectWarnings, type Warning, warningsOf } from './warnings'

export { Refusal } from './refusal'

/** Why requests are stalled: the node is unreachable (`silent`), or it responds but cannot serve them (`undecided`). */
export const connectionProblem = makeStore<'silent' | 'undecided' | null>(null)
/** Whether the cluster has no leader. Reads then take this node's last known state, and writes are not retried. */
export const hasNoMajority = makeStore(false)
/** Whether the node is building its search index. Only searches wait for it. */
export const indexing = makeStore(false)

/** Time of the last user input. Background requests must not keep the session alive. */
let lastInputAt = 0
const IDLE_MS = 60_000
for (const event of ['pointerdown', 'keydown'])
  addEventListener(event, () => (lastInputAt = performance.now()), { capture: true, passive: true })

/** Set while a request waits for sign-in. Call it when the user signs in or cancels. */
export const pendingSignIn = makeStore<((isSignedIn: boolean) => void) | null>(null)
let signInResult: Promise<boolean> | null = null

/** @returns whether the user signed in */
export function askForSignIn(): Promise<boolean> {
  signInResult ??= new Promise<boolean>(resolve => pendingSignIn.set(resolve)).finally(() => {
    signInResult = null
    pendingSignIn.set(null)
  })
  return signInResult
}

export type CallOptions = {
  readonly signal?: AbortSignal
  /** The action that this write is a part of. */
  readonly action?: Action | undefined
  /** For requests that manage the session itself: a 401 goes to the caller instead of prompting for sign-in. */
  readonly isSessionRequest?: boolean
  /** Apply only if the resource is still at this revision. Null if it has none, or if the write does not depend on it. */
  readonly ifMatch?: number | null
  /** Do not retry if the cluster is unavailable. */
  readonly skipsRetry?: boolean
  /** What to say, instead of retrying, once the node has waited in vain for a majority. */
  readonly withoutMajority?: string
}

/** An edit must say which revision it is based on, so that it cannot overwrite a newer one by oversight. */
type OptionsFor<M extends Method> = [M] extends ['PATCH' | 'PUT']
  ? [options: CallOptions & { readonly ifMatch: number | null }]
  : [options?: CallOptions]

const RETRY_MS = [300, 700, 1500, 3000]
/** These concern only the node that is asked, and take no read level. */
const LOCAL_PATH = /^\/api\/v1\/(session|cluster)/
/** How long a request waits for a leader that is known to be missing. */
const NO_MAJORITY_TIMEOUT_SECONDS = 2

/** Sends a request and returns its JSON body. Retries share an idempotency key, so a write is applied only once. */
export async function call<
  M extends Method,
  P extends Path<M>,
  InBody extends string = never,
  InQuery extends string = never,
>(
  request: Request<M, P> & OnlyKnown<M, P, InBody, InQuery>,
  ...given: OptionsFor<NoInfer<M>>
): Promise<Answer<M, P>> {
  const options: CallOptions = given[0] ?? {}
  const response = await fetchWithRetry(request as Checked, options)
  const answer = await readBody<Answer<M, P>>(response)
  if (!isChange(request as Checked)) return answer
  collectWarnings(response, answer)
  options.action?.noteResponse(response, warningsOf(response, answer))
  return withWarningsOf(response, answer)
}

/** Adds the warnings that came in a header to an object, so that callers find them in one place. */
function withWarningsOf<Body>(response: Response, body: Body): Body {
  const warnings = warningsOf(response, body)
  const isObject = typeof body === 'object' && body !== null && !Array.isArray(body)
  return isObject && warnings.length > 0 ? { ...body, warnings } : body
}

/** Asks what a write would do. Its warnings stand in its preview, as nothing has happened yet. */
export async function callDryRun<
  M extends Method,
  P extends DryRunPath<M>,
  InBody extends string = never,
  InQuery extends string = never,
>(
  request: Request<M, P> & OnlyKnown<M, P, InBody, InQuery>,
  options: CallOptions = {},
): Promise<Api.DryRun> {
  const { query, ...rest } = request as Checked
  const response = await fetchWithRetry({ ...rest, query: { ...query, dry_run: true } }, options)
  return withWarningsOf(response, await readBody<Api.DryRun>(response))
}

/** GETs an answer that previews a change, with the warnings that the change would give. */
export async function callWithWarnings<P extends Path<'GET'>>(
  request: Read<P>,
  options: CallOptions = {},
): Promise<{ readonly answer: Answer<'GET', P>; readonly warnings: readonly Warning[] }> {
  const response = await fetchWithRetry({ method: 'GET', ...request } as Checked, options)
  const answer = await readBody<Answer<'GET', P>>(response)
  return { answer, warnings: warningsOf(response, undefined) }
}

/** GETs an object whose revision is only in its ETag. */
export async function callWithRevision<P extends Path<'GET'>>(
  read: Read<P>,
  options: CallOptions = {},
): Promise<Answer<'GET', P> & { readonly revision: number }> {
  const response = await fetchWithRetry({ ...(read as Target), method: 'GET' }, options)
  const answer = await readBody<Answer<'GET', P> & object>(response)
  // A proxy that compresses the answer may have weakened the tag.
  const [revision] = /\d+/.exec(response.headers.get('ETag') ?? '') ?? []
  return { ...answer, revision: Number(revision) }
}

export type PageOf<P extends Path<'GET'>> = Total & {
  /** The whole answer, which for some paths is an object around the list. */
  readonly rows: Answer<'GET', P>
  /** The request for the next page; null on the last page. */
  readonly next: Read<P> | null
}
/** How many rows all pages have; 0 if the list does not count them. */
export type Total = { readonly total: number; readonly isTotalMinimum: boolean }

/** GETs an answer, with what the headers of an /api/v1 list say about its other pages. */
export async function callPage<P extends Path<'GET'>>(
  read: Read<P>,
  options: CallOptions = {},
): Promise<PageOf<P>> {
  const response = await fetchWithRetry({ ...(read as Target), method: 'GET' }, options)
  const [, link] = /<([^>]+)>; *rel="?next/.exec(response.headers.get('Link') ?? '') ?? []
  return {
    rows: await readBody(response),
    next: link ? withQuery(read, Object.fromEntries(new URL(link, apiBase).searchParams)) : null,
    total: Number(response.headers.get('X-Total-Count')),
    isTotalMinimum: response.headers.has('X-Total-Is-Minimum'),
  }
}

function fetchWithRetry(request: Checked, options: CallOptions): Promise<Response> {
  return keepingSubmission(() => sendUntilAnswered(request, options))
}

const isChange = ({ method, query }: Checked): boolean => method !== 'GET' && !query?.dry_run

export function requestInitOf(
  { method, body }: Checked,
  ifMatch: number | null | undefined,
): RequestInit & { readonly headers: Record<string, string> } {
  const headers: Record<string, string> = { Accept: 'application/json' }
  // The browser sets the Content-Type for FormData.
  const isForm = body instanceof FormData
  if (body !== undefined && !isForm) headers['Content-Type'] = 'application/json'
  // The browser's language may not be the console's, which words refusals itself.
  if (method !== 'GET') headers['Accept-Language'] = 'en'
  if (typeof ifMatch === 'number') headers['If-Match'] = `"${ifMatch}"`
  if (performance.now() - lastInputAt > IDLE_MS) headers['IPAM-Background'] = 'true'
  const content = body === undefined ? {} : { body: isForm ? body : JSON.stringify(body) }
  return { method, headers, credentials: 'same-origin', ...content }
}

async function sendUntilAnswered(
  target: Checked,
  {
    signal,
    action,
    isSessionRequest = false,
    ifMatch,
    skipsRetry = false,
    withoutMajority,
  }: CallOptions,
): Promise<Response> {
  const { method } = target
  const request = requestInitOf(target, ifMatch)
  const { headers } = request
  if (method !== 'GET' && !isSessionRequest) headers['Idempotency-Key'] = randomId()
  if (action) headers['IPAM-Action-Id'] = action.id
  // A request with a signal of its own is a query's, which a form has only caused to be read again.
  const current = currentSubmission()
  const submission = !signal || signal === current?.signal ? current : undefined
  const isWrite = isChange(target) && !isSessionRequest
  const writer = isWrite ? submission : undefined
  signal ??= writer?.signal
  if (signal) request.signal = signal
  const page = currentPage()
  let isIndexing = false
  let outcome = 'known'
  for (let attempt = 0; ; attempt++) {
    submission?.beforeAttempt(attempt > 0)
    writer?.noteWrite('unknown')
    const url = urlOf(target)
    const isHopeless = hasNoMajority.get()
    if (isHopeless && method !== 'GET')
      headers['Request-Timeout'] = String(NO_MAJORITY_TIMEOUT_SECONDS)
    else if (isHopeless && !LOCAL_PATH.test(target.path)) url.searchParams.set('level', 'none')
    const response = await fetch(url, request).catch(error => {
      if (signal?.aborted) throw error
      return null
    })
    if (response === null || (!skipsRetry && isUnavailable(response))) {
      const failure = await readUnavailable(response, signal)
      // One attempt that may have been applied leaves the whole write in doubt.
      if (method !== 'GET' && failure.outcome !== 'known') outcome = 'unknown'
      if (outcome === 'known') writer?.noteWrite('not-applied')
      const isUndecided = failure.reason === 'no-leader' || failure.reason === 'timeout'
      if (response && isUndecided && withoutMajority)
        throw new Refusal(response.status, withoutMajority, undefined)
      if (response && isUndecided && isHopeless)
        throw await refusalOf(response, { ...failure, outcome })
      isIndexing = failure.reason === 'search-not-ready'
      if (isIndexing) indexing.set(true)
      else connectionProblem.set(failure.reason ? 'undecided' : 'silent')
      await new Promise(done => setTimeout(done, RETRY_MS[Math.min(attempt, RETRY_MS.length - 1)]))
      if (!submission) signal?.throwIfAborted()
      // A form or a signal ends its own requests. All others end with the page that made them.
      if (!submission && !signal && !isSessionRequest && currentPage() !== page) {
        // Only an answer takes the banner away.
        void queryClient.invalidateQueries()
        const text = t(outcome === 'known' ? 'stoppedOnLeaving' : 'stoppedInDoubt')
        throw new Refusal(503, text, undefined, outcome)
      }
      continue
    }
    if (response.ok) writer?.noteWrite('applied')
    else if (outcome === 'known') writer?.noteWrite('not-applied')
    connectionProblem.set(null)
    syncClock(response.headers.get('Date'))
    if (response.ok) recordFirstRevision(response.headers.get('IPAM-Revision'))
    if (isIndexing) indexing.set(false)
    if (response.status === 401 && !isSessionRequest && (await askForSignIn())) continue
    // The console offers only what the user may do, so the user's role has probably changed.
    if (response.status === 403 && !isSessionRequest)
      void queryClient.invalidateQueries({ queryKey: ['session'] }, { cancelRefetch: false })
    return response
  }
}

/** A page is a list with its panels, or the page of one object, such as `settings/tags` or `networks/net-5`. */
const currentPage = (): string => currentLocation().path.split('/', 2).join('/')

async function readBody<T>(response: Response): Promise<T> {
  const text = await keepingSubmission(() => response.text())
  const body = parse(text)
  // A proxy may send its own page with the status 200, such as one to sign in.
  if (response.ok && (body !== undefined || text === '')) return body as T
  throw await keepingSubmission(() => refusalOf(response, body))
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined // such as a proxy's error page
  }
}
