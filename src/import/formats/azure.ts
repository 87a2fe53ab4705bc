// Reads the JSON output of `az network vnet list`, `vnet show` and `vnet subnet list`, or of Azure's REST API.

import { networkRange, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { NetworkItem } from '../rows.js'
import type { TextFormat } from './format.js'
import { json } from './json.js'
import {
  type JsonObject,
  objectsIn,
  otherKeys,
  parseJson,
  stringIn,
  stringsIn,
  textIn,
} from './json-values.js'
import { addNetwork, reserveForCloud } from './scopes.js'

/** `key` is the same for a VNet and its subnets. */
type Vnet = { readonly key: string; readonly name: string | null; readonly nameInGroup: string }
/** What all files of a listing say about its VNets. `vrfNames` is indexed by their keys. */
type Placement = {
  readonly hasOverlap: boolean
  readonly vrfNames: ReadonlyMap<string, string | null>
}

const READ_KEYS = /^(?:id|name|location|tags|properties|subnets|addressSpace|addressPrefix(?:es)?)$/
const VNET_IN_ID = /^.*?\/virtualNetworks\/([^/]+)/i
const SUBSCRIPTION = /^\/subscriptions\/([^/]+)/

export const azureNetworks: TextFormat = {
  kind: 'azure',
  recognizes: text =>
    json.recognizes(text) &&
    /"addressSpace"\s*:\s*\{|\/virtualNetworks\/[^/"]+\/subnets\//.test(text) &&
    /"addressPrefix(?:es)?"/.test(text),
  read(text, rows) {
    const response = parseJson(text)
    readResponse(response, placementOf([response]), rows)
  },
  forListing(responses) {
    const placement = placementOf(responses)
    return (text, rows) => readResponse(parseJson(text), placement, rows)
  },
}

/** The VNets or subnets at the top level. A file may have several responses, one after the other. */
function listedIn(response: unknown): JsonObject[] {
  return objectsIn(response).flatMap(one => resourcesIn(one.value || one))
}

/** The VNet that a listed resource is, or is a subnet of. */
function vnetOf(resource: JsonObject, index: number): Vnet {
  const [id, idName] = VNET_IN_ID.exec(stringIn(resource.id) ?? '') ?? []
  const name =
    (isVnet(resource) ? stringIn(resource.name) : null) ?? idName ?? stringIn(resource.name)
  const nameInGroup = `${textIn(resource.resourceGroup ?? index + 1)}/${name}`
  // Azure does not keep the case of an id the same in all responses.
  return { key: id?.toLowerCase() ?? nameInGroup, name, nameInGroup }
}

function isVnet(resource: JsonObject): boolean {
  return resource.addressSpace !== undefined
}

function placementOf(responses: readonly unknown[]): Placement {
  const listed = responses.flatMap(response =>
    listedIn(response).map((resource, index) => ({ resource, ...vnetOf(resource, index) })),
  )
  const wholes = new Map(listed.filter(one => isVnet(one.resource)).map(one => [one.key, one]))
  // The subnets of a listed VNet overlap it, which is no reason for separate VRFs.
  const outermost = [...wholes.values(), ...listed.filter(({ key }) => !wholes.has(key))]
  const vnets = [...new Map(outermost.map(one => [one.key, one])).values()]
  const isNameShared = new Set(vnets.map(({ name }) => name)).size < vnets.length
  return {
    hasOverlap: anyOverlap(outermost.map(({ resource }) => prefixesOf(resource))),
    vrfNames: new Map(vnets.map(one => [one.key, isNameShared ? one.nameInGroup : one.name])),
  }
}

function readResponse(response: unknown, placement: Placement, rows: RowEmitter): void {
  const hasSource = rows.choices.source !== null
  const hasOwnVrfs = placement.hasOverlap && !hasSource
  for (const [index, listed] of listedIn(response).entries()) {
    const { key } = vnetOf(listed, index)
    const name = placement.vrfNames.get(key) ?? null
    const common = {
      vrf: hasOwnVrfs ? name : null,
      ...(!hasSource && { cloudVrf: name }),
      location: stringIn(listed.location),
    }
    rows.listing.addAccount(SUBSCRIPTION.exec(key)?.[1] ?? null)
    for (const resource of [listed, ...resourcesIn(listed.subnets)]) {
      const cloud = { kind: isVnet(resource) ? 'vpc' : 'subnet', vpc: key } as const
      readResource(index + 1, resource, { ...common, cloud }, rows)
    }
    // The prefixes of peers, routes and security rules are no networks of the listing, so they must not count as unread.
    if (hasSource) rows.irrelevant(JSON.stringify(listed))
  }
  if (hasOwnVrfs)
    rows.notes.push([uncoded('Some virtual networks overlap, so each gets its own VRF.')])
}

/** Flattens each resource: the REST API nests fields under `properties`, while `az` prints them at the top level. */
function resourcesIn(value: unknown): JsonObject[] {
  return objectsIn(value).map(resource => ({ ...objectsIn(resource.properties)[0], ...resource }))
}

function prefixesOf(resource: JsonObject): string[] {
  const [space = resource] = objectsIn(resource.addressSpace)
  return stringsIn(space.addressPrefix ?? space.addressPrefixes)
}

function readResource(
  row: number,
  resource: JsonObject,
  common: Partial<NetworkItem>,
  rows: RowEmitter,
): void {
  const tags = Object.entries(objectsIn(resource.tags)[0] ?? {}).map(
    ([key, value]) => `${key}=${textIn(value)}`,
  )
  for (const key of otherKeys(resource, READ_KEYS)) rows.unreadKeys.add(key)
  const id = stringIn(resource.id)
  const fields = {
    ...common,
    description: stringIn(resource.name),
    tags,
    customFields: id === null ? {} : { azure_id: id },
  }
  for (const prefix of prefixesOf(resource)) addNetwork(row, prefix, fields, rows)
  const reserved = { vrf: common.vrf ?? null, description: 'Reserved by Azure' }
  if (prefixesOf(resource).length === 0 && rows.choices.source !== null)
    rows.refuse(row, 'network', '', uncoded('it has no address prefix'))
  if (!isVnet(resource))
    for (const prefix of prefixesOf(resource)) reserveForCloud(row, prefix, reserved, rows)
}

function anyOverlap(prefixes: readonly (readonly string[])[]): boolean {
  const ranges = prefixes
    .flat()
    .map(text => parseCidr(text))
    .flatMap(cidr => (isFailure(cidr) ? [] : [{ family: cidr.family, ...networkRange(cidr) }]))
    .sort((one, other) => one.family - other.family || Number(one.first - other.first))
  return ranges.some(({ family, last }, index) => {
    const next = ranges[index + 1]
    return next?.family === family && next.first <= last
  })
}
