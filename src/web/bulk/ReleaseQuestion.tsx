// Asks before the selected addresses are released, and offers the other addresses of dual-stack hosts.
import { type ReactNode, useEffect, useRef } from 'react'
import { type FieldReader, Form } from '../parts/Form'
import { t } from '../ui/i18n'
import { releaseMany, releasesOf } from './change'
import { OtherAddressesField, otherIdsOf } from './OtherAddressesField'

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
      <OtherAddressesField ids={ids} />
    </Form>
  )
}
