// A row with another name at the same address may be a renamed host or a new one. The allocation is edited in either
// case, and so keeps what people have added. It loses what the source wrote under the old name, unless the row has it.
import type { Allocation, ClaimEditStep } from '../../../../ledger/index.js'
import { timestamp } from '../../../../lib/index.js'
import { keyOfTag } from '../../../cells/field-limits.js'
import type { AddressItem } from '../../../rows.js'
import type { FieldChange } from '../../types.js'
import { changeClause, type Verdict } from '../../verdict.js'
import type { FieldAuthors } from '../types.js'

/** The text fields, with their names in the history. */
const textFields = [
  ['description', 'description'],
  ['owner', 'owner'],
  ['deviceType', 'device_type'],
  ['location', 'location'],
] as const

export function withoutFormerFields(
  verdict: Verdict,
  stored: Allocation,
  item: AddressItem,
  authors: FieldAuthors,
): Verdict {
  const { step } = verdict
  if (step?.command.type !== 'allocation.update') return verdict
  const edit = step.command
  const set = { ...edit.set }
  const changes: FieldChange[] = []
  const cleared = (field: string, from: unknown) => changes.push({ field, from: `${from}`, to: '' })
  const values = { ...stored.details, ...stored }
  for (const [field, name] of textFields) {
    const isStale = values[field] && item[field] === null && !(field in set)
    if (!isStale || authors.get(name) !== 'source') continue
    set[field] = null
    cleared(field, values[field])
  }
  // If the history no longer tells who wrote them, these two go, because they would harm another device.
  const mac = stored.details?.mac
  if (mac && item.mac === null && !('mac' in set) && authors.get('mac_address') !== 'person') {
    Object.assign(set, { mac: null }, stored.details?.otherMacs && { otherMacs: [] })
    if (stored.details?.dhcpSettings) set.dhcpSettings = null
    cleared('mac', mac)
  }
  const { expiresMs } = stored
  const keepsExpiry = item.expiresMs !== null || authors.get('expires_at') === 'person'
  const endsExpiry = expiresMs !== null && !keepsExpiry && edit.expiresMs === undefined
  if (endsExpiry) cleared('expires', timestamp(expiresMs))
  const tags = set.tags ?? stored.tags
  const staleTags = staleTagsOf(tags, item, () => authors)
  if (staleTags.length > 0) set.tags = tags.filter(tag => !staleTags.includes(tag))
  for (const tag of staleTags) cleared('tags', tag)
  for (const [name, value] of Object.entries(stored.details?.customFields ?? {})) {
    const isPlanned = [item.customFields, set.customFields ?? {}].some(one =>
      Object.hasOwn(one, name),
    )
    const isKept = isPlanned || name === 'nat_inside' || name === 'mask_length'
    if (isKept || authors.get(`custom_fields ${name}`) !== 'source') continue
    set.customFields = { ...set.customFields, [name]: null }
    cleared(name, value)
  }
  const command: ClaimEditStep = { ...edit, set, ...(endsExpiry && { expiresMs: null }) }
  return {
    ...verdict,
    reason: [...verdict.reason, ...changes.map(changeClause)],
    changes: [...(verdict.changes ?? []), ...changes],
    step: { ...step, command },
  }
}

/**
 * The tags that the source wrote, and that the row no longer has. A site may have changed with a move.
 * @param authors reads the history, so it is called only if there is a candidate
 */
export function staleTagsOf(
  tags: readonly string[],
  item: AddressItem,
  authors: () => FieldAuthors,
): string[] {
  const candidates = tags.filter(tag => {
    const key = keyOfTag(tag)
    return key !== 'site' && !item.tags.some(listed => keyOfTag(listed) === key)
  })
  if (candidates.length === 0) return candidates
  const written = authors()
  return candidates.filter(tag => written.get(`tags ${tag}`) === 'source')
}
