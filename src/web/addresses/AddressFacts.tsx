import type { ReactNode } from 'react'
import { now } from '../api/clock'
import type { Allocation, TakenAddress } from '../api/types'
import { exactTime, formatRelativeTime, t } from '../look/i18n'
import { rangeOf } from './actions'
import { endsSoon } from './taken'

type Props = {
  /** The address's entry in its network's list of taken addresses. */
  readonly record: TakenAddress | undefined
  /** The full allocation, if the address has one. */
  readonly allocation: Allocation | undefined
}

/** An address's details. Empty fields are left out. */
export function AddressFacts({ record, allocation }: Props): ReactNode {
  const endsAt = record?.ends_at
  const formerMacs = allocation?.former_mac_addresses?.join(' ')
  const {
    device_type: deviceType,
    location,
    allocated_at: allocatedAt,
    custom_fields: customFields,
  } = allocation ?? {}
  return (
    <>
      <Fact name={t('range')} isMono>
        {record?.end_ip && rangeOf(record)}
      </Fact>
      <Fact name={t('since')}>{allocatedAt && <Time time={allocatedAt} />}</Fact>
      <Fact name={t('until')}>
        {endsAt ? (
          <Time time={endsAt} />
        ) : (
          allocation && <span className="quiet">{t('noEnd')}</span>
        )}
      </Fact>
      <Fact name={t('mac')} isMono>
        {record?.mac_address}
      </Fact>
      {/* Other MAC addresses that this address has had, which suggest a conflict. */}
      <Fact name={t('also')} isMono isError>
        {formerMacs}
      </Fact>
      <Fact name={t('type')}>{deviceType}</Fact>
      <Fact name={t('owner')}>{record?.owner}</Fact>
      <Fact name={t('place')}>{location}</Fact>
      <Fact name={t('description')}>{record?.hostname && record.description}</Fact>
      <Fact name={t('tags')}>{record?.tags?.join(', ')}</Fact>
      {Object.entries(customFields ?? {}).map(([name, value]) => (
        <Fact key={name} name={name}>
          {String(value)}
        </Fact>
      ))}
    </>
  )
}

type FactProps = {
  readonly name: string
  readonly children: ReactNode
  /** Uses the monospace font. */
  readonly isMono?: boolean
  readonly isError?: boolean
}

function Fact({ name, children, isMono, isError }: FactProps): ReactNode {
  if (!children) return null
  const classes = [isMono && 'mono', isError && 'wrong-word'].filter(Boolean).join(' ')
  return (
    <>
      <dt>{name}</dt>
      <dd className={classes}>{children}</dd>
    </>
  )
}

/** A relative time, highlighted if it is in the near future. The tooltip has the exact time. */
export function Time({ time }: { readonly time: string }): ReactNode {
  const isSoon = Date.parse(time) > now() && endsSoon(time)
  return (
    <time dateTime={time} title={exactTime(time)} className={isSoon ? 'soon-word' : ''}>
      {formatRelativeTime(time)}
    </time>
  )
}
