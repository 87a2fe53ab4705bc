// A NetBox aggregate is a network of the default VRF with the tag `rir=…`. If that network is a prefix too, the
// aggregate's other fields are kept apart in `Network.aggregate`. Until either is written, both show the network's fields.

import { builtInFields, isMadeAsAggregate, isPlain, tagValue } from '../../../lib/index.js'
import type { CustomFields } from '../../declarations/image.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { isDhcpField } from '../dhcp/dhcp-fields.js'
import type { Network } from '../entities.js'

export type AggregateFields = {
  readonly description: string | null
  /** Its tenant and plain tags. The RIR stays a tag of the network. */
  readonly tags: readonly string[]
  readonly customFields: CustomFields
}

export const NO_AGGREGATE_FIELDS: AggregateFields = {
  description: null,
  tags: [],
  customFields: {},
}

export function isAggregate({ vrfId, tags }: Network): boolean {
  return vrfId === DEFAULT_VRF_ID && tagValue(tags, 'rir') !== null
}

/** Whether the network's prefix was deleted, so that only its aggregate remains. */
export function hasOnlyAggregate(network: Network): boolean {
  const hasOwnFields = network.aggregate !== undefined && isAggregate(network)
  return hasOwnFields && isMadeAsAggregate(network.subnet?.customFields)
}

/** The aggregate's own fields, or else those of the network's fields that an aggregate can have. */
export function aggregateOf({ aggregate, description, tags, subnet }: Network): AggregateFields {
  const own = aggregate === undefined ? null : parseAggregate(aggregate)
  if (own !== null) return own
  const fields = Object.entries(subnet?.customFields ?? {}).filter(([name]) =>
    builtInFields.has(name) ? ['comments', 'date_added'].includes(name) : !isDhcpField(name),
  )
  return {
    description,
    tags: tags.filter(tag => isPlain(tag) || tag.startsWith('tenant=')),
    customFields: Object.fromEntries(fields),
  }
}

/** The form that is stored, recorded in the history and exported. */
export function aggregateText({ description, tags, customFields }: AggregateFields): string {
  return JSON.stringify({ description, tags, custom_fields: customFields })
}

/** Omitted fields are empty. @returns null if the text is not in the form of `aggregateText` */
export function parseAggregate(text: string): AggregateFields | null {
  const value = parseJson(text)
  if (!isObject(value)) return null
  const { description = null, tags = [], custom_fields: customFields = {}, ...unknown } = value
  const isScalar = (field: unknown): boolean => typeof field !== 'object'
  const isValid =
    Object.keys(unknown).length === 0 &&
    (description === null || typeof description === 'string') &&
    Array.isArray(tags) &&
    tags.every(tag => typeof tag === 'string') &&
    isObject(customFields) &&
    Object.values(customFields).every(isScalar)
  return isValid ? { description, tags, customFields: customFields as CustomFields } : null
}

/** @param stored the value of `Network.aggregate`, or of that field in an image */
export function aggregateTagsIn(stored: unknown): readonly string[] {
  return (typeof stored === 'string' ? parseAggregate(stored)?.tags : undefined) ?? []
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

function isObject(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
