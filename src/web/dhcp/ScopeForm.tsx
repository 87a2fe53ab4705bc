import { type ReactNode, useState } from 'react'
import { formatSpan, type NamedRange } from '../addresses/ranges'
import { useMayManageAll } from '../api/rights'
import { LeftBehind } from '../import/LeftBehind'
import { t } from '../look/i18n'
import type { Network } from '../networks/tree'
import { CheckboxField, type FieldReader, Form, SelectField } from '../parts/Form'
import { leaseTimeChoices, RareFields, UsualFields } from './SettingsFields'
import { saveScope, useTakeOver } from './scope'
import type { Scope } from './scopes'
import { settingsOfForm } from './settings'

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
  // Its revision is sent, so that saving does not revert what others changed meanwhile.
  const [scope] = useState(current)
  const takeOver = useTakeOver(network)
  const offersTakeOver = useMayManageAll(network) && takeOver?.networks.length === 1
  const mayInherit = offersTakeOver && !scope
  const leaseTime = scope?.lease_time ?? USUAL_LEASE_SECONDS
  const choices = leaseTimeChoices(leaseTime)
  const save = async (
    read: FieldReader,
    form: HTMLFormElement,
    signal: AbortSignal,
  ): Promise<void> => {
    const body = bodyOf(read, form)
    await saveScope(
      network,
      { ...(scope ? body : withoutEmpty(body)), ping_check: read('ping_check') !== '' },
      scope,
      signal,
    )
    onDone()
  }
  return (
    <Form button={t(scope ? 'save' : 'dhcpSwitchOn')} onCancel={onCancel} send={save}>
      {!scope && <p className="dhcp-warning">{t('dhcpOtherServer')}</p>}
      <fieldset>
        <legend>{t('dhcpLeaseFrom')}</legend>
        {ranges.map(({ record, ...span }) => (
          <CheckboxField
            key={record.id}
            name="range"
            value={record.id}
            label={`${formatSpan(network, span)} ${record.name ?? ''}`}
            isOn={scope ? scope.ranges.includes(record.id) : /dhcp/i.test(record.name ?? '')}
          />
        ))}
        {offersTakeOver && (
          <CheckboxField name="take_over" label={t('dhcpTakeOver')} isOn={!scope} />
        )}
        <p className="quiet small">{t(mayInherit ? 'dhcpTakeOverHint' : 'dhcpRangesHint')}</p>
      </fieldset>
      {offersTakeOver && <LeftBehind entries={takeOver.left_behind} />}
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
    </Form>
  )
}

/** A take-over fills in from the import what is not given. */
const withoutEmpty = (body: object): object =>
  Object.fromEntries(Object.entries(body).filter(([, value]) => value && value.length !== 0))

function bodyOf(read: FieldReader, form: HTMLFormElement): object {
  return {
    ranges: new FormData(form).getAll('range'),
    ...settingsOfForm(read),
    ignore_client_id: read('ignore_client_id') !== '',
    take_over: read('take_over') !== '',
  }
}
