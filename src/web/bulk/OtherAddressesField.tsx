// Offers to release the other addresses of the selected dual-stack hosts too.
import { Checkbox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { FieldReader } from '../parts/Form'
import { t } from '../ui/i18n'
import { readOtherAddresses } from './change'

const ADDRESSES_SHOWN_MAX = 3

/** It starts unticked, because on a slow link it may appear just before the user confirms. */
export function OtherAddressesField({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const { data: others = [], error } = useQuery({
    queryKey: ['other addresses', ids],
    queryFn: ({ signal }) => readOtherAddresses(ids, signal),
    gcTime: 0,
  })
  const shown = others.slice(0, ADDRESSES_SHOWN_MAX).map(({ ip }) => ip)
  const ips = (others.length > shown.length ? [...shown, '…'] : shown).join(', ')
  if (error)
    return (
      <p className="wrong-word" role="alert">
        {error.message}
      </p>
    )
  if (others.length === 0) return null
  return (
    <Checkbox
      name="other_ids"
      value={others.map(({ id }) => id).join()}
      label={t('alsoReleaseMany', { n: others.length, ips })}
    />
  )
}

/** Empty unless the box is ticked. */
export function otherIdsOf(readField: FieldReader): string[] {
  return readField('other_ids').split(',').filter(Boolean)
}
