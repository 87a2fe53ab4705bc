// Applies the same change to many networks or addresses, atomically for up to STEPS_MAX rows.

import { releaseSteps } from '../addresses/actions'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { clearSelection, isReservation, type Kind } from './selection'

type Values = Readonly<Record<string, unknown>>
type Row = Values & {
  readonly id: string
  readonly revision: number
  /** A reservation without details has none. */
  readonly tags?: readonly string[] | undefined
}
/** Includes the revision, so concurrent edits are not overwritten. */
type Change = { readonly id: string; readonly revision: number; readonly set: Values }
type Step = Api.TransactionStep
type Transaction = Request<'POST', '/api/v1/transactions'>

export type BulkEdit = {
  readonly set: Values
  readonly addTags: readonly string[]
  readonly removeTags: readonly string[]
}

const endpoints = {
  network: { path: '/api/v1/networks/{id}', updateStep: 'update_network' },
  address: { path: '/api/v1/allocations/{id}', updateStep: 'update' },
  reservation: { path: '/api/v1/reservations/{id}', updateStep: 'update_reservation' },
} as const satisfies Record<string, { path: string; updateStep: keyof Step }>
const endpointOf = (kind: Kind, id: string) => endpoints[isReservation(id) ? 'reservation' : kind]
/** Maximum concurrent requests. */
const CONCURRENCY = 6
/** The most steps the node accepts in one transaction. Larger changes are split into several transactions. */
const STEPS_MAX = 400

/** @throws Refusal if a transaction is rejected; that one changes nothing, but earlier ones stay applied */
export async function changeMany(
  kind: Kind,
  ids: readonly string[],
  { set, addTags, removeTags }: BulkEdit,
): Promise<void> {
  const rows = await readAll<Row>(ids, id =>
    call({ method: 'GET', path: endpointOf(kind, id).path, params: { id } }),
  )
  const edits = rows
    .map(row => ({ row, set: changesOf(row, { set, addTags, removeTags }) }))
    .filter(change => Object.keys(change.set).length > 0)
  const update = ({ set: values, ...idAndRevision }: Change): Step => ({
    [endpointOf(kind, idAndRevision.id).updateStep]: { ...idAndRevision, ...values },
  })
  const steps = edits.map(({ row: { id, revision }, set }) => update({ id, revision, set }))
  // The notice's callback is its Undo action.
  await runInTransactions(steps, changed =>
    showNotice(t('nUpdated', { n: changed.length }), async () => {
      const undoChanges = edits.slice(0, changed.length).map(({ row, set: values }, index) => ({
        id: row.id,
        revision: changed[index]?.revision ?? 0,
        set: Object.fromEntries(
          Object.keys(values).map(name => [name, row[name] ?? (name === 'tags' ? [] : null)]),
        ),
      }))
      await runInTransactions(undoChanges.map(update))
    }),
  )
  clearSelection()
}

/** Only the fields that differ from the row's current values. */
function changesOf(row: Row, { set, addTags, removeTags }: BulkEdit): Values {
  const changed = Object.entries(set).filter(([name, value]) => (row[name] ?? null) !== value)
  const { tags: oldTags = [] } = row
  const tags = [...new Set([...oldTags, ...addTags])].filter(tag => !removeTags.includes(tag))
  const haveTagsChanged = tags.join() !== oldTags.join()
  return { ...Object.fromEntries(changed), ...(haveTagsChanged && { tags }) }
}

/** The other addresses of the selected dual-stack hosts, except those that are selected too. */
export async function readOtherAddresses(
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Api.Allocation[]> {
  const path = '/api/v1/allocations/{id}/other-family'
  const others = await readAll(ids, id => call({ method: 'GET', path, params: { id } }, { signal }))
  const selected = new Set(ids)
  return others.flat().filter(({ id }) => !selected.has(id))
}

export const releasesOf = (ids: readonly string[]): Transaction[] =>
  transactionsOf(releaseSteps(ids))

export async function releaseMany(ids: readonly string[]): Promise<void> {
  await runInTransactions(releaseSteps(ids), ({ length: n }) =>
    showNotice(t('severalReleased', { n }), () =>
      runInTransactions(ids.slice(0, n).map(id => ({ restore: { id } }))),
    ),
  )
  clearSelection()
}

function transactionsOf(steps: readonly Step[]): Transaction[] {
  return Array.from({ length: Math.ceil(steps.length / STEPS_MAX) }, (_, index) => ({
    method: 'POST',
    path: '/api/v1/transactions',
    body: { steps: steps.slice(index * STEPS_MAX, (index + 1) * STEPS_MAX) },
  }))
}

/** @param onDone receives the rows that were changed, even if a later transaction fails, so that they can be undone */
async function runInTransactions(
  steps: readonly Step[],
  onDone?: (rows: readonly Row[]) => void,
): Promise<void> {
  const results: Row[] = []
  try {
    for (const transaction of transactionsOf(steps)) {
      const answer = await call(transaction)
      results.push(...(answer.results as readonly Row[]))
    }
  } finally {
    const keys = ['addresses', 'networks', 'allocation', 'history']
    await Promise.all(keys.map(key => queryClient.invalidateQueries({ queryKey: [key] })))
    if (results.length > 0 || steps.length === 0) onDone?.(results)
  }
}

/** Returns the rows in the order of `ids`. */
async function readAll<Answer>(
  ids: readonly string[],
  read: (id: string) => Promise<Answer>,
): Promise<readonly Answer[]> {
  const rows: Answer[] = []
  let next = 0
  const worker = async (): Promise<void> => {
    for (let index = next++; index < ids.length; index = next++) {
      const id = ids[index] as string
      rows[index] = await read(id)
    }
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, worker))
  return rows
}
