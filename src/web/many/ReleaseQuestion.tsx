// Asks before the selected addresses are released, and offers the other addresses of dual-stack hosts.
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '../look/i18n'
import { CheckboxField, type FieldReader, Form } from '../parts/Form'
import { readOtherAddresses, releaseMany } from './change'

const ADDRESSES_SHOWN_MAX = 3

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
  const { data: others = [] } = useQuery({
    queryKey: ['other addresses', ids],
    queryFn: ({ signal }) => readOtherAddresses(ids, signal),
    gcTime: 0,
  })
  const shown = others.slice(0, ADDRESSES_SHOWN_MAX).map(({ ip }) => ip)
  const ips = (others.length > shown.length ? [...shown, '…'] : shown).join(', ')
  const send = (readField: FieldReader) =>
    releaseMany(readField('both') ? [...ids, ...others.map(({ id }) => id)] : ids)
  return (
    <Form className="many-question" send={send} button={t('release')} onCancel={onClose}>
      <p ref={question} tabIndex={-1}>
        {t('askReleaseMany', { n: ids.length })} {hasReservations && t('reservationsStay')}
      </p>
      {/* It starts unticked, because on a slow link it may appear just before the user confirms. */}
      {others.length > 0 && (
        <CheckboxField name="both" label={t('alsoReleaseMany', { n: others.length, ips })} />
      )}
    </Form>
  )
}
