import { Checkbox } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { formatSpan, type NamedRange, spanOf } from '../addresses/ranges/ranges'
import { useMayManageAll } from '../api/rights'
import type { CustomValues } from '../api/types'
import { LeftBehind } from '../imports/LeftBehind'
import type { Network } from '../networks/tree/tree'
import { useCustomValues } from '../networks/useCustomValues'
import { changedFields } from '../parts/changed-fields'
import { CheckboxField, Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { useEdit } from '../parts/useEdit'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { importedRules } from './imported-rules'
import { NewRangeFields, typedRange, withNewRange } from './NewRange'
import { leaseTimeChoices, RareFields, UsualFields } from './SettingsFields'
import { changeScope, createScope, type ScopeBody, useTakeOver } from './scope'
import type { Scope } from './scopes'
import { settingsOfForm } from './settings'
import { TakenWires } from './TakenWires'
import { useLastRangeQuestion } from './useLastRangeQuestion'
import { wordsIn } from './words'

const USUAL_LEASE_SECONDS = 43_200

type Props = {
  readonly network: Network
  readonly ranges: readonly NamedRange[]
  /** null switches DHCP on. */
  readonly scope: Scope | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

export function ScopeForm({ network, ranges, scope: current, onDone, onCancel }: Props): ReactNode {
  const [scope] = useState(current)
  const editing = useEdit(current)
  const openedSettings = useRef<ScopeBody>({})
  const takeOver = useTakeOver(network)
  const offersTakeOver = useMayManageAll(network) && takeOver?.networks.length === 1
  const mayInherit = offersTakeOver && !scope
  const [takesOver, setTakesOver] = useState(!scope)
  // Places that are typed replace the imported ones.
  const [namesPlaces, setNamesPlaces] = useState(false)
  const takesImportedWire = offersTakeOver && takesOver && !namesPlaces
  const customValues = useCustomValues(network.id)
  const ruled = scope
    ? (scope.rules ?? []).flatMap(rule => rule.ranges)
    : importedRuleRanges((mayInherit && takesOver && customValues) || {}, ranges)
  const leaseTime = scope?.lease_time ?? USUAL_LEASE_SECONDS
  const choices = leaseTimeChoices(leaseTime)
  const question = useLastRangeQuestion(scope)
  const button = question.text ? 'saveAnyway' : scope ? 'save' : 'dhcpSwitchOn'
  const save = async (
    read: FieldReader,
    form: HTMLFormElement,
    signal: AbortSignal,
  ): Promise<void> => {
    const { existing, ends } = typedRange(read, ranges)
    const ticked = new FormData(form).getAll('range').map(String)
    const chosen = [...new Set([...ticked, ...existing, ...ruled])]
    // A new range is open to everybody.
    if (!ends && !question.confirms({ ...scope, ranges: chosen })) return
    await withNewRange(network, ends, (added, action) => {
      const all = [...chosen, ...added]
      const settings = settingsOf(read)
      const takeOver = read('take_over') !== '' && { take_over: true }
      if (!scope) {
        const { ping_check: pingCheck = true } = settings
        const body = {
          ...withoutEmpty({ ...settings, ranges: all }),
          ping_check: pingCheck,
          ...takeOver,
        }
        return createScope(network, body, { signal, action })
      }
      const hasSameRanges =
        all.length === scope.ranges.length && all.every(id => scope.ranges.includes(id))
      const changes = {
        ...changedFields(openedSettings.current, settings),
        ...(!hasSameRanges && { ranges: all }),
        ...takeOver,
      }
      return editing.save(changes, (body, { ifMatch }) =>
        changeScope(network, body, { signal, action, ifMatch }),
      )
    })
    onDone()
  }
  return (
    <Form
      button={t(button)}
      onCancel={onCancel}
      send={save}
      problem={scope && editing.isGone ? t('editedIsGone') : undefined}
      onOpen={read => {
        openedSettings.current = settingsOf(read)
      }}
    >
      {!scope && <p className="dhcp-warning">{t('dhcpOtherServer')}</p>}
      <fieldset onChange={question.forget}>
        <legend>{t('dhcpLeaseFrom')}</legend>
        {ranges.map(({ record: { id, name }, ...span }) => {
          const label = `${formatSpan(network, span)} ${name ?? ''}`
          const isOn = scope ? scope.ranges.includes(id) : /dhcp/i.test(name ?? '')
          return ruled.includes(id) ? (
            <Checkbox key={id} label={label} description={t('dhcpRangeOfRule')} checked disabled />
          ) : (
            <CheckboxField key={id} name="range" value={id} label={label} isOn={isOn} />
          )
        })}
        {offersTakeOver && (
          <Checkbox
            name="take_over"
            label={t('dhcpTakeOver')}
            checked={takesOver}
            onChange={event => setTakesOver(event.currentTarget.checked)}
          />
        )}
        <p className="quiet small">{t(mayInherit ? 'dhcpTakeOverHint' : 'dhcpRangesHint')}</p>
        <ResizeHint network={network} ranges={ranges} />
        <NewRangeFields />
      </fieldset>
      {offersTakeOver && <LeftBehind entries={takeOver.left_behind} />}
      {takesImportedWire && <TakenWires wires={takeOver.shared_wires} />}
      <SelectField
        key={String(mayInherit)}
        name="lease_time"
        label={t('dhcpLeaseTime')}
        options={mayInherit ? [['', t('dhcpAsImported')], ...choices] : choices}
        defaultValue={mayInherit ? '' : String(leaseTime)}
      />
      <UsualFields settings={scope} />
      <CheckboxField
        name="ping_check"
        label={t('dhcpPingCheck')}
        isOn={scope?.ping_check ?? true}
      />
      <Field
        name="shares_wire_with"
        label={t('dhcpSharesWire')}
        description={t('dhcpSharesWireHint')}
        defaultValue={scope?.shares_wire_with?.join(', ')}
        onChange={event => setNamesPlaces(wordsIn(event.currentTarget.value).length > 0)}
      />
      <RareFields settings={scope}>
        <CheckboxField
          name="send_hostname"
          label={t('dhcpSendHostname')}
          isOn={scope?.send_hostname}
        />
        <CheckboxField
          name="ignore_client_id"
          label={t('dhcpByMac')}
          isOn={scope?.ignore_client_id}
        />
      </RareFields>
      {question.text}
    </Form>
  )
}

/** A range belongs to its network and not to the scope, so it has a form of its own. */
function ResizeHint({ network, ranges }: Pick<Props, 'network' | 'ranges'>): ReactNode {
  if (ranges.length === 0) return null
  return (
    <p className="quiet small dhcp-resize">
      {t('dhcpResizeHint')}
      {ranges.map(({ record: { id, name }, ...span }) => (
        <Link key={id} to={`networks/${network.id}?range=${id}`} className="other-view">
          {name ?? formatSpan(network, span)}
        </Link>
      ))}
    </p>
  )
}

/** A take-over fills in from the import what is not given. */
const withoutEmpty = (body: object): object =>
  Object.fromEntries(Object.entries(body).filter(([, value]) => value && value.length !== 0))

/** The ids of the ranges that a take-over gives to the imported rules. */
function importedRuleRanges(values: CustomValues, ranges: readonly NamedRange[]): string[] {
  const spans = (importedRules(values) ?? [])
    .flatMap(rule => rule.ranges ?? [])
    .map(text => {
      const [first = '', last = first] = text.split('-')
      return spanOf({ first, last })
    })
  return ranges
    .filter(({ first, last }) => spans.some(span => first <= span.last && span.first <= last))
    .map(({ record }) => record.id)
}

/** All but the ranges and the rules. */
function settingsOf(read: FieldReader): ScopeBody {
  return {
    shares_wire_with: wordsIn(read('shares_wire_with')),
    ...settingsOfForm(read),
    ping_check: read('ping_check') !== '',
    ignore_client_id: read('ignore_client_id') !== '',
  }
}
