import type { ReactNode } from 'react'
import { now } from '../api/clock'
import type { Allocation, Api, CustomValues, TakenAddress } from '../api/types'
import { SourceText } from '../parts/SourceMark'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import { rangeOf } from './actions'
import { endsSoon } from './taken'

type Props = {
  /** The address's entry in its network's list of taken addresses. */
  readonly record: TakenAddress | undefined
  /** The full allocation, if the address has one. */
  readonly allocation: Allocation | undefined
  readonly reservation: Api.Reservation | undefined
}

/** An address's details. Empty fields are left out. */
export function AddressFacts({ record, allocation, reservation }: Props): ReactNode {
  const endsAt = allocation?.dhcp ? allocation.expires_at : record?.ends_at
  const formerMacs = allocation?.former_mac_addresses?.join(' ')
  const { device_type: deviceType, location, allocated_at: allocatedAt } = allocation ?? {}
  const { source, missing_since: missingSince } = allocation ?? reservation ?? {}
  return (
    <>
      <Fact name={t('source')}>
        {source && <SourceText source={source} missingSince={missingSince} />}
      </Fact>
      <Fact name={t('addresses')} isMono>
        {record?.end_ip && rangeOf(record)}
      </Fact>
      <Fact name={t('dnsName')}>
        {allocation?.unpublished ? (
          <span className="soon-word">{t('dnsUnpublished')}</span>
        ) : (
          allocation?.fqdn && <DnsName name={allocation.fqdn} />
        )}
      </Fact>
      <Fact name={t('since')}>{allocatedAt && <Time time={allocatedAt} />}</Fact>
      <Fact name={t('until')}>
        {endsAt ? (
          <Time time={endsAt} isCalm={record?.dhcp} />
        ) : (
          allocation && <span className="quiet">{t('noEnd')}</span>
        )}
      </Fact>
      <Fact name={t('mac')} isMono>
        {record?.mac_address}
      </Fact>
      <Fact name={t('sameMac')} isMono isError>
        {allocation?.duplicate_mac?.map(ip => (
          <Link key={ip} to={`networks/${allocation.network_id}?a=${ip}`} className="same-mac">
            <Unbroken>{ip}</Unbroken>
          </Link>
        ))}
      </Fact>
      {/* Other MAC addresses that this address has had, which suggest a conflict. */}
      <Fact name={t('also')} isMono isError>
        {formerMacs}
      </Fact>
      <Fact name={t('type')}>{deviceType}</Fact>
      <Fact name={t('owner')}>{reservation ? reservation.assigned_to : record?.owner}</Fact>
      <Fact name={t('reservedByUser')}>{reservation?.reserved_by}</Fact>
      <Fact name={t('place')}>{location}</Fact>
      <Fact name={t('description')}>
        {reservation?.reason ? reservation.description : record?.hostname && record.description}
      </Fact>
      <Fact name={t('why')}>{record?.hostname && reservation?.reason}</Fact>
      <Fact name={t('tags')}>{record?.tags?.join(', ')}</Fact>
      <CustomFacts values={(allocation ?? reservation)?.custom_fields} />
    </>
  )
}

/** A long name wraps after its dots. A label is broken only if it does not fit on a line of its own. */
function DnsName({ name }: { readonly name: string }): ReactNode {
  return name.split(/(?<=\.)/).map((label, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a name can repeat a label
    <span key={index} className="dns-label">
      {label}
    </span>
  ))
}

export function CustomFacts({ values }: { readonly values: CustomValues | undefined }): ReactNode {
  return Object.entries(values ?? {}).map(([name, value]) => (
    <Fact key={name} name={name}>
      {String(value)}
    </Fact>
  ))
}

type FactProps = {
  readonly name: string
  readonly children: ReactNode
  /** Uses the monospace font. */
  readonly isMono?: boolean
  readonly isError?: boolean
}

export function Fact({ name, children, isMono, isError }: FactProps): ReactNode {
  if (!children) return null
  const classes = [isMono && 'mono', isError && 'wrong-word'].filter(Boolean).join(' ')
  return (
    <>
      <dt>{name}</dt>
      <dd className={classes}>
        {typeof children === 'string' && isMono ? <Unbroken>{children}</Unbroken> : children}
      </dd>
    </>
  )
}

/** `isCalm`: never highlighted, as a lease that its client will renew. */
type TimeProps = { readonly time: string; readonly isCalm?: boolean | undefined }

/** A relative time, highlighted if it is in the near future. The tooltip has the exact time. */
export function Time({ time, isCalm }: TimeProps): ReactNode {
  const isSoon = !isCalm && Date.parse(time) > now() && endsSoon(time)
  return (
    <time dateTime={time} title={exactTime(time)} className={isSoon ? 'soon-word' : ''}>
      {formatRelativeTime(time)}
    </time>
  )
}
