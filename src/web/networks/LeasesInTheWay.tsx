// The DHCP leases that prevent a deletion, and the checkbox that forces it.
import { Checkbox } from '@mantine/core'
import type { ReactNode } from 'react'
import type { Refusal } from '../api/refusal'
import { formatRelativeTime, t } from '../ui/i18n'

type Lease = {
  readonly ip: string
  readonly mac_address: string | null
  readonly hostname: string | null
  readonly until: string
}

type Props = {
  readonly refusal: Refusal | undefined
  readonly isForced: boolean
  readonly isBusy: boolean
  readonly onChange: (isForced: boolean) => void
}

/** Shows nothing until a refusal lists leases. A cluster that cannot force a deletion lists none. */
export function LeasesInTheWay({ refusal, isForced, isBusy, onChange }: Props): ReactNode {
  const leases = (refusal?.code === 'lease-in-the-way' && refusal.fields.leases) as
    | readonly Lease[]
    | false
    | undefined
  if (!leases && !isForced) return null
  return (
    <>
      {leases && (
        <ul>
          {leases.map(({ ip, hostname, mac_address: mac, until }) => (
            <li key={ip}>
              {[ip, hostname, mac].filter(Boolean).join(' · ')} ·{' '}
              {t('leaseEnds', { when: formatRelativeTime(until) })}
            </li>
          ))}
        </ul>
      )}
      <Checkbox
        label={t('deleteDevicesGone')}
        checked={isForced}
        disabled={isBusy}
        onChange={() => onChange(!isForced)}
      />
    </>
  )
}
