// The DNS records and DHCP settings that refer to an address, and the other addresses of its name or MAC.

import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { pageOf } from '../dns/zones'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import { Fact } from './AddressFacts'

type Props = { readonly vrf: string; readonly ip: string }

const roleTexts = {
  router: 'dhcpRouter',
  'dns-server': 'dhcpDnsServers',
  'ntp-server': 'dhcpNtpServers',
  'boot-server': 'dhcpBootServer',
} as const

const useRelations = ({ vrf, ip }: Props): Api.AddressRelations | undefined =>
  useData(liveQueryKey('related', ip, vrf), {
    path: '/api/v1/addresses/{ip}/related',
    params: { ip },
    query: { vrf },
  })

/** Lines of the panel. `duplicates` have a line of their own there. */
export function RelationFacts(
  props: Props & { readonly duplicates: readonly string[] | undefined },
): ReactNode {
  const {
    records = [],
    addresses = [],
    dhcp_settings: settings = [],
    truncated,
  } = useRelations(props) ?? {}
  const others = addresses.filter(
    ({ ip, vrf }) => vrf !== props.vrf || !props.duplicates?.includes(ip),
  )
  return (
    <>
      <Fact name={t('recordsToIt')}>
        {records.length > 0 &&
          records.map(({ id, zone, name, type }) => (
            <div key={id} className="relation">
              <Link to={pageOf(zone)}>{name}</Link> <span className="quiet small">{type}</span>
            </div>
          ))}
      </Fact>
      <Fact name={t('settingsToIt')}>
        {settings.length > 0 &&
          settings.map(({ network_id, scope, rule, host, role }) => (
            <div key={[scope, rule, host, role].join()} className="relation">
              <Link to={`networks/${network_id}?${host ? `a=${host}` : 'dhcp'}`} className="mono">
                {scope ?? host}
              </Link>{' '}
              <span className="quiet small">
                {rule !== null && `${t('dhcpRuleNamed', { name: rule })} `}
                {t(roleTexts[role])}
              </span>
            </div>
          ))}
      </Fact>
      <Fact name={t('otherAddresses')}>
        {others.length > 0 &&
          others.map(({ allocation_id, network_id, ip, vrf, same_name, same_mac }) => (
            <div key={allocation_id} className="relation">
              <Link to={`networks/${network_id}?a=${ip}`} className="mono">
                <Unbroken>{ip}</Unbroken>
              </Link>{' '}
              <span className="quiet small">
                {[vrf !== props.vrf && vrf, same_name && t('sameName'), same_mac && t('sameMac')]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            </div>
          ))}
      </Fact>
      <Fact name="…">{truncated && t('relationsCut')}</Fact>
    </>
  )
}

/** Said before a free address is allocated. */
export function ReferencesNote(props: Props): ReactNode {
  const { records = [], dhcp_settings: settings = [] } = useRelations(props) ?? {}
  const names = records.map(({ name }) => name).join(', ')
  const places = [...new Set(settings.map(({ scope, host }) => scope ?? host))].join(', ')
  return (
    <>
      {names && <p className="soon-word relation">{t('recordsPointHere', { names })}</p>}
      {places && <p className="soon-word relation">{t('settingsPointHere', { places })}</p>}
    </>
  )
}
