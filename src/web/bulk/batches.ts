// Sends the changes of many rows in as many transactions as the node's limits require, and records each row's outcome.
import { Refusal } from '../api/call'
import type { Request } from '../api/request'
import type { Api } from '../api/types'

export type Transaction = Request<'POST', '/api/v1/transactions'>
export type Values = Readonly<Record<string, unknown>>

export type RowChange = {
  readonly step: 'update' | 'update_network' | 'update_reservation'
  readonly id: string
  /** The row's address or CIDR. */
  readonly name: string
  /** The revision that was read, so that a concurrent edit is not overwritten. */
  readonly revision: number
  /** The row as it was read. */
  readonly before: Values
  /** Only the fields that change. */
  readonly after: Values
}

/** Every row is in exactly one of the four lists. */
export type Tally = {
  readonly changed: readonly RowChange[]
  /** Edited or removed since they were read. */
  readonly skipped: readonly RowChange[]
  /** The rows of a transaction whose outcome is unknown. */
  readonly unknown: readonly RowChange[]
  readonly untouched: readonly RowChange[]
  readonly refusal?: Refusal
}

export type BatchOutcome = 'applied' | Refusal | 'unknown' | 'stopped'

/** The most steps that the node accepts in one transaction. */
export const STEPS_MAX = 400

export const transactionOf = (steps: readonly Api.TransactionStep[]): Transaction => ({
  method: 'POST',
  path: '/api/v1/transactions',
  body: { steps },
})

export const untouchedTally = (untouched: readonly RowChange[]): Tally => ({
  changed: [],
  skipped: [],
  unknown: [],
  untouched,
})

export async function sendInBatches(
  changes: readonly RowChange[],
  send: (transaction: Transaction) => Promise<BatchOutcome>,
  onProgress?: (tally: Tally) => void,
): Promise<Tally> {
  let tally = untouchedTally(changes)
  let size = STEPS_MAX
  while (tally.untouched.length > 0) {
    const batch = tally.untouched.slice(0, size)
    const rest = tally.untouched.slice(size)
    const steps = batch.map(({ step, id, revision, after }) => ({
      [step]: { id, revision, ...after },
    }))
    const outcome = await send(transactionOf(steps))
    if (outcome === 'stopped') return tally
    if (outcome === 'unknown') return { ...tally, unknown: batch, untouched: rest }
    if (outcome instanceof Refusal) {
      const row = batch[outcome.step ?? -1]
      if (isTooLarge(outcome) && batch.length > 1) size = Math.ceil(batch.length / 2)
      else if (row && isOutdated(outcome)) {
        const untouched = tally.untouched.filter(each => each !== row)
        tally = { ...tally, skipped: [...tally.skipped, row], untouched }
      } else return { ...tally, refusal: reworded(outcome, row) }
    } else {
      tally = { ...tally, changed: [...tally.changed, ...batch], untouched: rest }
    }
    onProgress?.(tally)
  }
  return tally
}

const isTooLarge = ({ code, status }: Refusal): boolean =>
  code === 'too-many-bytes' || status === 413

const isOutdated = ({ code, status }: Refusal): boolean =>
  status === 412 || status === 404 || code === 'allocation-ended'

/** Steps mean nothing to the user, so the refusal names the row and the plain field instead. */
function reworded({ status, message }: Refusal, row: RowChange | undefined): Refusal {
  const plain = message.replace(/steps\[\d+\]\.\w+\./g, '')
  return new Refusal(status, row ? `${row.name}: ${plain}` : plain, undefined)
}
