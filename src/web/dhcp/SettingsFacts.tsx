// The DHCP settings of a scope or a static address, as the entries of a description list.
import type { ReactNode } from 'react'
import { Fact } from '../addresses/AddressFacts'
import { t } from '../look/i18n'
import { formatLeaseTime } from './scope'
import { bootKinds, NONE, type Settings, textsOf } from './settings'

type Props = { readonly settings: Settings; readonly isOfHost?: boolean }

export function SettingsFacts({ settings, isOfHost }: Props): ReactNode {
  const { lease_time: seconds, router, boot, send_hostname: isSent } = settings
  const texts = textsOf(settings, isOfHost ? t('none') : '', '\n')
  const files = Object.entries(bootKinds).map(([part, kind]) => {
    const file = boot?.[part as keyof typeof bootKinds]
    return file && `${kind}: ${file}`
  })
  return (
    <>
      <Fact name={t('dhcpRouter')} isMono={router !== NONE}>
        {router === NONE ? t('none') : router}
      </Fact>
      <Fact name={t('dhcpLeaseTime')}>{seconds && formatLeaseTime(seconds)}</Fact>
      <Fact name={t('dhcpDnsServers')} isMono>
        {texts.dns_servers}
      </Fact>
      <Fact name={t('dhcpDomain')}>{texts.domain}</Fact>
      <Fact name={t('dhcpSearch')}>{texts.search}</Fact>
      <Fact name={t('dhcpNtpServers')} isMono>
        {texts.ntp_servers}
      </Fact>
      <Fact name={t('dhcpRoutes')} isMono>
        {texts.routes}
      </Fact>
      <Fact name={t('dhcpOptions')} isMono>
        {texts.options}
      </Fact>
      <Fact name={t('dhcpAlwaysSend')}>{texts.always_send}</Fact>
      <Fact name={t('dhcpHostnameSent')}>
        {isSent ? t('yes') : isOfHost && isSent === false && t('no')}
      </Fact>
      <Fact name={t('dhcpBoot')}>
        {[boot?.server, boot?.file, ...files].filter(Boolean).join('\n')}
      </Fact>
    </>
  )
}
