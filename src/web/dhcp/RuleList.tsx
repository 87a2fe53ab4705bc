// A scope's rules in their order: whom each matches, and what it gives.
import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useRef } from 'react'
import { AskFirst } from '../addresses/AskFirst'
import { formatSpan, type NamedRange } from '../addresses/ranges/ranges'
import type { Network } from '../networks/tree/tree'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import {
  effectLines,
  matchLines,
  type Rule,
  type RuleLine,
  rulesChangeOf,
  saveRules,
  VALUES_SHOWN_MAX,
} from './rules'
import type { Scope } from './scopes'

const moves = [
  [-1, 'dhcpMoveUp', 'M6 15l6 -6l6 6'],
  [1, 'dhcpMoveDown', 'down'],
] as const

type Props = {
  readonly network: Network
  readonly ranges: readonly NamedRange[]
  readonly scope: Scope
  /** null for those who may only look. The index after the last adds a rule. */
  readonly onEdit: ((at: number) => void) | null
  /** The rule whose form has just closed, and whose button gets the focus back. */
  readonly editedAt: number | undefined
}

export function RuleList({ network, ranges, scope, onEdit, editedAt }: Props): ReactNode {
  const { rules } = scope
  const isMoving = useRef(false)
  const addButton = useRef<HTMLButtonElement>(null)
  if (rules.length === 0 && !onEdit) return null
  const rangeText = (id: string): string => {
    const range = ranges.find(({ record }) => record.id === id)
    return range ? formatSpan(network, range) : '…'
  }
  const move = async (rule: Rule, to: number): Promise<void> => {
    if (isMoving.current || !rules[to]) return
    isMoving.current = true
    const others = rules.filter(other => other !== rule)
    try {
      await saveRules(scope, { rules: [...others.slice(0, to), rule, ...others.slice(to)] })
      showNotice(t('dhcpRuleMoved', { name: rule.name, n: to + 1 }))
    } catch (error) {
      showError((error as Error).message)
    } finally {
      isMoving.current = false
    }
  }
  const without = (rule: Rule) => ({ rules: rules.filter(other => other !== rule) })
  const remove = async (rule: Rule): Promise<void> => {
    await saveRules(scope, without(rule))
    showNotice(t('itemDeleted', { name: rule.name }))
    addButton.current?.focus()
  }
  const questionOf = (rule: Rule): string => {
    const isOnlyIts = (id: string) => !rules.some(one => one !== rule && one.ranges.includes(id))
    const opened = rule.ranges.filter(isOnlyIts).map(rangeText).join(', ')
    const sentences = [
      t('dhcpAskDeleteRule', { name: rule.name }),
      opened && t('dhcpRangesOpen', { ranges: opened }),
      rule.deny && t('dhcpNoLongerDenied'),
    ]
    return sentences.filter(Boolean).join(' ')
  }
  return (
    <section className="dhcp-rules" aria-label={t('dhcpRules')}>
      <h3>{t('dhcpRules')}</h3>
      <p className="quiet small">{t(rules.length === 0 ? 'dhcpNoRules' : 'dhcpRulesHint')}</p>
      <ol>
        {rules.map((rule, at) => (
          <li key={rule.name}>
            <h4>
              <span className="quiet">{at + 1}</span> <bdi>{rule.name}</bdi>
            </h4>
            <dl>
              <dt>{t('dhcpMatches')}</dt>
              <Lines lines={matchLines(rule)} />
              <dt>{t('dhcpGives')}</dt>
              <Lines lines={effectLines(rule, rangeText)} />
            </dl>
            {onEdit && (
              <fieldset className="buttons" aria-label={rule.name}>
                <Button variant="default" autoFocus={at === editedAt} onClick={() => onEdit(at)}>
                  {t('edit')}
                </Button>
                <AskFirst
                  label={t('delete')}
                  question={questionOf(rule)}
                  preview={() => ({
                    ...rulesChangeOf(scope.network_id, without(rule)),
                    ifMatch: scope.revision,
                  })}
                  work={() => remove(rule)}
                />
                {moves.map(([step, label, icon]) => (
                  <ActionIcon
                    key={step}
                    aria-label={t(label)}
                    title={t(label)}
                    // A disabled button would lose the focus when its rule reaches the end.
                    aria-disabled={!rules[at + step]}
                    onClick={() => void move(rule, at + step)}
                  >
                    <Icon name={icon} />
                  </ActionIcon>
                ))}
              </fieldset>
            )}
          </li>
        ))}
      </ol>
      {onEdit && (
        <Button
          ref={addButton}
          variant="default"
          autoFocus={editedAt === rules.length}
          onClick={() => onEdit(rules.length)}
        >
          {t('dhcpAddRule')}
        </Button>
      )}
    </section>
  )
}

function Lines({ lines }: { readonly lines: readonly RuleLine[] }): ReactNode {
  return (
    <dd>
      {lines.length === 0 && t('dhcpAsScope')}
      {lines.map(([label, values]) => (
        <div key={label}>
          {label}
          {[...new Set(values.slice(0, VALUES_SHOWN_MAX))].map(value => (
            <span key={value}>
              {' '}
              <bdi className="dhcp-value">{value}</bdi>
            </span>
          ))}
          {values.length > VALUES_SHOWN_MAX &&
            ` ${t('dhcpMoreValues', { n: values.length - VALUES_SHOWN_MAX })}`}
        </div>
      ))}
    </dd>
  )
}
