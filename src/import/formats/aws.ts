// Reads the JSON output of `aws ec2 describe-subnets`, `describe-vpcs` and `get-ipam-resource-cidrs`.

import { uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { TextFormat } from './format.js'
import { json } from './json.js'
import { objectsIn, otherKeys, parseJson, stringsIn } from './json-values.js'
import { addNetwork, reserveForCloud } from './scopes.js'

type Tag = { readonly Key?: string; readonly Value?: string }
type Resource = { readonly [name: string]: unknown }

const SUBNETS = 'Subnets'
const VPCS = 'Vpcs'
const CIDRS = 'IpamResourceCidrs'
const READ_KEYS =
  /^(?:CidrBlock|(?:Ipv6)?CidrBlockAssociationSet|Tags|SubnetId|VpcId|AvailabilityZone|Resource(?:Cidr|Tags|Name|Id|Region|Type))$/

export const awsSubnets: TextFormat = {
  kind: 'aws',
  recognizes: text =>
    json.recognizes(text) && new RegExp(`"(?:${SUBNETS}|${VPCS}|${CIDRS})"\\s*:\\s*\\[`).test(text),
  read(text, rows) {
    const output = parseJson(text) as Resource
    const subnets = [VPCS, SUBNETS, CIDRS].flatMap(list => objectsIn(output[list]))
    const vpcs = new Set(subnets.map(vpcOf))
    for (const [at, subnet] of subnets.entries()) readSubnet(subnet, at + 1, vpcs.size > 1, rows)
  },
}

/** Reads a subnet, VPC or IPAM resource. VPCs may overlap, so each gets its own VRF if there are several. */
function readSubnet(
  subnet: Resource,
  row: number,
  hasSeveralVpcs: boolean,
  rows: RowEmitter,
): void {
  const cidrs = cidrsOf(subnet)
  if (cidrs.length === 0) {
    rows.refuse(row, 'network', '', uncoded('it has no CIDR'))
    return
  }
  for (const key of otherKeys(subnet, READ_KEYS)) rows.unreadKeys.add(key)
  const awsTags = (subnet.Tags ?? subnet.ResourceTags ?? []) as Tag[]
  const name = awsTags.find(({ Key }) => Key === 'Name')?.Value ?? subnet.ResourceName ?? null
  const id = subnet.SubnetId ?? subnet.ResourceId
  const vpc = vpcOf(subnet)
  const fields = {
    vrf: hasSeveralVpcs ? vpc : null,
    cloudVrf: vpc,
    description: name === null ? null : String(name),
    location: String(subnet.AvailabilityZone ?? subnet.ResourceRegion ?? '') || null,
    tags: awsTags.filter(({ Key }) => Key !== 'Name').map(({ Key, Value }) => `${Key}=${Value}`),
    customFields: {
      ...(id === undefined ? {} : { aws_id: String(id) }),
      ...(vpc === null ? {} : { aws_vpc: vpc }),
    },
  }
  for (const cidr of cidrs) addNetwork(row, cidr, fields, rows)
  if (subnet.SubnetId === undefined && subnet.ResourceType !== 'subnet' && !subnet.AvailabilityZone)
    return
  for (const cidr of cidrs)
    reserveForCloud(row, cidr, { vrf: fields.vrf, description: 'Reserved by AWS' }, rows)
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
