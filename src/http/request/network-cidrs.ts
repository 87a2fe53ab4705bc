// /api/v1 accepts a CIDR wherever it accepts a network id. This file replaces each such CIDR with the network's id
// before the route's handler sees the request.
import { type TSchema, Type } from '@sinclair/typebox'
import { visitInSlices } from '../../service/index.js'
import { invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { storedOutcome } from '../commands/submit.js'
import type { Route } from '../route.js'
import { findNetworkIds } from './cidr-lookup.js'
import { formatId } from './ids.js'

type Json = { [name: string]: unknown }

/** The fields of a schema that refer to a network ('network'), or that contain nested objects with such fields. */
type NetworkFields = ReadonlyMap<string, NetworkFields | 'network'>
/** A field of a request, `parent[name]`, whose value is a CIDR or a list that contains one. */
type CidrField = { readonly parent: Json; readonly name: string }

const NETWORK_PATH = '/api/v1/networks/:id'
/**
 * A well-formed id that no network has. It replaces an unknown CIDR when a request is retried with its Idempotency-Key
 * after the network was deleted. The route then submits its command instead of answering 404, and the ledger replays
 * the stored outcome.
 */
const UNUSED_NETWORK_ID = formatId.network(10 ** 15 - 1)

const vrfParameter = Type.Optional(
  Type.String({
    maxLength: 200,
    description: 'For a network that is given by its CIDR, if several VRFs have that.',
  }),
)

export class NetworkCidrs {
  /** The query parameters that the route accepts in addition to its own. */
  readonly parameters: { readonly vrf?: typeof vrfParameter }

  private constructor(
    private readonly route: Route,
    private readonly inQuery: NetworkFields,
    private readonly inBody: NetworkFields,
  ) {
    this.parameters = route.query?.properties.vrf === undefined ? { vrf: vrfParameter } : {}
  }

  /** @returns null if the route takes no network in its path, query or body */
  static of(route: Route): NetworkCidrs | null {
    const [path] = route.paths
    if (!path.startsWith('/api/v1/')) return null
    const inQuery = networkFieldsOf(route.query)
    const inBody = networkFieldsOf(route.body)
    const takesNetwork = path.startsWith(NETWORK_PATH) || inQuery.size + inBody.size > 0
    return takesNetwork ? new NetworkCidrs(route, inQuery, inBody) : null
  }

  /**
   * Call this before the body is validated, because validation may read the network that the path refers to.
   * @returns null if there is nothing to await
   */
  replaceInPath(call: Call, query: Json): Promise<void> | null {
    if (!this.#isCidrInPath(call)) return null
    return this.#awaitRead(call).then(async () => {
      const text = call.param('id')
      const vrfName = vrfNameOf(query.vrf)
      const ids = await findNetworkIds(call, new Map([[vrfName, new Set([text])]]))
      call.request.params.id = ids.get(vrfName)?.get(text) ?? text
      call.inputWithCidrs = { vrf: query.vrf }
    })
  }

  /** Changes `query` and `body`. @returns null if there is nothing to await @throws ApiError 400, 404, 409 */
  replaceInFields(call: Call, query: Json, body: unknown): Promise<void> | null {
    const cidrFields = [...cidrsIn(query, this.inQuery), ...cidrsIn(body, this.inBody)]
    if (cidrFields.length > 0 || call.inputWithCidrs !== null)
      return this.#replace(call, cidrFields, query, body)
    if (this.parameters.vrf !== undefined && query.vrf !== undefined)
      throw invalidValueError(
        'vrf',
        query.vrf,
        'it is only for a network that is given by its CIDR',
      )
    return null
  }

  async #replace(
    call: Call,
    cidrFields: readonly CidrField[],
    query: Json,
    body: unknown,
  ): Promise<void> {
    const { vrf } = query
    // The idempotency hash must use the CIDRs rather than the ids. A retry then still matches the first request, even
    // if its CIDRs belong to other networks by that time.
    call.inputWithCidrs = { vrf, body: structuredClone(body) }
    if (cidrFields.length > 0) await this.#awaitRead(call)
    const fields = cidrFields.map(field => ({
      vrfName: vrfNameOf(field.parent.vrf ?? vrf),
      ...field,
    }))
    const cidrs = new Map<string | null, Set<string>>()
    await visitInSlices(call.access, fields, ({ parent, name, vrfName }) => {
      const texts = cidrs.get(vrfName) ?? new Set<string>()
      const parts = [parent[name] as string | string[]].flat().flatMap(text => text.split(','))
      for (const part of parts.filter(isCidr)) texts.add(part)
      cidrs.set(vrfName, texts)
    })
    const ids = await findNetworkIds(call, cidrs)
    let isRetry: boolean | undefined
    // Unless the request is a retry, an unknown CIDR stays as it is, and the route reports it.
    const fallbackFor = (text: string): string => {
      if (!isCidr(text) || this.route.method === 'GET') return text
      // This hashes the whole body, so it must not run for each CIDR.
      isRetry ??= storedOutcome(call, body, 0) !== null
      return isRetry ? UNUSED_NETWORK_ID : text
    }
    await visitInSlices(call.access, fields, ({ parent, name, vrfName }) => {
      const replaced = (text: string) =>
        text
          .split(',')
          .map(part => ids.get(vrfName)?.get(part) ?? fallbackFor(part))
          .join(',')
      const value = parent[name] as string | string[]
      parent[name] = Array.isArray(value) ? value.map(replaced) : replaced(value)
      // The id already determines the VRF, and routes refuse a `vrf` that is combined with a network id.
      delete parent.vrf
    })
    if (this.#isCidrInPath(call)) call.request.params.id = fallbackFor(call.param('id'))
  }

  #isCidrInPath(call: Call): boolean {
    return this.route.paths[0].startsWith(NETWORK_PATH) && isCidr(call.param('id'))
  }

  #awaitRead(call: Call): Promise<unknown> {
    return this.route.method === 'GET' ? call.awaitRead() : call.awaitLinearizableRead()
  }
}

/** A field refers to a network if its name is `network_id` or `network_ids`, or if its example is a network id. */
function networkFieldsOf(schema: TSchema | null): NetworkFields {
  const networkFields = new Map<string, NetworkFields | 'network'>()
  for (const variant of variantsOf(schema))
    for (const [name, field] of Object.entries<TSchema>(variant.properties ?? {})) {
      const isNetwork =
        /^network_ids?$/.test(name) ||
        variantsOf(field).some(one => /^net-\d/.test(one.examples?.[0]))
      const inner = isNetwork ? 'network' : networkFieldsOf(field)
      if (inner === 'network' || inner.size > 0) networkFields.set(name, inner)
    }
  return networkFields
}

/** The schema itself, its alternatives, and the items of a list. */
function variantsOf(schema: TSchema | null | undefined): TSchema[] {
  if (schema === null || schema === undefined) return []
  return [schema, ...[schema.items, ...(schema.anyOf ?? [])].flatMap(variantsOf)]
}

function cidrsIn(value: unknown, networkFields: NetworkFields): CidrField[] {
  if (Array.isArray(value)) return value.flatMap(item => cidrsIn(item, networkFields))
  if (typeof value !== 'object' || value === null) return []
  const parent = value as Json
  const cidrFields: CidrField[] = []
  for (const [name, inner] of networkFields) {
    const field = parent[name]
    if (field === undefined) continue
    if (inner !== 'network') cidrFields.push(...cidrsIn(field, inner))
    else if (Array.isArray(field) ? field.some(isCidr) : isCidr(field))
      cidrFields.push({ parent, name })
  }
  return cidrFields
}

function isCidr(value: unknown): boolean {
  return typeof value === 'string' && value.includes('/')
}

function vrfNameOf(value: unknown): string | null {
  return typeof value === 'string' ? value : null
}
