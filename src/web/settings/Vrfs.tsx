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
import { RoutingFields, readRouting } from './VrfRouting'

type Vrf = Api.Vrf

const vrfs = new Catalogue<Vrf, Api.NewVrf>({
  // Shared with the VRF selector in the new network form.
  key: ['networks', 'vrfs'],
  nameOf: ({ name }) => name,
  list: signal => readWholeList({ path: '/api/v1/vrfs' }, signal),
  create: (body, action) => call({ method: 'POST', path: '/api/v1/vrfs', body }, { action }),
  change: (params, body, action) =>
    call({ method: 'PATCH', path: '/api/v1/vrfs/{id}', params, body }, { action }),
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
        {
          title: t('vrfRd'),
          cell: vrf =>
            vrf.rd && (
              <>
                <span className="mono">{vrf.rd}</span>{' '}
                {vrf.rd_shared && <span className="soon-word">{t('vrfRdShared')}</span>}
              </>
            ),
        },
        {
          title: t('vrfImportTargets'),
          cellClass: 'mono',
          cell: vrf => vrf.import_targets?.join(', '),
        },
        {
          title: t('vrfExportTargets'),
          cellClass: 'mono',
          cell: vrf => vrf.export_targets?.join(', '),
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
          <RoutingFields vrf={vrf} />
        </>
      )}
      read={readField => ({
        name: readField('name'),
        description: readField('description') || null,
        ...readRouting(readField),
      })}
    />
  )
}
