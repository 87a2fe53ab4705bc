// Creates or edits a country, which owns the addresses 10.X.0.0/16 for each X from `x_start` to `x_end`.
import type { ReactNode } from 'react'
import { Confirm } from '../parts/Confirm'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { type CountryFields, changeCountry, createCountry, deleteCountry } from './countries'
import type { Country } from './regions'

type Props = {
  /** undefined when creating a country. */
  readonly country?: Country
  readonly onClose: () => void
}

export function CountryForm({ country, onClose }: Props): ReactNode {
  const before = country && fieldsOf(country)
  const save = async (readField: FieldReader): Promise<void> => {
    const fields: CountryFields = {
      country_code: before?.country_code ?? readField('country_code').toUpperCase(),
      country: readField('country'),
      continent: readField('continent'),
      x_start: Number(readField('x_start')),
      x_end: Number(readField('x_end')),
    }
    await (before ? changeCountry(fields) : createCountry(fields))
    if (before) onClose()
    else navigate(`places/${fields.country_code}`)
  }
  const remove = async (): Promise<void> => {
    if (before) await deleteCountry(before)
    navigate('places')
  }
  return (
    <Panel title={before?.country ?? t('newCountry')} onClose={onClose}>
      <Form button={t(before ? 'save' : 'create')} onCancel={onClose} send={save}>
        {!before && (
          <Field
            name="country_code"
            label={t('countryCode')}
            placeholder="DE"
            maxLength={2}
            autoFocus
            required
          />
        )}
        <Field name="country" label={t('name')} defaultValue={before?.country} required />
        <Field
          name="continent"
          label={t('continent')}
          defaultValue={before?.continent ?? 'Europe'}
          required
        />
        <Field
          name="x_start"
          label={t('firstSecondOctet')}
          defaultValue={before?.x_start}
          inputMode="numeric"
          required
        />
        <Field
          name="x_end"
          label={t('lastSecondOctet')}
          defaultValue={before?.x_end}
          inputMode="numeric"
          required
        />
      </Form>
      {country && (
        <Confirm
          button={t('delete')}
          consequence={t('goesWithCountry', {
            name: country.country,
            n: country.allocated_regions,
          })}
          send={remove}
        />
      )}
    </Panel>
  )
}

const fieldsOf = ({
  country_code,
  country,
  continent,
  x_start,
  x_end,
}: Country): CountryFields => ({
  country_code,
  country,
  continent,
  x_start,
  x_end,
})
