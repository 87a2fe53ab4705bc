// Tags many regions or hosts: the request is checked once, then each resource succeeds or fails by itself. A `TagWork`
// says what to do (add, remove or replace which tags), and a `TagItem` names one resource.

import { because, isFailure, tagKeyOf, withLabelRemovals } from '../../../lib/index.js'
import { readTags } from '../../core/catalogue/tags.js'
import { changeAllocation } from '../../core/claims/allocation-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import { updateNetwork } from '../networks/networks.js'
import { findHost } from '../regions/hosts.js'
import { findRegion } from '../regions/regions.js'
import type { TagItem, TagWork } from './entities.js'

/** The most tags that a resource may end up with. */
const TAGS_MAX = 50

const NOT_FOUND = 'Resource not found'
const TOO_MANY_TAGS = `more than ${TAGS_MAX} tags`

/** Validates the request and normalizes its tags. Refuses tags that no resource could have. */
export function readTagWork(
  command: TagWork & { readonly items: readonly TagItem[] },
  itemsMax: number,
): { readonly work: TagWork } | Refused {
  const { items, resourceType, operation, tags } = command
  const refused = checkItems(items, itemsMax)
  if (refused !== null) return refused
  const parsed = readTags(tags)
  if (isFailure(parsed)) return parsed
  if (parsed.tags.length > TAGS_MAX)
    return invalid('tags', parsed.tags.length, because('count-max', { max: TAGS_MAX }))
  return { work: { resourceType, operation, tags: parsed.tags } }
}

function checkItems(items: readonly TagItem[], itemsMax: number): Refused | null {
  const { length: rows } = items
  if (rows === 0) return invalid('resource_ids', rows, 'must name at least one resource')
  if (rows > itemsMax) return refuse({ code: 'too-many-rows', rows, rowsMax: itemsMax })
  const seen = new Set<string>()
  for (const { key } of items) {
    if (seen.has(key)) return invalid('resource_ids', key, 'must be named once')
    seen.add(key)
  }
  return null
}

/** @returns null on success, even if nothing changed; otherwise the error message for this resource */
export function tagResource(context: CommandContext, work: TagWork, id: number): string | null {
  if (work.resourceType === 'host') {
    const found = findHost(context, id)
    if (isFailure(found)) return NOT_FOUND
    const { allocation } = found
    return retag(context, allocation, work, tags => changeAllocation(context, allocation, { tags }))
  }
  const found = findRegion(context, id)
  if (isFailure(found)) return NOT_FOUND
  const { network } = found
  const update = { type: 'network.update', id, ifRevision: null } as const
  return retag(context, network, work, tags => updateNetwork(context, { ...update, set: { tags } }))
}

/** @param saveTags is called only if the tags differ. */
function retag(
  { version }: CommandContext,
  { tags: before }: Pick<Network, 'tags'>,
  work: TagWork,
  saveTags: (tags: readonly string[]) => void,
): string | null {
  const after = tagsAfter(before, work)
  if (work.operation !== 'remove' && after.length > TAGS_MAX) return TOO_MANY_TAGS
  const isSame =
    after.length === before.length && after.every((tag, index) => tag === before[index])
  // The request names the labels that it removes, and `replace` is specified to replace all tags.
  if (!isSame) saveTags(version < KEPT_LABELS_VERSION ? after : withLabelRemovals(before, after))
  return null
}

/** An added tag replaces the one with the same key in place, or is appended. */
function tagsAfter(before: readonly string[], { operation, tags }: TagWork): readonly string[] {
  if (operation === 'replace') return tags
  const byKey = new Map(before.map(tag => [tagKeyOf(tag), tag]))
  for (const tag of tags) {
    if (operation === 'add') byKey.set(tagKeyOf(tag), tag)
    else byKey.delete(tagKeyOf(tag))
  }
  return [...byKey.values()]
}
