// The form of the sample writes. The OpenAPI documents supply each route's method, path and example body.
import type { User } from '../company-node.js'

export type Json = ReturnType<typeof JSON.parse>

/** What a step knows about the steps before it. */
export type Context = {
  /** The latest answer of each route in this run of the scenario, by operationId. */
  readonly made: Record<string, Json>
  readonly round: number
  /** The revision of the previous step. */
  readonly revision: string
  /** The URL of a webhook receiver on the loopback interface. */
  readonly receiver: string
  /** Sends a request as the admin, without measuring it. */
  readonly api: (method: string, path: string, body?: object) => Promise<Json>
}

/** How a request differs from the route's example. */
export type Variation = {
  /** The path's last parameters. By default, a parameter names what the latest POST to the path before it created. */
  readonly at?: string | number | readonly (string | number)[]
  readonly query?: string
  /** Replaces fields of the example. */
  readonly fields?: object
  /** Replaces the whole example. A string is sent as CSV. */
  readonly body?: object | string
  readonly user?: User
  readonly token?: string
}

/** The name is an operationId, which a note may follow. Steps of the same name share a row of the table. */
export type Step =
  | string
  | readonly [name: string, Variation | ((context: Context) => Variation | Promise<Variation>)]

/** A scenario removes what it has created, or uses new names in each round, so that it can be repeated. */
export type Scenario = readonly Step[]

export function nameOf(step: Step): string {
  return typeof step === 'string' ? step : step[0]
}

export function routeOf(step: Step): string {
  return nameOf(step).split(' ')[0] as string
}
