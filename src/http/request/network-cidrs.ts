// /api/v1 takes a CIDR wherever it takes a network's id. This puts the id in its place before a handler sees the request.
import { type TSchema, Type } from '@sinclair/typebox'
import { visitInSlices } from '../../service/index.js'
import { invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { storedOutcome } from '../commands/submit.js'
import type { Route } from '../route.js'
import { findNetworkIds } from './cidr-lookup.js'
import { formatId } from './ids.js'

type Json = { [name: string]: unknown }

/** The fields of an object that name networks, and those that hold further such objects. */
type Places = ReadonlyMap<string, Places | 'network'>
/** A field that has a CIDR, alone or in a list. */
type Found = { readonly holder: Json; readonly name: string }

const PATH = '/api/v1/networks/:id'
/** No network has it. With it, the ledger replays the first answer to a request whose network is gone. */
const NO_NETWORK = formatId.network(10 ** 15 - 1)

const vrfParameter = Type.Optional(
  Type.String({
    maxLength: 200,
    description: 'For a network that is given by its CIDR, if several VRFs have that.',
  }),
)

export class NetworkCidrs {
  /** What the route takes beside its own query. */
  readonly parameters: { readonly vrf?: typeof vrfParameter }

  private constructor(
    private readonly route: Route,
    private readonly inQuery: Places,
    private readonly inBody: Places,
  ) {
    this.parameters = route.query?.properties.vrf === undefined ? { vrf: vrfParameter } : {}
  }

  /** null if the route names no network. */
  static of(route: Route): NetworkCidrs | null {
    const [path] = route.paths
    if (!path.startsWith('/api/v1/')) return null
    const inQuery = placesIn(route.query)
    const inBody = placesIn(route.body)
    const namesAny = path.startsWith(PATH) || inQuery.size + inBody.size > 0
    return namesAny ? new NetworkCidrs(route, inQuery, inBody) : null
  }

  /** Call it before the body is read, whose check may read the network. @returns null if there is nothing to await */
  replaceInPath(call: Call, query: Json): Promise<void> | null {
    if (!this.#isCidrInPath(call)) return null
    return this.#read(call).then(async () => {
      const text = call.param('id')
      const vrfName = vrfNameOf(query.vrf)
      const ids = await findNetworkIds(call, new Map([[vrfName, new Set([text])]]))
      call.request.params.id = ids.get(vrfName)?.get(text) ?? text
      call.sentInPlaceOfIds = { vrf: query.vrf }
    })
  }

  /** Changes `query` and `body`. @returns null if there is nothing to await @throws ApiError 400, 404, 409 */
  replaceInFields(call: Call, query: Json, body: unknown): Promise<void> | null {
    const found = [...cidrsIn(query, this.inQuery), ...cidrsIn(body, this.inBody)]
    if (found.length > 0 || call.sentInPlaceOfIds !== null)
      return this.#replace(call, found, query, body)
    if (this.parameters.vrf !== undefined && query.vrf !== undefined)
      throw invalidValueError(
        'vrf',
        query.vrf,
        'it is only for a network that is given by its CIDR',
      )
    return null
  }

  async #replace(call: Call, found: readonly Found[], query: Json, body: unknown): Promise<void> {
    const { vrf } = query
    // A retry must be the same request, though its CIDRs may name other networks by then.
    call.sentInPlaceOfIds = { vrf, body: structuredClone(body) }
    if (found.length > 0) await this.#read(call)
    const fields = found.map(field => ({ vrfName: vrfNameOf(field.holder.vrf ?? vrf), ...field }))
    const cidrs = new Map<string | null, Set<string>>()
    await visitInSlices(call.access, fields, ({ holder, name, vrfName }) => {
      const texts = cidrs.get(vrfName) ?? new Set<string>()
      const parts = [holder[name] as string | string[]].flat().flatMap(text => text.split(','))
      for (const part of parts.filter(isCidr)) texts.add(part)
      cidrs.set(vrfName, texts)
    })
    const ids = await findNetworkIds(call, cidrs)
    let isRetry: boolean | undefined
    // Unless the request is a retry, an unknown CIDR stays as it is, and the route reports it.
    const orNone = (text: string): string => {
      if (!isCidr(text) || this.route.method === 'GET') return text
      // This hashes the whole body, so it must not run for each CIDR.
      isRetry ??= storedOutcome(call, body, 0) !== null
      return isRetry ? NO_NETWORK : text
    }
    await visitInSlices(call.access, fields, ({ holder, name, vrfName }) => {
      const replaced = (text: string) =>
        text
          .split(',')
          .map(part => ids.get(vrfName)?.get(part) ?? orNone(part))
          .join(',')
      const value = holder[name] as string | string[]
      holder[name] = Array.isArray(value) ? value.map(replaced) : replaced(value)
      // The id says which VRF is meant, and a route refuses to be told twice.
      delete holder.vrf
    })
    if (this.#isCidrInPath(call)) call.request.params.id = orNone(call.param('id'))
  }

  #isCidrInPath(call: Call): boolean {
    return this.route.paths[0].startsWith(PATH) && isCidr(call.param('id'))
  }

  #read(call: Call): Promise<unknown> {
    return this.route.method === 'GET' ? call.awaitRead() : call.awaitLinearizableRead()
  }
}

/** A field names a network if it is called so, or if its example is a network's id. */
function placesIn(schema: TSchema | null): Places {
  const places = new Map<string, Places | 'network'>()
  for (const form of formsOf(schema))
    for (const [name, field] of Object.entries<TSchema>(form.properties ?? {})) {
      const isNetwork =
        /^network_ids?$/.test(name) || formsOf(field).some(one => /^net-\d/.test(one.examples?.[0]))
      const inner = isNetwork ? 'network' : placesIn(field)
      if (inner === 'network' || inner.size > 0) places.set(name, inner)
    }
  return places
}

/** The schema itself, its alternatives, and the items of a list. */
function formsOf(schema: TSchema | null | undefined): TSchema[] {
  if (schema === null || schema === undefined) return []
  return [schema, ...[schema.items, ...(schema.anyOf ?? [])].flatMap(formsOf)]
}

function cidrsIn(value: unknown, places: Places): Found[] {
  if (Array.isArray(value)) return value.flatMap(item => cidrsIn(item, places))
  if (typeof value !== 'object' || value === null) return []
  const holder = value as Json
  const found: Found[] = []
  for (const [name, inner] of places) {
    const field = holder[name]
    if (field === undefined) continue
    if (inner !== 'network') found.push(...cidrsIn(field, inner))
    else if (Array.isArray(field) ? field.some(isCidr) : isCidr(field)) found.push({ holder, name })
  }
  return found
}

function isCidr(value: unknown): boolean {
  return typeof value === 'string' && value.includes('/')
}

function vrfNameOf(value: unknown): string | null {
  return typeof value === 'string' ? value : null
}
