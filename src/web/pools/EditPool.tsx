import type { ReactNode } from 'react'
import { ConfirmByName } from '../parts/ConfirmByName'
import { EditForm } from '../parts/EditForm'
import { Field, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useLastKnown } from '../parts/useEdit'
import { useItemToEdit } from '../parts/useItemToEdit'
import { numberOrText } from '../ui/Form'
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
  const { name } = pool
  const live = useItemToEdit({ path: `/api/v1/${family}-pools/{name}`, params: { name } })
  const shown = useLastKnown(live, name)
  const isVlanPool = 'kind' in pool && pool.kind === 'vlan'
  if (!shown) return null
  return (
    <Panel title={t('editPool', { name })} onClose={onClose}>
      <EditForm
        of={live}
        read={readField => ({
          description: readField('description') || null,
          ...(family === 'number' && {
            range_start: numberOrText(readField('range_start')) ?? '',
            range_end: numberOrText(readField('range_end')) ?? '',
          }),
          ...(isVlanPool && { admin_value: readField('admin_value') || null }),
          ...(family === 'ip' && {
            cidr: readField('cidr'),
            strategy: readField('strategy') as Strategy,
          }),
        })}
        save={(changes, { ifMatch }) => changePool({ family, name }, changes, ifMatch)}
        onDone={onClose}
        onCancel={onClose}
      >
        {opened => (
          <>
            <Field
              name="description"
              label={t('description')}
              defaultValue={opened.description ?? ''}
              autoFocus
            />
            {'kind' in opened && (
              <>
                <Field
                  name="range_start"
                  label={t('firstNumber')}
                  defaultValue={opened.range_start}
                  inputMode="numeric"
                  required
                />
                <Field
                  name="range_end"
                  label={t('lastNumber')}
                  defaultValue={opened.range_end}
                  inputMode="numeric"
                  required
                />
              </>
            )}
            {'kind' in opened && isVlanPool && (
              <Field
                name="admin_value"
                label={t('layer2Domain')}
                description={t('layer2DomainHint')}
                defaultValue={opened.admin_value ?? ''}
              />
            )}
            {'cidr' in opened && (
              <Field
                name="cidr"
                label={t('network')}
                defaultValue={opened.cidr}
                required
                classNames={{ input: 'mono' }}
              />
            )}
            {'cidr' in opened && (
              <SelectField
                name="strategy"
                label={t('strategy')}
                defaultValue={opened.strategy ?? 'first'}
                options={strategiesFor(opened.pool_type)}
              />
            )}
          </>
        )}
      </EditForm>
      <ConfirmByName
        name={name}
        button={t('deletePool')}
        consequence={
          t(family === 'ip' ? 'goesWithIpPool' : 'goesWithNumberPool', {
            name,
            n: pool.allocated_count,
            range: 'cidr' in pool ? pool.cidr : pool.format_display,
          }) + (isVlanPool ? ` ${t('goesWithVlanPool')}` : '')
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
