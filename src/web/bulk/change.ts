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

/** The most ids that the node reads in one request. */
const PAGE_IDS = 200

/** The other addresses of the selected dual-stack hosts, except those that are selected too. */
export async function readOtherAddresses(
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Api.Allocation[]> {
  const others = await readInPages(ids, page => {
    const query = { other_family_of: page.join() }
    return call({ method: 'GET', path: '/api/v1/allocations', query }, { signal })
  })
  const selected = new Set(ids)
  return others.filter(({ id }) => !selected.has(id))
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

export async function readInPages<Row>(
  ids: readonly string[],
  read: (page: readonly string[]) => Promise<readonly Row[]>,
): Promise<Row[]> {
  const rows: Row[] = []
  for (let start = 0; start < ids.length; start += PAGE_IDS)
    rows.push(...(await read(ids.slice(start, start + PAGE_IDS))))
  return rows
}
