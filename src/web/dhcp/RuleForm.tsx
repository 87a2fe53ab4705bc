import { Checkbox } from '@mantine/core'
import { type ReactNode, useContext, useRef, useState } from 'react'
import { formatSpan, type NamedRange } from '../addresses/ranges/ranges'
import type { Network } from '../networks/tree/tree'
import { changedFields } from '../parts/changed-fields'
import { CheckboxField, Field, type FieldReader, Form } from '../parts/Form'
import { FieldErrorContext } from '../parts/field-error'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { MatchFields } from './MatchFields'
import { NewRangeFields, typedRange, withNewRange } from './NewRange'
import { atOwnField, ruleOfForm } from './rule-of-form'
import { type Rule, type RuleChanges, saveRules } from './rules'
import { HostSettingsFields } from './SettingsFields'
import type { Scope } from './scopes'
import { useLastRangeQuestion } from './useLastRangeQuestion'

const NEW_RULE: Rule = { name: '', match: {}, settings: {}, ranges: [], deny: false }

type Props = {
  readonly network: Network
  readonly ranges: readonly NamedRange[]
  /** As it was when the form opened. */
  readonly scope: Scope
  /** The rule's index. The one after the last adds a rule. */
  readonly at: number
  readonly onClose: () => void
}

export function RuleForm({ network, ranges, scope, at, onClose }: Props): ReactNode {
  const before = scope.rules[at] ?? NEW_RULE
  const [denies, setDenies] = useState(before.deny)
  const question = useLastRangeQuestion(scope)
  const openedRule = useRef<object>(null)
  const save = async (read: FieldReader, form: HTMLFormElement, signal: AbortSignal) => {
    const rule = ruleOfForm(read, new FormData(form), before)
    const { existing, ends } = typedRange(read, ranges)
    const isUntouched = JSON.stringify(rule) === JSON.stringify(openedRule.current)
    if (before !== NEW_RULE && isUntouched && !ends && existing.length === 0) return onClose()
    const changesWith = (added: readonly string[]) => {
      const edited = { ...rule, ranges: [...new Set([...rule.ranges, ...existing, ...added])] }
      const rules = [...scope.rules.slice(0, at), edited, ...scope.rules.slice(at + 1)]
      return { rules, ranges: [...new Set([...scope.ranges, ...edited.ranges])] }
    }
    // A new range has no id yet, and any name will do for the question.
    if (!question.confirms(changesWith(ends ? ['new'] : []))) return
    try {
      await withNewRange(network, ends, (added, action) => {
        const changes = changedFields<RuleChanges>({ ranges: scope.ranges }, changesWith(added))
        return saveRules(scope, changes, { signal, action })
      })
    } catch (error) {
      throw atOwnField(error, at)
    }
    showNotice(t('itemSaved', { name: rule.name }))
    onClose()
  }
  return (
    <Form
      button={t(question.text ? 'saveAnyway' : 'save')}
      onCancel={onClose}
      send={save}
      onOpen={(read, form) => {
        openedRule.current = ruleOfForm(read, new FormData(form), before)
      }}
    >
      <h3>{t(before === NEW_RULE ? 'dhcpAddRule' : 'dhcpEditRule', { name: before.name })}</h3>
      <Field name="name" label={t('name')} defaultValue={before.name} required autoFocus />
      <MatchFields match={before.match} />
      <Checkbox
        name="deny"
        label={t('dhcpDeny')}
        description={denies && t('dhcpDenyHint')}
        checked={denies}
        onChange={event => setDenies(event.currentTarget.checked)}
      />
      <fieldset disabled={denies} hidden={denies} onChange={question.forget}>
        <legend>{t('dhcpLeaseFrom')}</legend>
        {ranges.map(({ record, ...span }) => (
          <CheckboxField
            key={record.id}
            name="ranges"
            value={record.id}
            label={`${formatSpan(network, span)} ${record.name ?? ''}`}
            isOn={before.ranges.includes(record.id)}
          />
        ))}
        <RangesError />
        <p className="quiet small">{t('dhcpRuleRangesHint')}</p>
        <NewRangeFields />
      </fieldset>
      <div className="edit" hidden={denies}>
        <HostSettingsFields settings={before.settings} />
      </div>
      {question.text}
    </Form>
  )
}

/** Check boxes show no refusal, so this stands in for them. */
function RangesError(): ReactNode {
  const error = useContext(FieldErrorContext)
  return (
    <>
      <input type="hidden" name="ranges" data-shows-error disabled />
      {error?.field === 'ranges' && (
        <p className="wrong-word" role="alert">
          {error.message}
        </p>
      )}
    </>
  )
}
