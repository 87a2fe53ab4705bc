import { type ReactNode, useState } from 'react'
import { useHasPermission } from '../api/session'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { changeRegion, type Region, retireRegion } from './regions'

const fields = [
  { name: 'region_name', label: 'name' },
  { name: 'owner', label: 'owner' },
  { name: 'description', label: 'description' },
] as const

type Props = { readonly region: Region; readonly onClose: () => void }

/** Edits a region (a country's /24), or retires it, which releases all its addresses. */
export function EditRegion({ region, onClose }: Props): ReactNode {
  const mayRetire = useHasPermission('release')
  // Compare with the values from when the form opened, so saving does not revert other users' changes.
  const [before] = useState(region)
  const save = async (readField: FieldReader): Promise<void> => {
    const changed = fields
      .map(({ name }) => [name, readField(name) || null] as const)
      .filter(([name, text]) => text !== before[name])
    if (changed.length > 0) await changeRegion(region, Object.fromEntries(changed))
    onClose()
  }
  return (
    <Panel title={region.region_name} onClose={onClose}>
      <Form button={t('save')} onCancel={onClose} send={save}>
        {fields.map(({ name, label }, index) => (
          <Field
            key={name}
            name={name}
            label={t(label)}
            defaultValue={before[name] ?? ''}
            autoFocus={index === 0}
            required={name === 'region_name'}
          />
        ))}
      </Form>
      {mayRetire && (
        <ConfirmByName
          name={region.region_name}
          button={t('retireRegion')}
          consequence={t('goesWithRegion', { cidr: region.cidr, n: region.allocated_hosts })}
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
