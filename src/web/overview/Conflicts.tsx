import type { ReactNode } from 'react'
import type { Allocation } from '../api/types'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import type { Page } from './figures'
import { useListed } from './useListed'
import { VrfMark } from './VrfMark'

const SHOWN_MAX = 6

/** Lists the addresses that were seen with more than one MAC address. */
export function Conflicts({ found: conflicts }: { readonly found: Page<Allocation> }): ReactNode {
  const [shown, showAllButton] = useListed(conflicts, SHOWN_MAX)
  return (
    <section id="conflicts">
      <h2>{t('inConflict')}</h2>
      <ul>
        {shown.map(({ id, ip, network_id, hostname, former_mac_addresses: formerMacs = [] }) => (
          <li key={id}>
            <Link to={`networks/${network_id}?a=${ip}`} className="mono">
              <Unbroken>{ip}</Unbroken>
            </Link>
            <span className="cut grow">
              <VrfMark networkId={network_id} />
              {hostname}
            </span>
            <span className="wrong-word">{t('severalMacs', { n: formerMacs.length + 1 })}</span>
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
