// `aws ec2 describe-subnets` and `aws ec2 get-ipam-resource-cidrs`.
import { cidrOf } from '../cidr-cell.js'
import type { Rows } from '../rows.js'
import type { TextFormat } from './format.js'
import { json } from './json.js'
import { parseJson } from './json-values.js'

type Tag = { readonly Key?: string; readonly Value?: string }
type Resource = { readonly [name: string]: unknown }

const SUBNETS = 'Subnets'
const CIDRS = 'IpamResourceCidrs'

export const awsSubnets: TextFormat = {
  kind: 'aws',
  isIt: text => json.isIt(text) && new RegExp(`"(?:${SUBNETS}|${CIDRS})"\\s*:\\s*\\[`).test(text),
  read(text, rows) {
    const answer = parseJson(text) as Resource
    const subnets = (answer[SUBNETS] ?? answer[CIDRS] ?? []) as readonly Resource[]
    const vpcs = new Set(subnets.map(vpcOf))
    for (const [at, subnet] of subnets.entries()) readSubnet(subnet, at + 1, vpcs.size > 1, rows)
  },
}

/** VPCs may overlap, so each gets its own VRF if there are several. */
function readSubnet(subnet: Resource, row: number, inVrf: boolean, rows: Rows): void {
  const text = String(subnet?.CidrBlock ?? subnet?.ResourceCidr ?? '')
  const cidr = cidrOf(text)
  if (cidr === null) {
    rows.refuse(row, 'network', text, 'it has no CIDR')
    return
  }
  const given = (subnet.Tags ?? subnet.ResourceTags ?? []) as Tag[]
  const name = given.find(({ Key }) => Key === 'Name')?.Value ?? subnet.ResourceName ?? null
  const id = subnet.SubnetId ?? subnet.ResourceId
  const vpc = vpcOf(subnet)
  rows.network(row, {
    cidr,
    vrf: inVrf ? vpc : null,
    description: name === null ? null : String(name),
    location: String(subnet.AvailabilityZone ?? subnet.ResourceRegion ?? '') || null,
    tags: given.filter(({ Key }) => Key !== 'Name').map(({ Key, Value }) => `${Key}=${Value}`),
    customFields: {
      ...(id === undefined ? {} : { aws_id: String(id) }),
      ...(vpc === null ? {} : { aws_vpc: vpc }),
    },
  })
}

function vpcOf(subnet: Resource): string | null {
  return typeof subnet?.VpcId === 'string' ? subnet.VpcId : null
}
