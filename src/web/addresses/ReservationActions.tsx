// What the panel of a reserved address offers.

import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useMayChange } from '../api/rights'
import { useSession } from '../api/session'
import type { Api } from '../api/types'
import { ActionButton } from '../parts/ActionButton'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { Form } from '../parts/Form'
import { t } from '../ui/i18n'
import { AskFirst } from './AskFirst'
import { bulkOf } from './actions'
import { timeIn } from './durations'
import { chosenHours, ExpiryField } from './ExpiryField'
import { RenewMenu } from './RenewMenu'
import {
  allocateReserved,
  cancellationOf,
  cancelReservation,
  renewReservations,
  unreserve,
  unreserveSteps,
} from './reservations'

type Props = {
  readonly networkId: string
  readonly reservation: Api.Reservation
  readonly onEdit: () => void
}

export function ReservationActions({ networkId, reservation, onEdit }: Props): ReactNode {
  const mayChange = useMayChange(reservation.id)
  const [isAllocating, setAllocating] = useState(false)
  const username = useSession()?.user?.username
  const { cidr, ip } = reservation
  // The node gives a cancelled reservation back only to the user who made it.
  const isReleaseFinal =
    !reservation.kept && username !== undefined && reservation.reserved_by !== username
  if (!mayChange) return null
  if (isAllocating)
    return (
      <Form
        button={t('allocate')}
        onCancel={() => setAllocating(false)}
        send={(_, form) =>
          allocateReserved(networkId, reservation, {
            ttl_hours: chosenHours(form),
            custom_fields: changedValues(form),
          })
        }
      >
        <ExpiryField />
        <CustomFields of="ip" values={reservation.custom_fields} onlyRequired />
      </Form>
    )
  return (
    <div className="buttons">
      {cidr === null && <Button onClick={() => setAllocating(true)}>{t('allocate')}</Button>}
      {!reservation.kept && (
        <>
          <RenewMenu
            label={t('extend')}
            isPrimary={false}
            onChoose={hours => renewReservations(networkId, [reservation], timeIn(hours))}
          />
          <Button variant="default" onClick={onEdit}>
            {t('edit')}
          </Button>
        </>
      )}
      {cidr === null && isReleaseFinal && (
        <AskFirst
          label={t('release')}
          question={t('askCancelReservation', { addresses: ip, name: reservation.reserved_by })}
          preview={() => bulkOf(unreserveSteps(networkId, [ip]))}
          work={() => unreserve(networkId, [ip])}
        />
      )}
      {cidr === null && !isReleaseFinal && (
        <ActionButton
          preview={() => bulkOf(unreserveSteps(networkId, [ip]))}
          work={() => unreserve(networkId, [ip])}
        >
          {t('release')}
        </ActionButton>
      )}
      {cidr !== null && (
        <AskFirst
          label={t('release')}
          question={t('askReleaseAll', { addresses: cidr })}
          preview={() => cancellationOf(reservation.id)}
          work={() => cancelReservation(networkId, reservation)}
        />
      )}
    </div>
  )
}
