import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { Field, Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { createNotificationRule, deleteNotificationRule, rulesKey, type Watched } from './notices'

/** The country or region whose utilization is watched. */
type Props = { readonly type: Watched; readonly id: string; readonly name: string }

const DEFAULT_PERCENT = '80'

/** Subscribes the user to utilization notifications, which appear on this page and on the overview. */
export function UsageAlert(props: Props): ReactNode {
  const { type, id } = props
  const [isEditing, setEditing] = useState(false)
  const rules = useData(rulesKey, { path: '/ipam/notifications/rules' })?.rules
  const rule = rules?.find(
    ({ conditions: { resource_type: resourceType, resource_ids: ids } }) =>
      resourceType === type && ids?.includes(id),
  )
  if (!rules) return null
  if (rule)
    return (
      <p className="whole-line">
        {t('alertAtUsage', { n: rule.conditions.utilization_threshold })}{' '}
        <ActionButton work={() => deleteNotificationRule(rule)}>{t('stopAlert')}</ActionButton>
      </p>
    )
  if (!isEditing)
    return (
      <Button variant="default" onClick={() => setEditing(true)}>
        {t('setUsageAlert')}
      </Button>
    )
  return (
    <Form
      className="edit whole-line"
      button={t('setUsageAlert')}
      onCancel={() => setEditing(false)}
      send={async readField => {
        await createNotificationRule(props, Number(readField('utilization_threshold')))
        setEditing(false)
      }}
    >
      <Field
        name="utilization_threshold"
        label={t('usageThreshold')}
        defaultValue={DEFAULT_PERCENT}
        inputMode="numeric"
        autoFocus
      />
    </Form>
  )
}
