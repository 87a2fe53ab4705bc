import type { ReactNode } from 'react'
import { nameWithSite } from '../networks/network-choices'
import { addressesLeft } from '../networks/usage-bar'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import type { NearlyFullNetwork } from './figures'
import { VrfMark } from './VrfMark'

const SHOWN_MAX = 12
/** A network forecast to be full within this many days is highlighted. */
const WITHIN_DAYS = 7

/**
 * Lists the nearly full networks, with their free addresses and forecast.
 * @param filling one item per network, with the forecast days until it is full
 */
export function NearlyFull({
  filling,
}: {
  readonly filling: readonly NearlyFullNetwork[]
}): ReactNode {
  const [shown, showAllButton] = useTruncated(filling, SHOWN_MAX)
  return (
    <section id="full">
      <h2>{t('nearlyFull')}</h2>
      <ul>
        {shown.map(({ network, daysLeft }) => (
          <li key={network.id}>
            <Link to={`networks/${network.id}`} className="mono">
              {network.cidr}
            </Link>
            <span className="cut grow">
              <VrfMark networkId={network.id} />
              {[nameWithSite(network), network.place].filter(Boolean).join(', ')}
            </span>
            <span className={addressesLeft(network) === 0 ? 'wrong-word num' : 'num'}>
              {t(network.percentOutsideRanges === null ? 'nLeft' : 'nLeftOutsideRanges', {
                n: addressesLeft(network),
              })}
            </span>
            {daysLeft !== null && addressesLeft(network) > 0 && (
              <span className={`num until${daysLeft <= WITHIN_DAYS ? ' soon-word' : ' quiet'}`}>
                {t('fullIn', { n: daysLeft })}
              </span>
            )}
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
