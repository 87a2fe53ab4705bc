import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { t } from '../look/words'
import { ActionButton } from '../parts/Act'
import { Field, Form } from '../parts/Form'
import { useData } from '../parts/useData'
import {
  createNotificationRule,
  RULES,
  type Rule,
  rulesKey,
  stopTelling,
  type Watched,
} from './notices'

type Props = { readonly type: Watched; readonly id: string; readonly name: string }

const DEFAULT_PERCENT = '80'

/** Subscribes the user to utilization notifications, which appear on this page and on the overview. */
export function TellMe(props: Props): ReactNode {
  const { type, id } = props
  const [isAsking, setAsking] = useState(false)
  const rules = useData<{ rules: Rule[] }>(rulesKey, RULES)?.rules
  const rule = rules?.find(
    ({ conditions: { resource_type: of, resource_ids: ids } }) => of === type && ids?.includes(id),
  )
  if (rule)
    return (
      <p className="whole-line">
        {t('toldAt', { n: rule.conditions.utilization_threshold })}{' '}
        <ActionButton work={() => stopTelling(rule)}>{t('stopTelling')}</ActionButton>
      </p>
    )
  if (!isAsking)
    return (
      <Button variant="default" onClick={() => setAsking(true)}>
        {t('tellMe')}
      </Button>
    )
  return (
    <Form
      className="edit whole-line"
      button={t('tellMe')}
      onCancel={() => setAsking(false)}
      send={async typed => {
        await createNotificationRule(props, Number(typed('utilization_threshold')))
        setAsking(false)
      }}
    >
      <Field
        name="utilization_threshold"
        label={t('tellMeAt')}
        defaultValue={DEFAULT_PERCENT}
        inputMode="numeric"
        autoFocus
      />
    </Form>
  )
}
