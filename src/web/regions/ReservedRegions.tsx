import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { AskFirst } from '../addresses/AskFirst'
import { useHasPermission } from '../api/session'
import { Field, Form } from '../parts/Form'
import { useAllPages } from '../parts/useAllPages'
import { t } from '../ui/i18n'
import {
  type Country,
  cancellationOf,
  cancelReservation,
  convertReservation,
  countriesKey,
  type RegionReservation,
} from './regions'

/** The /24 regions that the user has reserved in this country; admins see everyone's. */
export function ReservedRegions({ country }: { readonly country: Country }): ReactNode {
  const isAdmin = useHasPermission('admin')

  const reservations = useAllPages(
    [...countriesKey, 'reserved', isAdmin],
    {
      path: '/ipam/reservations',
      query: { status: 'active', resource_type: 'region', all: isAdmin || undefined },
    },
    page => page.results,
  )
  // A country owns a range of second octets, the X in 10.X.Y.0/24.
  const inCountry = reservations?.filter(
    ({ x_octet: x }) => x >= country.x_start && x <= country.x_end,
  )
  if (!inCountry?.length) return null
  return (
    <>
      <h3>{t('reservedRegions')}</h3>
      <ul className="regions">
        {inCountry.map(reservation => (
          <ReservationItem key={reservation.reservation_id} reserved={reservation} />
        ))}
      </ul>
    </>
  )
}

function ReservationItem({ reserved }: { readonly reserved: RegionReservation }): ReactNode {
  const [isConverting, setConverting] = useState(false)
  const { reserved_address: cidr, reason, created_by: holder } = reserved
  return (
    <li>
      <span className="mono">{cidr}</span>
      <span className="cut grow">{reason ?? t('noReasonGiven')}</span>
      <span className="quiet">{holder}</span>
      {isConverting ? (
        <Form
          button={t('createRegion')}
          onCancel={() => setConverting(false)}
          send={readField => convertReservation(reserved, readField('region_name'))}
        >
          <Field
            name="region_name"
            label={t('name')}
            defaultValue={reason ?? ''}
            autoFocus
            required
          />
        </Form>
      ) : (
        <div className="whole-line">
          <Button variant="default" onClick={() => setConverting(true)}>
            {t('createRegion')}
          </Button>{' '}
          <AskFirst
            label={t('release')}
            question={t('askReleaseAll', { addresses: reserved.reserved_address })}
            preview={() => cancellationOf(reserved)}
            work={() => cancelReservation(reserved)}
          />
        </div>
      )}
    </li>
  )
}
