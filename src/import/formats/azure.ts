// Reads the JSON output of `az network vnet list`, `vnet show` and `vnet subnet list`, or of Azure's REST API.

import { networkRange, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { NetworkItem } from '../rows.js'
import type { TextFormat } from './format.js'
import { json } from './json.js'
import {
  isObject,
  type JsonObject,
  objectsIn,
  otherKeys,
  parseJson,
  stringIn,
  stringsIn,
} from './json-values.js'
import { addNetwork, reserveForCloud } from './scopes.js'

const READ_KEYS = /^(?:id|name|location|tags|properties|subnets|addressSpace|addressPrefix(?:es)?)$/
const VNET_OF_SUBNET = /\/virtualNetworks\/([^/]+)\/subnets\//

export const azureNetworks: TextFormat = {
  kind: 'azure',
  recognizes: text =>
    json.recognizes(text) &&
    /"addressSpace"\s*:\s*\{|\/virtualNetworks\/[^/"]+\/subnets\//.test(text) &&
    /"addressPrefix(?:es)?"/.test(text),
  read(text, rows) {
    const response = parseJson(text)
    const vnets = resourcesIn((isObject(response) && response.value) || response)
    const names = vnets.map(({ name }) => name)
    const hasOverlap = anyOverlap(vnets.map(prefixesOf))
    const isNameShared = new Set(names).size < names.length
    for (const [index, vnet] of vnets.entries()) {
      const name = isNameShared
        ? `${vnet.resourceGroup ?? index + 1}/${vnet.name}`
        : stringIn(vnet.name)
      const common = {
        vrf: hasOverlap ? name : null,
        cloudVrf: VNET_OF_SUBNET.exec(stringIn(vnet.id) ?? '')?.[1] ?? name,
        location: stringIn(vnet.location),
      }
      for (const resource of [vnet, ...resourcesIn(vnet.subnets)])
        readResource(index + 1, resource, common, rows)
    }
    if (hasOverlap)
      rows.notes.push([uncoded('Some virtual networks overlap, so each gets its own VRF.')])
  },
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
    ([key, value]) => `${key}=${value}`,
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
  if (resource.addressSpace === undefined)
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
