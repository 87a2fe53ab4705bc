// The fields for the DHCP settings that scopes and static addresses share.
import type { ReactNode } from 'react'
import { Field, type FieldReader, LinesField, openIfWrong, SelectField } from '../parts/Form'
import { t } from '../ui/i18n'
import { formatLeaseTime } from './scope'
import {
  bootKinds,
  MAY_BE_NONE,
  NONE,
  type Settings,
  settingsOfForm,
  type TextName,
  textsOf,
} from './settings'
import './dhcp.css'

const DAY = 86_400
const LEASE_SECONDS = [600, 3600, 14_400, 43_200, DAY, 7 * DAY, 30 * DAY, 365 * DAY]

type Props = { readonly settings: Settings | null; readonly isOfHost?: boolean }

export function leaseTimeChoices(current: number): (readonly [string, string])[] {
  const all = [...new Set([...LEASE_SECONDS, current])].sort((a, b) => a - b)
  return all.map(seconds => [String(seconds), formatLeaseTime(seconds)])
}

function inputsOf({ settings, isOfHost }: Props) {
  const texts = textsOf(settings, isOfHost ? NONE : '')
  return (name: TextName) => ({ name, defaultValue: texts[name] })
}

export function UsualFields(props: Props): ReactNode {
  const input = inputsOf(props)
  return (
    <>
      <Field {...input('dns_servers')} label={t('dhcpDnsServers')} />
      <Field {...input('domain')} label={t('dhcpDomain')} />
    </>
  )
}

/** @param props its children follow the options */
export function RareFields(props: Props & { readonly children: ReactNode }): ReactNode {
  const input = inputsOf(props)
  const boot = (part: string) => ({
    name: `boot.${part}`,
    defaultValue: props.settings?.boot?.[part as 'file'] ?? '',
  })
  return (
    <>
      <details ref={openIfWrong} className="dhcp-fold">
        <summary>{t('dhcpMore')}</summary>
        <div className="edit">
          <Field {...input('router')} label={t('dhcpRouter')} description={t('dhcpRouterHint')} />
          <Field {...input('search')} label={t('dhcpSearch')} />
          <Field {...input('ntp_servers')} label={t('dhcpNtpServers')} />
          <LinesField
            {...input('routes')}
            label={t('dhcpRoutes')}
            description={t('dhcpRoutesHint')}
          />
          <LinesField
            {...input('options')}
            rows={3}
            label={t('dhcpOptions')}
            description={t('dhcpOptionsHint')}
          />
          <Field
            {...input('always_send')}
            label={t('dhcpAlwaysSend')}
            description={t('dhcpAlwaysSendHint')}
          />
          {props.children}
        </div>
      </details>
      <details ref={openIfWrong} className="dhcp-fold">
        <summary>{t('dhcpBoot')}</summary>
        <div className="edit">
          <Field {...boot('server')} label={t('dhcpBootServer')} />
          <Field {...boot('file')} label={t('dhcpBootAny')} description={t('dhcpBootAnyHint')} />
          {Object.entries(bootKinds).map(([part, kind]) => (
            <Field key={part} {...boot(part)} label={t('dhcpBootFile', { kind })} />
          ))}
        </div>
      </details>
    </>
  )
}

export function HostSettingsFields({ settings }: { readonly settings: Settings }): ReactNode {
  const { lease_time: seconds, send_hostname: isSent } = settings
  const inherited = ['', t('dhcpAsScope')] as const
  return (
    <>
      <p className="quiet small">{t('dhcpAsScopeHint')}</p>
      <SelectField
        name="lease_time"
        label={t('dhcpLeaseTime')}
        options={[inherited, ...leaseTimeChoices(seconds ?? DAY)]}
        defaultValue={String(seconds ?? '')}
      />
      <UsualFields settings={settings} isOfHost />
      <RareFields settings={settings} isOfHost>
        <SelectField
          name="send_hostname"
          label={t('dhcpHostnameSent')}
          options={[inherited, ['on', t('yes')], ['off', t('no')]]}
          defaultValue={isSent == null ? '' : isSent ? 'on' : 'off'}
        />
      </RareFields>
    </>
  )
}

export function hostSettingsOfForm(read: FieldReader): Record<string, unknown> {
  const body = settingsOfForm(read)
  for (const name in body) if (name !== 'boot' && read(name) === '') body[name] = null
  for (const name of MAY_BE_NONE) if (read(name) === NONE) body[name] = name === 'domain' ? '' : []
  return body
}
