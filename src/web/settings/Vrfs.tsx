import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { t } from '../look/i18n'
import { Link } from '../look/Link'
import { Field } from '../parts/Form'
import { CatalogueSection } from './CatalogueSection'
import { Catalogue } from './catalogue'
import type { SectionProps } from './SettingsPage'

type Vrf = Api.Vrf

/** The API client for the list. It takes the path, a row's name, and the request body that would recreate a row. */
const vrfs = new Catalogue<Vrf>(
  'api/v1/vrfs',
  ({ name }) => name,
  ({ name, description }) => ({ name, description }),
  // Shares its cache key with the VRF selector in the new network form.
  { key: ['networks', 'vrfs'], method: 'PATCH' },
)

export function Vrfs(props: SectionProps): ReactNode {
  return (
    <CatalogueSection
      {...props}
      to="vrfs"
      catalogue={vrfs}
      labels={{
        title: t('vrfs'),
        add: t('newVrf'),
        deletion: 'goesWithVrf',
        sentence: n => (n > 1 ? t('vrfsSentence', { n }) : t('oneVrf')),
      }}
      nameOf={({ name }) => name}
      columns={[
        {
          title: t('name'),
          cell: ({ id, name }) => (
            <Link to={`settings/vrfs/${id}`} className="row-link">
              <b>{name}</b>
            </Link>
          ),
        },
        { title: t('description'), cell: ({ description }) => description },
      ]}
      fields={vrf => (
        <>
          <Field name="name" label={t('name')} defaultValue={vrf?.name} autoFocus required />
          <Field
            name="description"
            label={t('description')}
            defaultValue={vrf?.description ?? ''}
          />
        </>
      )}
      read={readField => ({
        name: readField('name'),
        description: readField('description') || null,
      })}
    />
  )
}
