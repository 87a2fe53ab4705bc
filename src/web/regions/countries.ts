// Creates, edits and deletes countries, each of which owns a part of 10.0.0.0/8.
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { type Country, countriesKey } from './regions'

export type CountryFields = Pick<
  Country,
  'country_code' | 'country' | 'continent' | 'x_start' | 'x_end'
>

const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: countriesKey })
/** Wraps the action behind a notice's Undo button so that it also reloads the countries. */
const withRefresh = (undo: () => Promise<unknown>) => async (): Promise<void> => {
  await undo()
  await refresh()
}

/** @throws Refusal */
export async function createCountry(fields: CountryFields): Promise<void> {
  const { country_code: code, country: name } = await call({
    method: 'POST',
    path: '/ipam/countries',
    body: fields,
  })
  showNotice(
    t('itemCreated', { name }),
    withRefresh(() =>
      call({ method: 'DELETE', path: '/ipam/countries/{country}', params: { country: code } }),
    ),
  )
  await refresh()
}

/** @throws Refusal */
export async function changeCountry(before: CountryFields, fields: CountryFields): Promise<void> {
  const { country_code: code, ...after } = fields
  const { country_code: _, ...previous } = before
  await call({
    method: 'PATCH',
    path: '/ipam/countries/{country}',
    params: { country: code },
    body: after,
  })
  showNotice(
    t('itemSaved', { name: fields.country }),
    withRefresh(() =>
      call({
        method: 'PATCH',
        path: '/ipam/countries/{country}',
        params: { country: code },
        body: previous,
      }),
    ),
  )
  await refresh()
}

/** Its regions are kept, and belong to it again if it is recreated. */
export async function deleteCountry(fields: CountryFields): Promise<void> {
  await call({
    method: 'DELETE',
    path: '/ipam/countries/{country}',
    params: { country: fields.country_code },
  })
  showNotice(
    t('itemDeleted', { name: fields.country }),
    withRefresh(() => call({ method: 'POST', path: '/ipam/countries', body: fields })),
  )
  await refresh()
}
