import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useMay } from '../api/session'
import { t } from '../look/words'
import { ActionButton } from '../parts/Act'
import { Field, Form } from '../parts/Form'
import { useAllPages } from '../parts/useAllPages'
import { type Country, convertReservation, countriesKey, giveUp, type Reserved } from './regions'

/** The user's own reservations; admins see everyone's. */
export function ReservedRegions({ country }: { readonly country: Country }): ReactNode {
  const isAdmin = useMay('admin')
  const query = `status=active&resource_type=region${isAdmin ? '&all=true' : ''}`
  const found = useAllPages<Reserved>(
    [...countriesKey, 'reserved', isAdmin],
    `ipam/reservations?${query}`,
    'results',
  )
  const here = found?.filter(({ x_octet: x }) => x >= country.x_start && x <= country.x_end)
  if (!here?.length) return null
  return (
    <>
      <h3>{t('reservedRegions')}</h3>
      <ul className="regions">
        {here.map(each => (
          <One key={each.reservation_id} reserved={each} />
        ))}
      </ul>
    </>
  )
}

function One({ reserved }: { readonly reserved: Reserved }): ReactNode {
  const [isMaking, setMaking] = useState(false)
  const { reserved_address: cidr, reason, created_by: holder } = reserved
  return (
    <li>
      <span className="mono">{cidr}</span>
      <span className="cut grow">{reason ?? t('forNobody')}</span>
      <span className="quiet">{holder}</span>
      {isMaking ? (
        <Form
          button={t('makeRegion')}
          onCancel={() => setMaking(false)}
          send={typed => convertReservation(reserved, typed('region_name'))}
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
          <Button variant="default" onClick={() => setMaking(true)}>
            {t('makeRegion')}
          </Button>{' '}
          <ActionButton work={() => giveUp(reserved)}>{t('release')}</ActionButton>
        </div>
      )}
    </li>
  )
}
