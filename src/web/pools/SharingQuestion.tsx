// Asks whether a new VLAN pool shares its ids with the pools that it overlaps.
import type { ReactNode } from 'react'
import { SelectField } from '../parts/Form'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { poolsKey } from './pools'

type Props = { readonly first: number; readonly last: number }

/** For a pool without a domain. The answer is the field `sharing`: `own` or `shared`. */
export function SharingQuestion({ first, last }: Props): ReactNode {
  const pools = useData([...poolsKey, 'number'], { path: '/api/v1/number-pools' }) ?? []
  const names = pools
    .filter(pool => pool.kind === 'vlan' && pool.admin_value === null)
    .filter(pool => pool.range_start <= last && pool.range_end >= first)
    .map(({ name }) => name)
  if (names.length === 0) return null
  return (
    <SelectField
      name="sharing"
      label={t('vlanSharing', { names: names.join(', ') })}
      required
      options={[
        ['', ''],
        ['own', t('vlanSharingNo')],
        ['shared', t('vlanSharingYes')],
      ]}
    />
  )
}
