// One run of a scenario on one node. It turns each step into a request, with the answers of the steps before it.
import type { OpenApiDocument, OpenApiOperation } from '../../../../src/http/operations/openapi.js'
import type { CompanyNode, MeasuredRequest, Reply } from '../company-node.js'
import { type Context, type Json, routeOf, type Step } from './steps.js'

export type WriteRoute = {
  readonly method: string
  /** With parameters in braces. */
  readonly path: string
  readonly operation: OpenApiOperation
}

const PARAMETER = /\{(\w+)\}/g

/** @returns the write routes of all APIs, by operationId */
export async function writeRoutesOf(node: CompanyNode): Promise<Map<string, WriteRoute>> {
  const routes = new Map<string, WriteRoute>()
  for (const url of ['/openapi.json', '/api/schema/']) {
    const { paths } = (await node.api('GET', url)) as OpenApiDocument
    for (const [path, operations] of Object.entries(paths))
      for (const [method, operation] of Object.entries(operations))
        if (!['get', 'options'].includes(method))
          routes.set(operation.operationId, { method: method.toUpperCase(), path, operation })
  }
  return routes
}

export class ScenarioRun {
  readonly #made: Record<string, Json> = {}
  /** The latest answer to a POST request, by the path of its route. */
  readonly #created = new Map<string, Json>()
  #revision = ''

  constructor(
    readonly node: CompanyNode,
    private readonly routes: ReadonlyMap<string, WriteRoute>,
    private readonly terms: Pick<Context, 'round' | 'receiver'>,
  ) {}

  routeOf(step: Step): WriteRoute {
    const route = this.routes.get(routeOf(step))
    if (route === undefined) throw new Error(`The program has no route ${routeOf(step)}.`)
    return route
  }

  async requestOf(step: Step): Promise<MeasuredRequest> {
    const { method, path, operation } = this.routeOf(step)
    const context = {
      ...this.terms,
      made: this.#made,
      revision: this.#revision,
      api: this.node.api,
    }
    const sample = typeof step === 'string' ? {} : step[1]
    const variation = typeof sample === 'function' ? await sample(context) : sample
    const { at = [], query, fields, user = 'admin', token } = variation
    const [content] = Object.values(operation.requestBody?.content ?? {})
    const body = variation.body ?? (content && { ...Object(content.example), ...fields })
    const filled = this.#fill(path, [at].flat())
    return { user, token, method, path: query ? `${filled}?${query}` : filled, body }
  }

  remember(step: Step, { text, revision }: Reply): void {
    const { method, path } = this.routeOf(step)
    const answer = /^[[{]/.test(text) ? JSON.parse(text) : null
    this.#made[routeOf(step)] = answer
    if (method === 'POST') this.#created.set(path, answer)
    this.#revision = revision ?? this.#revision
  }

  #fill(path: string, given: readonly (string | number)[]): string {
    let remaining = path.match(PARAMETER)?.length ?? 0
    return path.replace(PARAMETER, (_, name: string, offset: number) => {
      const value =
        given[given.length - remaining--] ?? this.#createdId(path.slice(0, offset), name)
      return encodeURIComponent(value)
    })
  }

  /** The APIs other than `/api/v1` name their ids like `region_id`, and put them first. */
  #createdId(listPath: string, parameter: string): string {
    const answer = this.#created.get(listPath) ?? this.#created.get(listPath.slice(0, -1))
    if (!answer) throw new Error(`No earlier step has created anything in ${listPath}.`)
    return answer[parameter] ?? answer[Object.keys(answer).find(key => key.endsWith('_id')) ?? '']
  }
}
