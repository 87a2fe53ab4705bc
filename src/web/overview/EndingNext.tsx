// The leases and reservations that expire next, each with a menu to renew it.

import type { ReactNode } from 'react'
import { renew } from '../addresses/actions'
import { timeIn } from '../addresses/durations'
import { RenewMenu } from '../addresses/RenewMenu'
import { renewReservations } from '../addresses/reservations'
import { useMayChange } from '../api/rights'
import type { Allocation, Api } from '../api/types'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import type { ExpiringItem, Page } from './figures'
import { useListed } from './useListed'
import { VrfMark } from './VrfMark'

const SHOWN_MAX = 9

/** A reservation that expires soon. `cidr` is null if it is for a single address. */
type Reserved = Api.Reservation

export function LeasesEnding({ found }: { readonly found: Page<Allocation> }): ReactNode {
  const [shown, showAllButton] = useListed(found, SHOWN_MAX)
  return (
    <section id="leases">
      <h2>{t('leasesExpiringNext')}</h2>
      <ul>
        {shown.map(lease => (
          <Line
            key={lease.id}
            item={lease}
            addresses={lease.allocated_cidr ?? [lease.ip, lease.end_ip].filter(Boolean).join('–')}
            name={lease.hostname ?? lease.description}
            action={t('renew')}
            onChoose={hours => renew(lease, hours)}
          />
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}

export function ReservationsEnding({ found }: { readonly found: Page<Reserved> }): ReactNode {
  const [shown, showAllButton] = useListed(found, SHOWN_MAX)
  return (
    <section id="reservations">
      <h2>{t('reservationsExpiringNext')}</h2>
      <ul>
        {shown.map(reservation => {
          const { id, ip, network_id, reason, cidr } = reservation
          // What no network contains cannot be extended here.
          const prolong =
            network_id !== null
              ? (hours: number | null) =>
                  renewReservations(network_id, [reservation], timeIn(hours))
              : undefined
          return (
            <Line
              key={id}
              item={reservation}
              addresses={cidr ?? ip}
              name={reservation.hostname ?? reason ?? reservation.description ?? null}
              action={t('extend')}
              onChoose={prolong}
            />
          )
        })}
      </ul>
      {showAllButton}
    </section>
  )
}

type LineProps = {
  readonly item: ExpiringItem
  readonly addresses: string
  readonly name: string | null
  /** The menu button's text. */
  readonly action: string
  readonly onChoose: ((hours: number | null) => Promise<void>) | undefined
}

function Line({ item, addresses, name, action, onChoose }: LineProps): ReactNode {
  const mayRenew = useMayChange(item.id)
  const { ip, network_id, expires_at: expiresAt } = item
  return (
    <li>
      {network_id === null ? (
        <span className="mono">
          <Unbroken>{addresses}</Unbroken>
        </span>
      ) : (
        <Link to={`networks/${network_id}?a=${ip}`} className="mono">
          <Unbroken>{addresses}</Unbroken>
        </Link>
      )}
      <span className="cut grow">
        <VrfMark networkId={network_id} />
        {name}
      </span>
      {expiresAt && (
        <time dateTime={expiresAt} title={exactTime(expiresAt)} className="soon-word">
          {formatRelativeTime(expiresAt)}
        </time>
      )}
      {mayRenew && onChoose && <RenewMenu label={action} isPrimary={false} onChoose={onChoose} />}
    </li>
  )
}
