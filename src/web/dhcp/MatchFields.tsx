// The conditions of a rule. There are many kinds, so only those in use have a field.
import { ActionIcon, Button, Menu } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { LinesField, SelectField } from '../parts/Form'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { exampleOf, isFlag, labelOfKey, type MatchKey, matchKeys, type Rule } from './rules'

const ROWS_MAX = 6

export function MatchFields({ match }: Pick<Rule, 'match'>): ReactNode {
  const [keys, setKeys] = useState(matchKeys.filter(key => key in match))
  const [added, setAdded] = useState<MatchKey>()
  const addButton = useRef<HTMLButtonElement>(null)
  const add = (key: MatchKey): void => {
    setKeys([...keys, key])
    setAdded(key)
  }
  const remove = (key: MatchKey): void => {
    setKeys(keys.filter(other => other !== key))
    addButton.current?.focus()
  }
  return (
    <fieldset>
      <legend>{t('dhcpMatches')}</legend>
      <p className="quiet small">{t(keys.length === 0 ? 'dhcpNoConditions' : 'dhcpMatchHint')}</p>
      {keys.map(key => (
        <div key={key} className="dhcp-condition">
          <Condition name={key} value={match[key]} autoFocus={key === added} />
          <ActionIcon
            aria-label={t('dhcpRemoveCondition', { name: labelOfKey(key) })}
            onClick={() => remove(key)}
          >
            <Icon name="cross" />
          </ActionIcon>
        </div>
      ))}
      <Menu returnFocus={false} onClose={() => addButton.current?.focus()} position="bottom-start">
        <Menu.Target>
          <Button ref={addButton} variant="default" className="dhcp-add">
            {t('dhcpAddCondition')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown className="dhcp-conditions">
          {matchKeys
            .filter(key => !keys.includes(key))
            .map(key => (
              <Menu.Item key={key} onClick={() => add(key)}>
                {labelOfKey(key)}
              </Menu.Item>
            ))}
        </Menu.Dropdown>
      </Menu>
    </fieldset>
  )
}

type Props = {
  readonly name: MatchKey
  readonly value: Rule['match'][MatchKey]
  readonly autoFocus: boolean
}

/** Required, as a condition that was left empty would widen the rule unseen. */
function Condition({ name, value, autoFocus }: Props): ReactNode {
  const field = { name, label: labelOfKey(name), autoFocus }
  const yesOrNo = [
    ['true', t('yes')],
    ['false', t('no')],
  ] as const
  if (isFlag(name))
    return <SelectField {...field} options={yesOrNo} defaultValue={String(value ?? true)} />
  const lines = Array.isArray(value) ? value : []
  return (
    <LinesField
      {...field}
      required
      withAsterisk={false}
      autoCapitalize="none"
      rows={Math.min(lines.length + 1, ROWS_MAX)}
      placeholder={exampleOf(name)}
      defaultValue={lines.join('\n')}
    />
  )
}
