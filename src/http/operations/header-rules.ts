// Which headers a route reads and sends. They follow from its definition, which names any others in `takes` and `sends`.
import type { AnswerHeader, RequestHeader } from '../header-table.js'
import type { Route } from '../route.js'
import type { Surface } from '../surface.js'

/** True for a GET of a single entity with an ETag. */
export function supportsIfNoneMatch(route: Route): boolean {
  if (route.method !== 'GET' || !route.reads) return false
  // A route can override the default with `tagged` (as in ETag).
  return route.tagged ?? route.paths[0].endsWith('/:id')
}

export function requestHeadersOf(route: Route, surface: Surface): RequestHeader[] {
  const isOpen = route.permission === 'open'
  return [
    ...when(!isOpen, 'Request-Timeout'),
    ...when(!isOpen && route.method !== 'GET', 'Idempotency-Key', 'IPAM-Action-Id'),
    ...when(route.conditional, 'If-Match'),
    ...when(supportsIfNoneMatch(route), 'If-None-Match'),
    ...(route.takes ?? []),
    ...when(surface.localizesMessages, 'Accept-Language'),
    'X-Request-Id',
  ]
}

export function answerHeadersOf(route: Route, surface: Surface, status: number): AnswerHeader[] {
  if (status >= 400) return errorHeadersOf(surface)
  const { schema, files } = route.answers[status] ?? {}
  const isWrite = route.method !== 'GET'
  const warnsInHeader = surface.givesWarnings
    ? schema?.type !== 'object'
    : route.body !== undefined && !route.sends?.includes('IPAM-Warnings')
  return [
    ...when(status === 304 || (schema !== undefined && sendsEtag(route, surface)), 'ETag'),
    // A holder that asks again gets 200, with the same headers.
    ...when(201 in route.answers || status === 302 || status === 303, 'Location'),
    ...when(route.query?.properties.cursor !== undefined, 'Link', 'IPAM-Next-Cursor'),
    ...when(files !== undefined, 'Content-Disposition'),
    ...(route.sends ?? []),
    ...when(isWrite && warnsInHeader, 'IPAM-Warnings'),
    ...when(isWrite, 'IPAM-Original-Revision', 'IPAM-Action-Revision'),
    ...commonHeadersOf(surface),
  ]
}

export function errorHeadersOf(surface: Surface): AnswerHeader[] {
  return [
    'IPAM-Reason',
    ...when(surface.givesWhyInHeader === true, 'IPAM-Why'),
    'Retry-After',
    'WWW-Authenticate',
    'IPAM-Original-Revision',
    // A request with several commands may fail after the first.
    'IPAM-Action-Revision',
    ...commonHeadersOf(surface),
  ]
}

function commonHeadersOf({ limits, localizesMessages, headers = [] }: Surface): AnswerHeader[] {
  return [
    ...when(
      limits !== undefined,
      'X-RateLimit-Limit',
      'X-RateLimit-Remaining',
      'X-RateLimit-Reset',
    ),
    ...when(localizesMessages, 'Content-Language'),
    ...(headers.filter((_, index) => index % 2 === 0) as AnswerHeader[]),
    'IPAM-Revision',
    'IPAM-Node',
    'IPAM-Leader',
    'X-Request-Id',
  ]
}

/** Whether it answers with an entity that can be read or changed under a condition. */
function sendsEtag(route: Route, { routes }: Surface): boolean {
  if (supportsIfNoneMatch(route)) return true
  const titles = titlesOf(route)
  return routes.some(
    other =>
      (supportsIfNoneMatch(other) || (other.conditional && other.method !== 'DELETE')) &&
      ((route.method !== 'DELETE' && other.paths[0] === route.paths[0]) ||
        titlesOf(other).some(title => titles.includes(title))),
  )
}

/** The names of the schemas that a route's success may have. */
function titlesOf({ answers }: Route): string[] {
  return [answers[200]?.schema, answers[201]?.schema]
    .flatMap(schema => schema?.anyOf ?? schema)
    .flatMap(schema => schema?.title ?? [])
}

function when<const Name extends string>(applies: boolean | undefined, ...names: Name[]): Name[] {
  return applies ? names : []
}
