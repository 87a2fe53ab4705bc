import type { ReactNode } from 'react'
import { useTruncated } from '../parts/useTruncated'
import type { Counts } from '../sightings/sightings'
import { VerdictLinks } from '../sightings/Verdicts'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { VrfMark } from './VrfMark'

const SHOWN_MAX = 6

export const unsettledIn = (counts: Counts): number =>
  counts.unknown + counts.other_mac + counts.silent

/** Lists the networks in which scans found something other than the plan says, the worst first. */
export function SeenByScans({ networks }: { readonly networks: readonly Counts[] }): ReactNode {
  const sorted = [...networks].sort((a, b) => unsettledIn(b) - unsettledIn(a))
  const [shown, showAllButton] = useTruncated(sorted, SHOWN_MAX)
  return (
    <section id="seen">
      <h2>{t('seenDiffers')}</h2>
      <ul>
        {shown.map(counts => (
          <li key={counts.network_id}>
            <Link to={`networks/${counts.network_id}?view=seen`} className="mono">
              {counts.cidr}
            </Link>
            <span className="grow verdict-links">
              <VrfMark networkId={counts.network_id} />
              <VerdictLinks counts={{ ...counts, seen: 0 }} />
            </span>
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
