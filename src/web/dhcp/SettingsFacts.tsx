// The DHCP settings of a scope, a rule or a static address, as the entries of a description list.
import type { ReactNode } from 'react'
import { Fact } from '../addresses/AddressFacts'
import { t } from '../ui/i18n'
import { formatLeaseTime } from './scope'
import { bootKinds, NONE, type Settings, textsOf } from './settings'

type Line = readonly [label: string, text: string, isMono?: boolean]

/** Only those that are set. The entries of a list are on lines of their own. */
export function settingLines(settings: Settings, isOfHost = false): Line[] {
  const { lease_time: seconds, router, boot, send_hostname: isSent } = settings
  const texts = textsOf(settings, isOfHost ? t('none') : '', '\n')
  const files = Object.entries(bootKinds).map(([part, kind]) => {
    const file = boot?.[part as keyof typeof bootKinds]
    return file && `${kind}: ${file}`
  })
  const lines: Line[] = [
    [t('dhcpRouter'), router === NONE ? t('none') : texts.router, router !== NONE],
    [t('dhcpLeaseTime'), seconds ? formatLeaseTime(seconds) : ''],
    [t('dhcpDnsServers'), texts.dns_servers, true],
    [t('dhcpDomain'), texts.domain],
    [t('dhcpSearch'), texts.search],
    [t('dhcpNtpServers'), texts.ntp_servers, true],
    [t('dhcpRoutes'), texts.routes, true],
    [t('dhcpOptions'), texts.options, true],
    [t('dhcpAlwaysSend'), texts.always_send],
    [t('dhcpHostnameSent'), isSent ? t('yes') : isOfHost && isSent === false ? t('no') : ''],
    [t('dhcpBoot'), [boot?.server, boot?.file, ...files].filter(Boolean).join('\n')],
  ]
  return lines.filter(([, text]) => text !== '')
}

type Props = { readonly settings: Settings; readonly isOfHost?: boolean }

export function SettingsFacts({ settings, isOfHost }: Props): ReactNode {
  return settingLines(settings, isOfHost).map(([label, text, isMono = false]) => (
    <Fact key={label} name={label} isMono={isMono}>
      {text}
    </Fact>
  ))
}
