import { type ReactNode, useState } from 'react'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import {
  changePool,
  deletePool,
  type IpPool,
  type NumberPool,
  type Strategy,
  strategiesFor,
  wholeDeletionOf,
} from './pools'

type Props = {
  readonly family: 'ip' | 'number'
  readonly pool: IpPool | NumberPool
  readonly onClose: () => void
}

export function EditPool({ family, pool, onClose }: Props): ReactNode {
  // Compare with the pool as it was when the form opened, so saving does not revert other users' changes.
  const [{ name, description, ...otherFields }] = useState(pool)
  const strategy = 'cidr' in otherFields ? (otherFields.strategy ?? 'first') : undefined
  const isVlanPool = 'kind' in otherFields && otherFields.kind === 'vlan'
  const domain = isVlanPool ? otherFields.admin_value : null
  const save = async (readField: FieldReader): Promise<void> => {
    const newDescription = readField('description') || null
    const chosenStrategy = readField('strategy') as Strategy
    const newDomain = readField('admin_value') || null
    const changed = {
      ...(newDomain !== domain && { admin_value: newDomain }),
      ...(newDescription !== description && { description: newDescription }),
      ...(strategy && chosenStrategy !== strategy && { strategy: chosenStrategy }),
    }
    if (Object.keys(changed).length > 0) await changePool({ family, name }, changed)
    onClose()
  }
  return (
    <Panel title={t('editPool', { name })} onClose={onClose}>
      <Form button={t('save')} onCancel={onClose} send={save}>
        <Field
          name="description"
          label={t('description')}
          defaultValue={description ?? ''}
          autoFocus
        />
        {isVlanPool && (
          <Field
            name="admin_value"
            label={t('layer2Domain')}
            description={t('layer2DomainHint')}
            defaultValue={domain ?? ''}
          />
        )}
        {'cidr' in pool && (
          <SelectField
            name="strategy"
            label={t('strategy')}
            defaultValue={strategy}
            options={strategiesFor(pool.pool_type)}
          />
        )}
      </Form>
      <ConfirmByName
        name={name}
        button={t('deletePool')}
        consequence={
          t(family === 'ip' ? 'goesWithIpPool' : 'goesWithNumberPool', {
            name,
            n: pool.allocated_count,
            range: 'cidr' in pool ? pool.cidr : pool.format_display,
          }) + ('kind' in pool && pool.kind === 'vlan' ? ` ${t('goesWithVlanPool')}` : '')
        }
        preview={() => wholeDeletionOf(family, name)}
        send={async () => {
          await deletePool(family, name)
          navigate('pools')
        }}
      />
    </Panel>
  )
}
