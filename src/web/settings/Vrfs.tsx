import type { ReactNode } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { Field } from '../parts/Form'
import { readWholeList } from '../parts/useData'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { CatalogueSection } from './CatalogueSection'
import { Catalogue } from './catalogue'
import type { SectionProps } from './SettingsPage'

type Vrf = Api.Vrf

const vrfs = new Catalogue<Vrf, Api.NewVrf>({
  // Shared with the VRF selector in the new network form.
  key: ['networks', 'vrfs'],
  nameOf: ({ name }) => name,
  bodyOf: ({ name, description }) => ({ name, description }),
  list: signal => readWholeList({ path: '/api/v1/vrfs' }, signal),
  create: body => call({ method: 'POST', path: '/api/v1/vrfs', body }),
  change: (params, body) => call({ method: 'PATCH', path: '/api/v1/vrfs/{id}', params, body }),
  removalPath: '/api/v1/vrfs/{id}',
})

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
