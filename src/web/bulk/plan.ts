// Works out what a bulk edit would change in each row, and asks the node whether it would accept that.

import { call } from '../api/call'
import { previewOf, withinPatience } from '../api/preview'
import { distinct, type Warning } from '../api/warnings'
import { withLabelRemovals } from '../networks/labels'
import type { CustomChanges } from '../parts/customValues'
import { type RowChange, sendInBatches, type Values } from './batches'
import { readInPages } from './change'
import { isReservation, type Kind } from './selection'

type Row = Values & {
  readonly id: string
  readonly revision: number
  /** A reservation without details has none. */
  readonly tags?: readonly string[] | undefined
  readonly custom_fields?: CustomChanges | undefined
}

export type BulkEdit = {
  /** A field that is missing stays unchanged, and null clears one. */
  readonly set: Values
  readonly customFields: CustomChanges
  readonly addTags: readonly string[]
  readonly removeTags: readonly string[]
}

export type Plan = {
  readonly changes: readonly RowChange[]
  /** The number of rows that already have the values. */
  readonly sameCount: number
  /** The number of rows that were released or deleted after they were selected. */
  readonly goneCount: number
  readonly warnings: readonly Warning[]
}

const endpoints = {
  network: { path: '/api/v1/networks', step: 'update_network' },
  address: { path: '/api/v1/allocations', step: 'update' },
  reservation: { path: '/api/v1/reservations', step: 'update_reservation' },
} as const
const endpointOf = (kind: Kind, id: string) => endpoints[isReservation(id) ? 'reservation' : kind]

/** @throws Refusal if the node would refuse a row, so that such an edit is not even begun */
export async function planEdit(
  kind: Kind,
  ids: readonly string[],
  edit: BulkEdit,
  { signal, onRead }: { readonly signal: AbortSignal; readonly onRead: (count: number) => void },
): Promise<Plan> {
  let readCount = 0
  const rows: Row[] = []
  for (const { path } of Object.values(endpoints)) {
    const idsOfPath = ids.filter(id => endpointOf(kind, id).path === path)
    const found = await readInPages<Row>(idsOfPath, async page => {
      const answer = await call({ method: 'GET', path, query: { ids: page.join() } }, { signal })
      readCount += page.length
      onRead(readCount)
      return answer
    })
    rows.push(...found.filter(row => kind === 'network' || isCurrent(row)))
  }
  const changes = rows.flatMap(row => changeOf(kind, row, edit) ?? [])
  const warnings: Warning[] = []
  const { refusal } = await sendInBatches(changes, async transaction => {
    const preview = await withinPatience(previewOf([transaction], signal))
    signal.throwIfAborted()
    warnings.push(...preview.warnings)
    return preview.refusal ?? 'applied'
  })
  if (refusal) throw refusal
  return {
    changes,
    sameCount: rows.length - changes.length,
    goneCount: ids.length - rows.length,
    warnings: distinct(warnings),
  }
}

const isCurrent = ({ status }: Row): boolean => status === 'allocated' || status === 'active'

const differingFrom = (row: Values, set: Values): Values =>
  Object.fromEntries(Object.entries(set).filter(([name, value]) => (row[name] ?? null) !== value))

/** Only the fields that differ from the row's current values; undefined if none does. */
function changeOf(kind: Kind, row: Row, edit: BulkEdit): RowChange | undefined {
  const { id, revision, tags: oldTags = [] } = row
  const tags = [...new Set([...oldTags, ...edit.addTags])].filter(
    tag => !edit.removeTags.includes(tag),
  )
  const customFields = differingFrom(row.custom_fields ?? {}, edit.customFields)
  const after = {
    ...differingFrom(row, edit.set),
    ...(Object.keys(customFields).length > 0 && { custom_fields: customFields }),
    ...(tags.join() !== oldTags.join() && { tags: withLabelRemovals(oldTags, tags) }),
  }
  if (Object.keys(after).length === 0) return undefined
  const { step } = endpointOf(kind, id)
  return { step, id, name: String(row.cidr ?? row.ip), revision, before: row, after }
}
