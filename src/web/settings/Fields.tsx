// The settings section that defines custom fields.

import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { CheckboxField, Field, SelectField } from '../parts/Form'
import { readWholeList } from '../parts/useData'
import { splitList } from '../ui/Form'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { CatalogueSection } from './CatalogueSection'
import { Catalogue } from './catalogue'
import type { SectionProps } from './SettingsPage'

type CustomField = Api.CustomField

const typeLabels = {
  text: 'typeText',
  number: 'typeNumber',
  date: 'typeDate',
  boolean: 'typeYesNo',
  select: 'typeSelection',
} as const
const entityLabels = { ip: 'onAddresses', subnet: 'onNetworks' } as const

const customFields = new Catalogue<CustomField, Api.NewCustomField>({
  key: ['api/custom-fields'],
  nameOf: ({ field_name }) => field_name,
  list: signal => readWholeList({ path: '/api/custom-fields' }, signal),
  create: (body, action) => call({ method: 'POST', path: '/api/custom-fields', body }, { action }),
  change: (params, { entity_type: _, ...body }, action, { ifMatch }) =>
    call({ method: 'PUT', path: '/api/custom-fields/{id}', params, body }, { action, ifMatch }),
  removalPath: '/api/custom-fields/{id}',
})

/** The field type selector. Only `select` takes a list of options. */
function TypeSelector({ field }: { readonly field: CustomField | undefined }): ReactNode {
  const [type, setType] = useState<string>(field?.field_type ?? 'text')
  return (
    <>
      <SelectField
        name="field_type"
        label={t('type')}
        value={type}
        onChange={setType}
        options={Object.entries(typeLabels).map(([fieldType, name]) => [fieldType, t(name)])}
      />
      {type === 'select' && (
        <Field
          name="field_options"
          label={t('options')}
          defaultValue={field?.field_options?.join(', ')}
          required
        />
      )}
    </>
  )
}

export function Fields(props: SectionProps): ReactNode {
  return (
    <CatalogueSection
      {...props}
      to="fields"
      catalogue={customFields}
      labels={{
        title: t('fields'),
        add: t('newField'),
        deletion: 'goesWithField',
        sentence: n => (n === 0 ? t('noFields') : t('fieldsSentence', { n })),
      }}
      nameOf={({ field_name }) => field_name}
      columns={[
        {
          title: t('name'),
          cell: ({ id, field_name: name }) => (
            <Link to={`settings/fields/${id}`} className="row-link">
              <b>{name}</b>
            </Link>
          ),
        },
        { title: t('usedOn'), cell: ({ entity_type: type }) => t(entityLabels[type]) },
        {
          title: t('type'),
          cell: ({ field_type: type, field_options: options }) =>
            options ? options.join(', ') : t(typeLabels[type]),
        },
        { title: t('required'), cell: ({ is_required: isRequired }) => isRequired && t('yes') },
      ]}
      fields={field => (
        <>
          <Field
            name="field_name"
            label={t('name')}
            defaultValue={field?.field_name}
            autoFocus
            required
          />
          {!field && (
            <SelectField
              name="entity_type"
              label={t('usedOn')}
              options={Object.entries(entityLabels).map(([type, name]) => [type, t(name)])}
            />
          )}
          <TypeSelector field={field} />
          <CheckboxField name="is_required" label={t('requiredField')} isOn={field?.is_required} />
        </>
      )}
      read={readField => {
        const options = splitList(readField('field_options'))
        const entityType = readField('entity_type')
        return {
          ...(entityType && { entity_type: entityType }),
          field_name: readField('field_name'),
          field_type: readField('field_type'),
          is_required: readField('is_required') !== '',
          field_options: readField('field_type') === 'select' ? options : null,
        }
      }}
    />
  )
}
