// The range that the form of a scope or a rule makes on the way.

import type { ReactNode } from 'react'
import { refresh } from '../addresses/actions'
import { type NamedRange, spanOf } from '../addresses/ranges/ranges'
import { Action } from '../api/action'
import { call, Refusal } from '../api/call'
import type { Network } from '../networks/tree/tree'
import { Field, type FieldReader } from '../parts/Form'
import { t } from '../ui/i18n'

type Ends = { readonly first: string; readonly last: string }

type TypedRange = {
  /** The id of the range that has these ends already, if any. */
  readonly existing: readonly string[]
  /** null if there is nothing to make. */
  readonly ends: Ends | null
}

export function NewRangeFields(): ReactNode {
  return (
    <fieldset className="dhcp-new-range">
      <legend>{t('newAddressRange')}</legend>
      <Field name="first" label={t('rangeFirst')} />
      <Field name="last" label={t('rangeLast')} />
    </fieldset>
  )
}

export function typedRange(read: FieldReader, ranges: readonly NamedRange[]): TypedRange {
  const ends = { first: read('first') || read('last'), last: read('last') || read('first') }
  if (ends.first === '') return { existing: [], ends: null }
  const { first, last } = spanOf(ends)
  const same = ranges.find(range => range.first === first && range.last === last)
  return same ? { existing: [same.record.id], ends: null } : { existing: [], ends }
}

/** Makes a range for `use`, and deletes it again if that is refused, so that the form can be sent once more. */
export async function withNewRange(
  network: Network,
  ends: Ends | null,
  use: (added: readonly string[], action: Action) => Promise<void>,
): Promise<void> {
  const action = new Action()
  if (ends === null) return use([], action)
  const body = { network_id: network.id, ...ends }
  const { id } = await call({ method: 'POST', path: '/api/v1/ranges', body }, { action })
  try {
    await use([id], action)
  } catch (error) {
    // After a failure of the node, the scope may serve the range.
    if (error instanceof Refusal && error.status < 500)
      await call({ method: 'DELETE', path: '/api/v1/ranges/{id}', params: { id } }, { action })
    throw error
  }
  await refresh(network.id)
}
