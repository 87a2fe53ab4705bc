// Creates, edits and deletes countries, each of which owns a part of 10.0.0.0/8.
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import { type Country, countriesKey } from './regions'

export type CountryFields = Pick<
  Country,
  'country_code' | 'country' | 'continent' | 'x_start' | 'x_end'
>

const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: countriesKey })

/** @throws Refusal */
export async function createCountry(fields: CountryFields): Promise<void> {
  const action = new Action()
  const { country: name } = await call(
    {
      method: 'POST',
      path: '/ipam/countries',
      body: fields,
    },
    { action },
  )
  announce(action, t('itemCreated', { name }))
  await refresh()
}

/** @throws Refusal */
export async function changeCountry(fields: CountryFields): Promise<void> {
  const { country_code: code, ...after } = fields
  const action = new Action()
  await call(
    {
      method: 'PATCH',
      path: '/ipam/countries/{country}',
      params: { country: code },
      body: after,
    },
    { action },
  )
  announce(action, t('itemSaved', { name: fields.country }))
  await refresh()
}

/** Its regions are kept, and belong to it again if it is recreated. */
export async function deleteCountry(fields: CountryFields): Promise<void> {
  const action = new Action()
  await call(
    {
      method: 'DELETE',
      path: '/ipam/countries/{country}',
      params: { country: fields.country_code },
    },
    { action },
  )
  announce(action, t('itemDeleted', { name: fields.country }))
  await refresh()
}
