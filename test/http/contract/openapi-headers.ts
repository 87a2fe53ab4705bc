// Compares the headers that a route sends and reads with those that the OpenAPI document declares.
import { apiHeaders, pageHeaders } from '../../../src/http/answer/security-headers.js'
import { Call } from '../../../src/http/call.js'
import type { OpenApiOperation, OpenApiResponse } from '../../../src/http/operations/openapi.js'

/** These are between HTTP libraries, proxies and browsers. */
const OF_TRANSPORT =
  /^(accept(-encoding)?|access-control-.*|cache-control|connection|content-(encoding|length|type)|date|host|keep-alive|set-cookie|transfer-encoding|user-agent|vary|x-accel-buffering|x-forwarded-.*)$/
/** Only for the console, whose polling must not prolong its session. */
const OF_CONSOLE = 'ipam-background'
const securityHeaders = [...apiHeaders(), ...pageHeaders()].filter((_, index) => index % 2 === 0)

/** By operation: the headers that it has asked for in this process, whether or not they were sent. */
const headersRead = new Map<string | undefined, Set<string>>()
const readHeader = Call.prototype.header
Call.prototype.header = function (this: Call, name: string): string | undefined {
  const id = this.endpoint?.route.id
  headersRead.set(id, (headersRead.get(id) ?? new Set<string>()).add(name))
  return readHeader.call(this, name)
}

/** @param sent names in lower case @returns such as 'sends etag' and 'reads if-match' */
export function undeclaredHeaders(
  { operationId, parameters }: OpenApiOperation,
  { headers = {} }: OpenApiResponse,
  sent: Iterable<string>,
): string[] {
  const taken = parameters.filter(one => one.in === 'header').map(({ name }) => name)
  const read = headersRead.get(operationId) ?? []
  return [
    ...missing(sent, [...Object.keys(headers), ...securityHeaders]).map(name => `sends ${name}`),
    ...missing(read, [...taken, OF_CONSOLE]).map(name => `reads ${name}`),
  ]
}

function missing(names: Iterable<string>, declared: readonly string[]): string[] {
  const known = new Set(declared.map(name => name.toLowerCase()))
  return [...names].filter(name => !known.has(name) && !OF_TRANSPORT.test(name))
}
