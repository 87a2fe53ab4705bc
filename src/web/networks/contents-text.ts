import { t } from '../ui/i18n'

const kinds = [
  'allocations',
  'reservations',
  'ranges',
  'networks',
  'holds',
  'dhcp_scopes',
  'pools',
  'numbers',
  'number_pools',
  'vrfs',
] as const

type Counts = { readonly [Kind in (typeof kinds)[number]]?: number }

/** Such as "3 addresses, one range". It is empty if all counts are zero. */
export const contentsText = (counts: Counts = {}): string =>
  kinds.flatMap(kind => (counts[kind] ? t(`adopted_${kind}`, { n: counts[kind] }) : [])).join(', ')
