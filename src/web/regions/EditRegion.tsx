import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { ConfirmByName } from '../parts/ConfirmByName'
import { EditForm } from '../parts/EditForm'
import { Field } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useLastKnown } from '../parts/useEdit'
import { useItemToEdit } from '../parts/useItemToEdit'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { changeRegion, type Region, retirementOf, retireRegion } from './regions'

const fields = [
  { name: 'region_name', label: 'name' },
  { name: 'owner', label: 'owner' },
  { name: 'description', label: 'description' },
] as const

type Props = { readonly region: Region; readonly onClose: () => void }

/** Edits a region (a country's /24), or retires it, which releases all its addresses. */
export function EditRegion({ region, onClose }: Props): ReactNode {
  const mayRetire = useHasPermission('release')
  const live = useItemToEdit({ path: '/ipam/regions/{id}', params: { id: region.region_id } })
  const shown = useLastKnown(live, region.region_id)
  if (!shown) return null
  return (
    <Panel title={region.region_name} onClose={onClose}>
      <EditForm
        of={live}
        read={readField => ({
          region_name: readField('region_name'),
          owner: readField('owner') || null,
          description: readField('description') || null,
        })}
        save={(changes, { ifMatch }) => changeRegion(region, changes, ifMatch)}
        onDone={onClose}
        onCancel={onClose}
      >
        {opened =>
          fields.map(({ name, label }, index) => (
            <Field
              key={name}
              name={name}
              label={t(label)}
              defaultValue={opened[name] ?? ''}
              autoFocus={index === 0}
              required={name === 'region_name'}
            />
          ))
        }
      </EditForm>
      {mayRetire && (
        <ConfirmByName
          name={region.region_name}
          button={t('retireRegion')}
          consequence={t('goesWithRegion', { cidr: region.cidr, n: region.allocated_hosts })}
          preview={readField => retirementOf(region, readField('reason'))}
          send={async readField => {
            await retireRegion(region, readField('reason'))
            navigate('places')
          }}
        >
          <Field name="reason" label={t('whyRetire')} required />
        </ConfirmByName>
      )}
    </Panel>
  )
}
