// Asks before the selected addresses are released, and offers the other addresses of dual-stack hosts.
import { type ReactNode, useEffect, useRef } from 'react'
import { rangeOf } from '../addresses/actions'
import { type FieldReader, Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { releaseMany, releasesOf } from './change'
import { OtherAddressesField, otherIdsOf } from './OtherAddressesField'

const HOSTS_SHOWN_MAX = 5

type Props = {
  readonly ids: readonly string[]
  /** Whether reservations are selected too. */
  readonly hasReservations: boolean
  readonly onClose: () => void
}

export function ReleaseQuestion({ ids, hasReservations, onClose }: Props): ReactNode {
  const question = useRef<HTMLParagraphElement>(null)
  // Not the button: a key held down on "Release" must not answer the question too.
  useEffect(() => question.current?.focus(), [])
  const idsOf = (readField: FieldReader): string[] => [...ids, ...otherIdsOf(readField)]
  return (
    <Form
      className="many-question"
      preview={readField => releasesOf(idsOf(readField))}
      send={readField => releaseMany(idsOf(readField))}
      button={t('release')}
      onCancel={onClose}
    >
      <p ref={question} tabIndex={-1}>
        {t('askReleaseMany', { n: ids.length })} {hasReservations && t('reservationsStay')}
      </p>
      <FirstHosts ids={ids} />
      <OtherAddressesField ids={ids} />
    </Form>
  )
}

function FirstHosts({ ids }: Pick<Props, 'ids'>): ReactNode {
  const shown = ids.slice(0, HOSTS_SHOWN_MAX).join()
  const hosts = useData(['allocation', shown, 'list'], {
    path: '/api/v1/allocations',
    query: { ids: shown },
  })
  const names = hosts
    ?.map(host => (host.hostname ? `${rangeOf(host)} (${host.hostname})` : rangeOf(host)))
    .join(', ')
  const n = ids.length - HOSTS_SHOWN_MAX
  return (
    <p className="quiet">
      {names && <Unbroken>{n > 0 ? t('bulkNamed', { names, n }) : names}</Unbroken>}
    </p>
  )
}
