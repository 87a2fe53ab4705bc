import { type ReactNode, useState } from 'react'
import { formatSpan, type NamedRange } from '../addresses/ranges'
import { useMayManageAll } from '../api/rights'
import { LeftBehind } from '../import/LeftBehind'
import { numberOrText } from '../look/Form'
import { t } from '../look/i18n'
import type { Network } from '../networks/tree'
import {
  CheckboxField,
  Field,
  type FieldReader,
  Form,
  LinesField,
  openIfWrong,
  SelectField,
} from '../parts/Form'
import { formatLeaseTime, optionLines, routeLines, saveScope, useTakeOver } from './scope'
import type { Scope } from './scopes'

const LEASE_SECONDS = { usual: 43_200, offered: [600, 3600, 14_400, 43_200, 86_400, 604_800] }
const bootFiles = { bios: 'BIOS', uefi: 'UEFI', arm64: 'ARM64', ipxe: 'iPXE' } as const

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
  const leaseTime = scope?.lease_time ?? LEASE_SECONDS.usual
  const leaseTimes = [...new Set([...LEASE_SECONDS.offered, leaseTime])].sort((a, b) => a - b)
  const choices = leaseTimes.map(seconds => [String(seconds), formatLeaseTime(seconds)] as const)
  const save = async (read: FieldReader, form: HTMLFormElement): Promise<void> => {
    const body = bodyOf(read, form)
    await saveScope(
      network,
      { ...(scope ? body : withoutEmpty(body)), ping_check: read('ping_check') !== '' },
      scope,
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
      <Field
        name="dns_servers"
        label={t('dhcpDnsServers')}
        defaultValue={scope?.dns_servers.join(', ')}
      />
      <Field name="domain" label={t('dhcpDomain')} defaultValue={scope?.domain ?? ''} />
      <CheckboxField
        name="ping_check"
        label={t('dhcpPingCheck')}
        isOn={scope?.ping_check ?? true}
      />
      <details ref={openIfWrong}>
        <summary>{t('dhcpMore')}</summary>
        <RareFields scope={scope} />
      </details>
    </Form>
  )
}

function RareFields({ scope }: Pick<Props, 'scope'>): ReactNode {
  return (
    <div className="edit">
      <Field name="search" label={t('dhcpSearch')} defaultValue={scope?.search.join(', ')} />
      <Field
        name="ntp_servers"
        label={t('dhcpNtpServers')}
        defaultValue={scope?.ntp_servers.join(', ')}
      />
      <LinesField
        name="routes"
        label={t('dhcpRoutes')}
        description={t('dhcpRoutesHint')}
        defaultValue={routeLines(scope)}
      />
      <LinesField
        name="options"
        label={t('dhcpOptions')}
        description={t('dhcpOptionsHint')}
        defaultValue={optionLines(scope)}
      />
      <Field
        name="boot.server"
        label={t('dhcpBootServer')}
        defaultValue={scope?.boot?.server ?? ''}
      />
      {Object.entries(bootFiles).map(([name, kind]) => (
        <Field
          key={name}
          name={`boot.${name}`}
          label={t('dhcpBootFile', { kind })}
          defaultValue={scope?.boot?.[name as keyof typeof bootFiles] ?? ''}
        />
      ))}
      <CheckboxField
        name="ignore_client_id"
        label={t('dhcpByMac')}
        isOn={scope?.ignore_client_id}
      />
    </div>
  )
}

/** A take-over fills in from the import what is not given. */
const withoutEmpty = (body: object): object =>
  Object.fromEntries(Object.entries(body).filter(([, value]) => value && value.length !== 0))

/** What cannot be understood is sent as it was typed, so that the node names it. */
function bodyOf(read: FieldReader, form: HTMLFormElement): object {
  const words = (name: string): string[] => read(name).match(/[^\s,，]+/g) ?? []
  const pairs = (name: string): (readonly [string, string])[] =>
    [...read(name).matchAll(/(\S+)[ \t]*(?:via )?(.*)/g)].map(([, a = '', b = '']) => [a, b.trim()])
  const boot = ['server', ...Object.keys(bootFiles)].map(key => [key, read(`boot.${key}`) || null])
  return {
    ranges: new FormData(form).getAll('range'),
    lease_time: Number(read('lease_time')),
    dns_servers: words('dns_servers'),
    domain: read('domain') || null,
    search: words('search'),
    ntp_servers: words('ntp_servers'),
    routes: pairs('routes').map(([cidr, via]) => ({ cidr, via })),
    options: pairs('options').map(([code, hex]) => ({ code: numberOrText(code), hex })),
    boot: boot.some(([, value]) => value) ? Object.fromEntries(boot) : null,
    ignore_client_id: read('ignore_client_id') !== '',
    take_over: read('take_over') !== '',
  }
}
