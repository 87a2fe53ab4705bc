// Writes the changes in which an address lost a host name or MAC, or something that a firewall's list may have lost a
// tag, its owner or a custom field's value. A new allocation loses nothing, so it costs no row.
import {
  type Change,
  type Image,
  type LabelKey,
  labelForm,
  labelKeys,
  macsOfImage,
  tagsIn,
} from '../../../ledger/index.js'
import { anyValuePattern, foldCase } from '../../../lib/index.js'
import type { Database } from '../../open.js'
import { packChangePosition } from '../../tables/change-encoding.js'
import { fieldToken } from './listing-row.js'
import { RowInserter } from './row-inserter.js'

export const hostFields = ['mac_address', 'hostname'] as const
export type HostField = (typeof hostFields)[number]

/** In lower case, without a final dot. */
export function hostKeyOf(text: string): string {
  return foldCase(text).replace(/\.$/, '')
}

/** None if the allocation has ended. */
export function liveKeysOf(image: Image | null, field: HostField): readonly string[] {
  if (image?.status !== 'allocated') return []
  if (field === 'mac_address') return macsOfImage(image)
  return typeof image.hostname === 'string' ? [hostKeyOf(image.hostname)] : []
}

/** No host name or MAC begins with a line break. @param tag a whole tag, or `key=*` for any value */
export const lostTagKey = (tag: string): string => `\n${tag.normalize('NFC')}`
export const lostLabelKey = (key: LabelKey, form: string): string => `\n=${key}=${form}`
export const lostOwnerKey = (owner: string): string => `\n=owner=${foldCase(owner)}`
export const lostFieldKey = (name: string, value: unknown): string =>
  `\n=field${fieldToken(name, value)}`

/** What changes its place may leave a member's part of the plan, which for them is a loss too. */
function lostTagKeysOf({ action, entity, before, after }: Change): string[] {
  if (action === 'site.renamed') return [lostLabelKey('site', labelForm(String(before?.site)))]
  if (entity !== 'allocation' && entity !== 'network' && entity !== 'range') return []
  const had = tagsIn(before)
  if (had.length === 0) return []
  const kept = hasMoved(before, after) ? [] : tagsIn(after)
  return had
    .filter(tag => !kept.includes(tag))
    .flatMap(tag => {
      const [name = ''] = tag.split('=', 1)
      const label = labelKeys.filter(key => key === name)
      const value = tag.slice(name.length + 1)
      return [
        lostTagKey(tag),
        lostTagKey(anyValuePattern(name)),
        ...label.map(key => lostLabelKey(key, labelForm(value))),
      ]
    })
}

function lostOwnerKeysOf({ entity, before, after }: Change): string[] {
  const owner = entity === 'allocation' && before?.status === 'allocated' ? before.owner : null
  if (typeof owner !== 'string') return []
  const isKept = after?.status === 'allocated' && after.owner === owner && !hasMoved(before, after)
  return isKept ? [] : [lostOwnerKey(owner)]
}

function lostFieldKeysOf({ entity, before, after }: Change): string[] {
  if (entity !== 'allocation') return []
  const kept = hasMoved(before, after) ? [] : liveFieldKeysOf(after)
  return liveFieldKeysOf(before).filter(key => !kept.includes(key))
}

function liveFieldKeysOf(image: Image | null): string[] {
  const fields = image?.status === 'allocated' ? image.custom_fields : null
  return Object.entries(fields ?? {}).map(([name, value]) => lostFieldKey(name, value))
}

function hasMoved(before: Image | null, after: Image | null): boolean {
  return ['vrf_id', 'network_id', 'cidr'].some(field => before?.[field] !== after?.[field])
}

export class LossTable {
  readonly #losses: RowInserter

  constructor(db: Database) {
    this.#losses = new RowInserter(db, 'losses', 'IGNORE')
  }

  add(changes: readonly Change[]): void {
    const rows: [string, number][] = []
    for (const change of changes) {
      if (change.before === null) continue
      for (const key of [
        ...lostTagKeysOf(change),
        ...lostOwnerKeysOf(change),
        ...lostFieldKeysOf(change),
      ])
        rows.push([key, packChangePosition(change)])
      if (change.entity !== 'allocation') continue
      for (const field of hostFields) {
        const kept = liveKeysOf(change.after, field)
        for (const key of liveKeysOf(change.before, field))
          if (!kept.includes(key)) rows.push([key, packChangePosition(change)])
      }
    }
    this.#losses.insert(rows)
  }
}
