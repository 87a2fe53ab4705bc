// Creates or edits a country, which owns the addresses 10.X.0.0/16 for each X from `x_start` to `x_end`.
import type { ReactNode } from 'react'
import { Confirm } from '../parts/Confirm'
import { EditForm } from '../parts/EditForm'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useLastKnown } from '../parts/useEdit'
import { useItemToEdit } from '../parts/useItemToEdit'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { changeCountry, countryDeletionOf, createCountry, deleteCountry } from './countries'
import type { Country } from './regions'

const readFields = (readField: FieldReader) => ({
  country: readField('country'),
  continent: readField('continent'),
  x_start: Number(readField('x_start')),
  x_end: Number(readField('x_end')),
})

export function NewCountry({ onClose }: { readonly onClose: () => void }): ReactNode {
  const create = async (readField: FieldReader): Promise<void> => {
    const code = readField('country_code').toUpperCase()
    await createCountry({ country_code: code, ...readFields(readField) })
    navigate(`places/${code}`)
  }
  return (
    <Panel title={t('newCountry')} onClose={onClose}>
      <Form button={t('create')} onCancel={onClose} send={create}>
        <Field
          name="country_code"
          label={t('countryCode')}
          placeholder="DE"
          maxLength={2}
          autoFocus
          required
        />
        <CountryFields />
      </Form>
    </Panel>
  )
}

type Props = { readonly country: Country; readonly onClose: () => void }

export function EditCountry({ country, onClose }: Props): ReactNode {
  const { country: name, country_code: code } = country
  const live = useItemToEdit({ path: '/ipam/countries/{country}', params: { country: code } })
  const shown = useLastKnown(live, code)
  if (!shown) return null
  return (
    <Panel title={name} onClose={onClose}>
      <EditForm
        of={live}
        read={readFields}
        save={(changes, { ifMatch }) => changeCountry(country, changes, ifMatch)}
        onDone={onClose}
        onCancel={onClose}
      >
        {opened => <CountryFields country={opened} />}
      </EditForm>
      <Confirm
        button={t('delete')}
        consequence={t('goesWithCountry', { name, n: country.allocated_regions })}
        preview={() => countryDeletionOf(country)}
        send={async () => {
          await deleteCountry(country)
          navigate('places')
        }}
      />
    </Panel>
  )
}

function CountryFields({ country }: { readonly country?: Country }): ReactNode {
  return (
    <>
      <Field name="country" label={t('name')} defaultValue={country?.country} required />
      <Field
        name="continent"
        label={t('continent')}
        defaultValue={country?.continent ?? 'Europe'}
        required
      />
      <Field
        name="x_start"
        label={t('firstSecondOctet')}
        defaultValue={country?.x_start}
        inputMode="numeric"
        required
      />
      <Field
        name="x_end"
        label={t('lastSecondOctet')}
        defaultValue={country?.x_end}
        inputMode="numeric"
        required
      />
    </>
  )
}
