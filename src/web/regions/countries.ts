// Creates, edits and deletes countries, each of which owns a part of 10.0.0.0/8.
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import { type Country, countriesKey } from './regions'

type CountryFields = Pick<Country, 'country_code' | 'country' | 'continent' | 'x_start' | 'x_end'>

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
export async function changeCountry(
  { country_code: country }: Country,
  changes: Partial<Omit<CountryFields, 'country_code'>>,
  ifMatch: number | null,
): Promise<void> {
  const action = new Action()
  const { country: name } = await call(
    { method: 'PATCH', path: '/ipam/countries/{country}', params: { country }, body: changes },
    { action, ifMatch },
  )
  announce(action, t('itemSaved', { name }))
  await refresh()
}

export const countryDeletionOf = ({
  country_code: country,
}: Country): Request<'DELETE', '/ipam/countries/{country}'> => ({
  method: 'DELETE',
  path: '/ipam/countries/{country}',
  params: { country },
})

/** Its regions are kept, and belong to it again if it is recreated. */
export async function deleteCountry(country: Country): Promise<void> {
  const action = new Action()
  await call(countryDeletionOf(country), { action })
  announce(action, t('itemDeleted', { name: country.country }))
  await refresh()
}
