// Creates, edits and deletes countries, each of which owns a part of 10.0.0.0/8.
import { call } from '../api/call'
import { client } from '../api/client'
import { showNotice } from '../look/Notice'
import { t } from '../look/words'
import { type Country, countriesKey } from './regions'

export type CountryFacts = Pick<
  Country,
  'country_code' | 'country' | 'continent' | 'x_start' | 'x_end'
>

const PATH = 'ipam/countries'
const refresh = (): Promise<void> => client.invalidateQueries({ queryKey: countriesKey })
const withRefresh = (undo: () => Promise<unknown>) => async (): Promise<void> => {
  await undo()
  await refresh()
}

/** @throws Refusal */
export async function makeCountry(facts: CountryFacts): Promise<void> {
  const { country_code: code, country: name } = await call<Country>('POST', PATH, facts)
  showNotice(
    t('isMade', { name }),
    withRefresh(() => call('DELETE', `${PATH}/${code}`)),
  )
  await refresh()
}

/** @throws Refusal */
export async function changeCountry(before: CountryFacts, facts: CountryFacts): Promise<void> {
  const { country_code: code, ...after } = facts
  const { country_code: _, ...former } = before
  await call('PATCH', `${PATH}/${code}`, after)
  showNotice(
    t('isSaved', { name: facts.country }),
    withRefresh(() => call('PATCH', `${PATH}/${code}`, former)),
  )
  await refresh()
}

/** Its regions are kept, and belong to it again if it is recreated. */
export async function deleteCountry(facts: CountryFacts): Promise<void> {
  await call('DELETE', `${PATH}/${facts.country_code}`)
  showNotice(
    t('isGone', { name: facts.country }),
    withRefresh(() => call('POST', PATH, facts)),
  )
  await refresh()
}
