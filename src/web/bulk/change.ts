// Reads many rows, and releases many addresses, atomically for up to STEPS_MAX rows.

import { releaseSteps } from '../addresses/actions'
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import { STEPS_MAX, type Transaction, transactionOf } from './batches'
import { clearSelection } from './selection'

type Step = Api.TransactionStep

/** Maximum concurrent requests. */
const CONCURRENCY = 6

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
  const action = new Action()
  let n = 0
  try {
    for (const transaction of releasesOf(ids))
      n += (await call(transaction, { action })).results.length
  } finally {
    await refreshLists()
    // If a later transaction has failed, the earlier ones can still be undone.
    if (n > 0) announce(action, t('severalReleased', { n }))
  }
  clearSelection()
}

function transactionsOf(steps: readonly Step[]): Transaction[] {
  return Array.from({ length: Math.ceil(steps.length / STEPS_MAX) }, (_, index) =>
    transactionOf(steps.slice(index * STEPS_MAX, (index + 1) * STEPS_MAX)),
  )
}

export async function refreshLists(): Promise<void> {
  const keys = ['addresses', 'networks', 'allocation', 'history']
  await Promise.all(keys.map(key => queryClient.invalidateQueries({ queryKey: [key] })))
}

/** Returns the rows in the order of `ids`. */
export async function readAll<Answer>(
  ids: readonly string[],
  read: (id: string) => Promise<Answer>,
): Promise<readonly Answer[]> {
  const rows: Answer[] = []
  let next = 0
  const worker = async (): Promise<void> => {
    for (let index = next++; index < ids.length; index = next++) {
      const id = ids[index] as string
      rows[index] = await read(id).catch(error => {
        // The other workers stop too.
        next = ids.length
        throw error
      })
    }
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, worker))
  return rows
}
