// Validates the fields that a network has only for NetBox clients: its aggregate, and the site that was set as its scope.

import { isFailure } from '../../../lib/index.js'
import {
  aggregateOf,
  aggregateText,
  isAggregate,
  parseAggregate,
} from '../../core/catalogue/aggregate-fields.js'
import { checkCustomFields } from '../../core/catalogue/custom-values.js'
import { readTags } from '../../core/catalogue/tags.js'
import { checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'

const DESCRIPTION_CHARACTERS_MAX = 4096

/** null removes a field, and an omitted one is unchanged. */
export type NetboxChanges = {
  readonly aggregate?: string | null
  readonly scopeSite?: string | null
}

/** @param old null for a new network */
export function readNetboxChanges(
  context: CommandContext,
  old: Network | null,
  { aggregate, scopeSite }: NetboxChanges,
): NetboxChanges | Refused {
  const scope = scopeSite === undefined ? {} : { scopeSite }
  if (aggregate === undefined) return scope
  if (aggregate === null) return { ...scope, aggregate }
  const fields = parseAggregate(aggregate)
  if (fields === null)
    return invalid(
      'aggregate',
      aggregate,
      'must be a JSON object with description, tags and custom_fields',
    )
  const tagList = readTags(fields.tags)
  if (isFailure(tagList)) return tagList
  const oldFields = old !== null && isAggregate(old) ? aggregateOf(old).customFields : {}
  const refused =
    checkText('description', fields.description ?? '', DESCRIPTION_CHARACTERS_MAX) ??
    checkCustomFields(context, 'aggregate', fields.customFields, oldFields)
  return refused ?? { ...scope, aggregate: aggregateText({ ...fields, tags: tagList.tags }) }
}

/** The aggregate's fields end with the network's RIR, because the aggregate does. */
export function withNetboxChanges(network: Network, changes: NetboxChanges): Network {
  const { aggregate: oldAggregate, scopeSite: oldScopeSite, ...others } = network
  const { aggregate = oldAggregate, scopeSite = oldScopeSite } = changes
  const hasRir = network.tags.some(tag => tag.startsWith('rir='))
  return { ...others, ...(aggregate && hasRir && { aggregate }), ...(scopeSite && { scopeSite }) }
}
