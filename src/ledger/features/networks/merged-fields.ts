// Works out the fields of a merged network. It takes each value that only some of the networks have, and the merge is
// refused if two of them disagree.

import { isFailure, statusOf, tagKeyOf } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { labelValueOf } from '../../space/networks/labels.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { labelKeys } from '../../space/networks/tag-forms.js'
import { isSameLabel } from './kept-labels.js'
import { vlanOf } from './vlan-links.js'

type Value = string | number | boolean
const TAG = 'tags.'
const CUSTOM_FIELD = 'custom_fields.'

/**
 * @param merged the first network with its new CIDR, and with a subnet facet if any of the networks has one
 * @param nodes the first one keeps its id
 */
export function withMergedFields(
  context: CommandContext,
  merged: Network,
  nodes: readonly NetworkNode[],
): Network | Refused {
  if (context.version < KEPT_LABELS_VERSION) return merged
  const values = checkSameLabels(context, nodes) ?? mergeValues(context, nodes)
  if (isFailure(values)) return values
  const named = (prefix: string): [string, Value][] =>
    [...values].flatMap(([field, value]) =>
      field.startsWith(prefix) ? [[field.slice(prefix.length), value]] : [],
    )
  const customFields = Object.fromEntries(named(CUSTOM_FIELD))
  const anyFacet = nodes.find(({ network }) => network.subnet !== null)?.network.subnet ?? null
  const facet = merged.subnet ?? anyFacet
  const vlanClaimId = values.get('vlan') as number | undefined
  const aggregate = values.get('aggregate') as string | undefined
  return {
    ...merged,
    ...(aggregate !== undefined && { aggregate }),
    description: (values.get('description') as string | undefined) ?? merged.description,
    holdHours: (values.get('hold_hours') as number | undefined) ?? 0,
    tags: named(TAG).map(([, tag]) => String(tag)),
    subnet: facet && {
      ...facet,
      vlanId: (values.get('vlan_id') as number | undefined) ?? null,
      location: (values.get('location') as string | undefined) ?? facet.location,
      customFields,
      // The value 0 says that the custom field `vlan` is not the id of a VLAN.
      vlanClaimId: vlanClaimId ?? ('vlan' in customFields ? 0 : null),
    },
  }
}

/** A missing label differs from any other, because it would move that network's hosts to a tenant, site or role. */
function checkSameLabels(context: CommandContext, nodes: readonly NetworkNode[]): Refused | null {
  const [first, ...others] = nodes as [NetworkNode, ...NetworkNode[]]
  for (const other of others) {
    const key = labelKeys.find(
      one => !isSameLabel(context, one, labelValueOf(first, one), labelValueOf(other, one)),
    )
    if (key !== undefined) return conflict(key, first.network, other.network)
  }
  return null
}

function mergeValues(
  context: CommandContext,
  nodes: readonly NetworkNode[],
): ReadonlyMap<string, Value> | Refused {
  const found = new Map<string, { readonly value: Value; readonly network: Network }>()
  // These were compared already, and may differ in their spelling.
  const labelFields = new Set([...labelKeys, 'status'].map(key => `${TAG}${key}`))
  for (const { network } of nodes)
    for (const [field, value] of valuesOf(context, network)) {
      if (value === null) continue
      const earlier = found.get(field)
      if (earlier === undefined) found.set(field, { value, network })
      else if (earlier.value !== value && !labelFields.has(field))
        return conflict(field, earlier.network, network)
    }
  return new Map([...found].map(([field, { value }]) => [field, value]))
}

/** The values by their names in the API; null if one is not set. */
function valuesOf(context: CommandContext, network: Network): [string, Value | null][] {
  const { subnet, tags } = network
  return [
    ['status', statusOf(tags)],
    ['all_usable', network.allUsable],
    ['vlan_id', subnet?.vlanId ?? null],
    ['vlan', vlanOf(context, subnet)?.claim.id ?? null],
    ['hold_hours', network.holdHours || null],
    ['location', subnet?.location || null],
    ['description', network.description || null],
    ['aggregate', network.aggregate ?? null],
    ...tags.map((tag): [string, Value] => [`${TAG}${tagKeyOf(tag)}`, tag]),
    ...Object.entries(subnet?.customFields ?? {}).map(([name, value]): [string, Value] => [
      `${CUSTOM_FIELD}${name}`,
      value,
    ]),
  ]
}

function conflict(field: string, network: Network, other: Network): Refused {
  return refuse({
    code: 'merge-conflict',
    what: field,
    cidr: formatCidr(network),
    other: formatCidr(other),
  })
}
