// The request examples of the OpenAPI document, in the order /docs lists them, and a fresh cluster to run them on.
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import type { Test } from 'tap'
import type { OpenApiDocument, OpenApiOperation } from '../../src/http/operations/openapi.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { type Daemon, makeCluster } from './processes.js'

export const ADMIN = { username: 'admin', password: 'only for this test' }

export type ApiExample = {
  readonly group: string
  readonly method: string
  /** With parameters in braces. */
  readonly path: string
  readonly operation: OpenApiOperation
  readonly contentType: string
  /** undefined if the operation has no example. */
  readonly body: unknown
}

/** The examples that need more than a new system has, and the reason of their refusal there. */
export const refusedExamples: { readonly [operationId: string]: string } = {
  createInvitations: 'no-ca-key',
  joinCluster: 'invitation-unknown',
  noteCheckedBackup: 'other-cluster',
}

/** One entry for each operation that takes a request body, grouped by OpenAPI tag. */
export function apiExamples({ tags, paths }: OpenApiDocument): ApiExample[] {
  const all = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) => {
      const [first] = Object.entries(operation.requestBody?.content ?? {})
      if (first === undefined) return []
      const [contentType, { example: body }] = first
      return [{ group: operation.tags[0] ?? '', method, path, operation, contentType, body }]
    }),
  )
  return tags.flatMap(({ name }) => all.filter(({ group }) => group === name))
}

/** Path parameters taken from earlier responses, following the OpenAPI `links`. */
export class LinkedParameters {
  readonly #values = new Map<string, string>()

  async remember({ responses }: OpenApiOperation, response: Response, text: string): Promise<void> {
    const links = Object.values(responses[response.status]?.links ?? {})
    for (const { operationId, parameters } of links)
      for (const [name, expression] of Object.entries(parameters)) {
        const header = /^\$response\.header\.(.+)$/.exec(expression)?.[1]
        const field = /^\$response\.body#\/(\w+)$/.exec(expression)?.[1]
        const value = header ? response.headers.get(header) : JSON.parse(text)[field ?? '']
        this.#values.set(`${operationId} ${name}`, String(value))
      }
  }

  pathOf({ path, operation }: ApiExample): string {
    return path.replaceAll(/\{(\w+)\}/g, (_, name) => {
      const parameter = operation.parameters.find(one => one.in === 'path' && one.name === name)
      const value = this.#values.get(`${operation.operationId} ${name}`) ?? parameter?.example
      return encodeURIComponent(value ?? 'none')
    })
  }
}

/** Starts a one-node cluster rather than a standalone node, so that the examples that change members work too. */
export async function startOneNodeCluster(t: Test): Promise<Daemon> {
  const [daemon] = await makeCluster({
    directory: temporaryDirectory(t),
    nodes: 1,
    environment: {
      IPAM_ADMIN_PASSWORD: ADMIN.password,
      IPAM_AUTH_CORE: 'required',
      // A test sends requests fast enough to hit the rate limits.
      IPAM_LIMITS_ENABLED: 'false',
      IPAM_NOTIFICATIONS_REVIEW_EVERY: '100ms',
    },
  })
  if (daemon === undefined) throw new Error('A cluster of one has a node.')
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  return daemon
}

/**
 * Starts stub servers for the hosts that the examples add as new members.
 * @returns a function that replaces those host names in a request body with the stubs' addresses
 */
export async function startMemberStubs(t: Test): Promise<(body: string) => string> {
  const addresses = new Map<string, string>()
  for (const name of [
    'node4.example.com:5004',
    'node4.example.com:8080',
    'node5.example.com:5005',
  ]) {
    const server = createServer(socket => socket.destroy())
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    t.teardown(() => server.close())
    addresses.set(name, `127.0.0.1:${(server.address() as AddressInfo).port}`)
  }
  return body =>
    body.replaceAll(/node\d\.example\.com:\d+/g, name => {
      const address = addresses.get(name)
      if (address === undefined) throw new Error(`The test has no machine for ${name}.`)
      return address
    })
}
