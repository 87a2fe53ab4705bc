// Reads the JSON output of `aws ec2 describe-subnets`, `describe-vpcs` and `get-ipam-resource-cidrs`.

import { excerptOf } from '../cells/field-limits.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { CloudPlace } from '../rows.js'
import type { TextFormat } from './format.js'
import { json } from './json.js'
import { objectsIn, otherKeys, parseJson, stringIn, stringsIn, textIn } from './json-values.js'
import { addNetwork, reserveForCloud } from './scopes.js'

type Resource = { readonly [name: string]: unknown }
/** What all files of a listing say about its VPCs. */
type Vpcs = { readonly areSeveral: boolean; readonly defaults: ReadonlySet<string> }

const SUBNETS = 'Subnets'
const VPCS = 'Vpcs'
const CIDRS = 'IpamResourceCidrs'
/** Matches the CIDR that all default VPCs have, and its subnets. */
const DEFAULT_SPACE = /^172\.31\.\d+\.\d+\/(?:1[6-9]|[23]\d)$/
const READ_KEYS =
  /^(?:CidrBlock|(?:Ipv6)?CidrBlockAssociationSet|Tags|SubnetId|VpcId|AvailabilityZone|Resource(?:Cidr|Tags|Name|Id|Region|Type))$/

export const awsSubnets: TextFormat = {
  kind: 'aws',
  recognizes: text =>
    json.recognizes(text) && new RegExp(`"(?:${SUBNETS}|${VPCS}|${CIDRS})"\\s*:\\s*\\[`).test(text),
  read(text, rows) {
    const output = parseJson(text)
    readOutput(output, vpcsIn([output]), rows)
  },
  forListing(outputs) {
    const vpcs = vpcsIn(outputs)
    return (text, rows) => readOutput(parseJson(text), vpcs, rows)
  },
}

/** A file may have the outputs of several commands, one after the other. */
function resourcesIn(output: unknown): Resource[] {
  return [VPCS, SUBNETS, CIDRS].flatMap(list =>
    objectsIn(output).flatMap(one => objectsIn(one[list])),
  )
}

function vpcsIn(outputs: readonly unknown[]): Vpcs {
  const resources = outputs.flatMap(resourcesIn)
  const defaults = resources.filter(isMarkedDefault).flatMap(one => vpcOf(one) ?? [])
  return { areSeveral: new Set(resources.map(vpcOf)).size > 1, defaults: new Set(defaults) }
}

/** Only a default VPC has default subnets, so these reveal it in a listing of subnets alone. */
function isMarkedDefault({ IsDefault, DefaultForAz }: Resource): boolean {
  return IsDefault === true || DefaultForAz === true
}

function readOutput(output: unknown, vpcs: Vpcs, rows: RowEmitter): void {
  for (const [at, resource] of resourcesIn(output).entries()) {
    rows.listing.addAccount(stringIn(resource.OwnerId ?? resource.ResourceOwnerId))
    const isDefault = isMarkedDefault(resource) || vpcs.defaults.has(vpcOf(resource) ?? '')
    const cidrs = cidrsOf(resource)
    // All default VPCs have the same first CIDR, and a source puts all networks into one VRF.
    const isShared = (cidr: string): boolean =>
      isDefault && rows.choices.source !== null && DEFAULT_SPACE.test(cidr)
    const own = cidrs.filter(cidr => !isShared(cidr))
    const row = at + 1
    if (cidrs.length === 0) rows.refuse(row, 'network', '', uncoded('it has no CIDR'))
    for (const cidr of cidrs.filter(isShared))
      rows.leaveOut(row, 'network', excerptOf(cidr), clause('row-default-vpc'))
    if (own.length > 0) readSubnet(resource, own, row, vpcs.areSeveral, rows)
    // Former CIDRs and addresses in tags are no networks of the listing, so they must not count as unread.
    if (rows.choices.source !== null) rows.irrelevant(JSON.stringify(resource))
  }
}

/** Reads a subnet, VPC or IPAM resource. VPCs may overlap, so each gets its own VRF if there are several. */
function readSubnet(
  subnet: Resource,
  cidrs: readonly string[],
  row: number,
  hasSeveralVpcs: boolean,
  rows: RowEmitter,
): void {
  for (const key of otherKeys(subnet, READ_KEYS)) rows.unreadKeys.add(key)
  const awsTags = objectsIn(subnet.Tags ?? subnet.ResourceTags)
  const name = awsTags.find(({ Key }) => Key === 'Name')?.Value ?? subnet.ResourceName ?? null
  const id = subnet.SubnetId ?? subnet.ResourceId
  const vpc = vpcOf(subnet)
  const kind = kindOf(subnet)
  const hasSource = rows.choices.source !== null
  const fields = {
    vrf: hasSeveralVpcs && !hasSource ? vpc : null,
    ...(!hasSource && { cloudVrf: vpc }),
    ...(kind !== null && { cloud: { kind, vpc } }),
    description: name === null ? null : textIn(name),
    location: textIn(subnet.AvailabilityZone ?? subnet.ResourceRegion) || null,
    tags: awsTags
      .filter(({ Key }) => Key !== 'Name')
      .map(({ Key, Value }) => `${textIn(Key)}=${textIn(Value)}`),
    customFields: {
      ...(id === undefined ? {} : { aws_id: textIn(id) }),
      ...(vpc === null ? {} : { aws_vpc: vpc }),
    },
  }
  for (const cidr of cidrs) addNetwork(row, cidr, fields, rows)
  if (kind !== 'subnet') return
  for (const cidr of cidrs)
    reserveForCloud(row, cidr, { vrf: fields.vrf, description: 'Reserved by AWS' }, rows)
}

/** @returns null for another resource that AWS IPAM lists, such as an Elastic IP address */
function kindOf({ SubnetId, ResourceType, AvailabilityZone }: Resource): CloudPlace['kind'] | null {
  if (SubnetId !== undefined || ResourceType === 'subnet' || AvailabilityZone) return 'subnet'
  return (ResourceType ?? 'vpc') === 'vpc' ? 'vpc' : null
}

/** The main CIDR, and any IPv6 or secondary ones. */
function cidrsOf(resource: Resource): string[] {
  const associations = objectsIn(
    [resource?.CidrBlockAssociationSet, resource?.Ipv6CidrBlockAssociationSet].flat(),
  )
  const associated = associations.filter(one => {
    const [state] = objectsIn(one.CidrBlockState ?? one.Ipv6CidrBlockState)
    return state === undefined || state.State === 'associated'
  })
  const others = associated.map(one => one.CidrBlock ?? one.Ipv6CidrBlock)
  return [...new Set(stringsIn([resource?.CidrBlock ?? resource?.ResourceCidr, ...others]))]
}

function vpcOf(subnet: Resource): string | null {
  return typeof subnet?.VpcId === 'string' ? subnet.VpcId : null
}
