// Recognizes and undoes the changes with which a deletion gave its inner networks the labels that they had inherited.

import { isFailure, tagKeyOf, tagValue } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Change } from '../../core/history/change.js'
import { deepEqual } from '../../core/no-change.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'
import { labelValueOf } from '../../space/networks/labels.js'
import { saveNetwork } from '../networks/networks.js'

const EDITED_FIELDS: ReadonlySet<string> = new Set(['tags', 'updated_at', 'revision'])
const PASSED_KEYS = ['tenant', 'site'] as const

/** Those of a log entry's changes that only add a tenant or site to a network that remains inside a deleted one. */
export function passedLabelsOf(changes: readonly Change[], version: number): ReadonlySet<Change> {
  if (version < KEPT_LABELS_VERSION) return new Set()
  const deletions = changes.filter(({ action }) => action === 'network.deleted')
  const deletedIds = new Set(deletions.map(({ entityId }) => entityId))
  const deleted = deletions.map(({ before }) => ({
    vrfId: before?.vrf_id,
    cidr: parseCidr(String(before?.cidr)),
  }))
  const isInside = ({ entityId, before }: Change): boolean => {
    const inner = parseCidr(String(before?.cidr))
    if (isFailure(inner) || deletedIds.has(entityId)) return false
    return deleted.some(
      ({ vrfId, cidr }) =>
        vrfId === before?.vrf_id && !isFailure(cidr) && cidrContains(cidr, inner),
    )
  }
  return new Set(changes.filter(change => onlyAddsLabels(change) && isInside(change)))
}

/** Call it once the deleted networks are restored. A network keeps a label that it would not inherit again. */
export function takeLabelsBack(context: CommandContext, passed: ReadonlySet<Change>): void {
  for (const { entityId, revision, before } of passed) {
    const node = context.space.node(entityId)
    if (node === null || node.parent === null || node.network.revision !== revision) continue
    const { network, parent } = node
    const inherited = PASSED_KEYS.filter(key => tagValue(tagsOf(before), key) === null).flatMap(
      key => {
        const value = labelValueOf(parent, key)
        return value === null ? [] : `${key}=${value}`
      },
    )
    saveNetwork(context, network, { tags: network.tags.filter(tag => !inherited.includes(tag)) })
  }
}

function onlyAddsLabels({ action, before, after }: Change): boolean {
  if (action !== 'network.updated' || !deepEqual(before, after, EDITED_FIELDS)) return false
  const old = tagsOf(before)
  const added = tagsOf(after).slice(old.length)
  const areLabels = added.every(tag => PASSED_KEYS.some(key => key === tagKeyOf(tag)))
  return added.length > 0 && areLabels && deepEqual([...old, ...added], tagsOf(after))
}

function tagsOf(image: Image | null): readonly string[] {
  return (image?.tags ?? []) as readonly string[]
}
