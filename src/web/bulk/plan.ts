// Works out what a bulk edit would change in each row, and asks the node whether it would accept that.

import { call, Refusal } from '../api/call'
import { previewOf, withinPatience } from '../api/preview'
import { distinct, type Warning } from '../api/warnings'
import { withLabelRemovals } from '../networks/labels'
import { type RowChange, sendInBatches, type Values } from './batches'
import { readAll } from './change'
import { isReservation, type Kind } from './selection'

type Row = Values & {
  readonly id: string
  readonly revision: number
  /** A reservation without details has none. */
  readonly tags?: readonly string[] | undefined
}

export type BulkEdit = {
  /** A field that is missing stays unchanged, and null clears one. */
  readonly set: Values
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
  network: { path: '/api/v1/networks/{id}', step: 'update_network' },
  address: { path: '/api/v1/allocations/{id}', step: 'update' },
  reservation: { path: '/api/v1/reservations/{id}', step: 'update_reservation' },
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
  const answers = await readAll(ids, async id => {
    const row = await readRow(kind, id, signal)
    onRead(++readCount)
    return row ?? []
  })
  const rows = answers.flat()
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

/** @returns undefined if the row is gone */
async function readRow(kind: Kind, id: string, signal: AbortSignal): Promise<Row | undefined> {
  try {
    const { path } = endpointOf(kind, id)
    const row: Row = await call({ method: 'GET', path, params: { id } }, { signal })
    const isCurrent = kind === 'network' || row.status === 'allocated' || row.status === 'active'
    return isCurrent ? row : undefined
  } catch (error) {
    if (error instanceof Refusal && error.status === 404) return undefined
    throw error
  }
}

/** Only the fields that differ from the row's current values; undefined if none does. */
function changeOf(kind: Kind, row: Row, edit: BulkEdit): RowChange | undefined {
  const { id, revision, tags: oldTags = [] } = row
  const tags = [...new Set([...oldTags, ...edit.addTags])].filter(
    tag => !edit.removeTags.includes(tag),
  )
  const differing = Object.entries(edit.set).filter(
    ([name, value]) => (row[name] ?? null) !== value,
  )
  const haveTagsChanged = tags.join() !== oldTags.join()
  if (differing.length === 0 && !haveTagsChanged) return undefined
  const oldValues = differing.map(([name]) => [name, row[name] ?? null])
  return {
    step: endpointOf(kind, id).step,
    id,
    name: String(row.cidr ?? row.ip),
    revision,
    before: {
      ...Object.fromEntries(oldValues),
      ...(haveTagsChanged && { tags: oldTags }),
    },
    after: {
      ...Object.fromEntries(differing),
      ...(haveTagsChanged && { tags: withLabelRemovals(oldTags, tags) }),
    },
  }
}
