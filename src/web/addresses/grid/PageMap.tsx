import type { ReactNode } from 'react'
import { formatAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { t } from '../../ui/i18n'
import { usableCount } from '../usePages'
import { ADDRESSES_PER_PAGE } from './lines'

/** Colour intensity of a page with only one address taken. */
const INTENSITY_MIN = 0.3

type Props = {
  readonly network: Network
  /** The number of free addresses in each page of 256. */
  readonly free: readonly number[]
  /** The first address of the page in view. */
  readonly page: bigint
  readonly onShow: (page: bigint) => void
}

/** A heat map of a large network's pages (256 addresses each), darker when fuller. Clicking one scrolls to it. */
export function PageMap({ network, free, page, onShow }: Props): ReactNode {
  const { version, start } = network
  return (
    <nav className="page-map" aria-label={t('pagesOf256')}>
      <p className="quiet small">{t('pagesOf256')}</p>
      <div>
        {free.map((freeCount, index) => {
          const first = start + BigInt(index) * ADDRESSES_PER_PAGE
          const capacity = usableCount(version, free.length, index)
          const intensity =
            freeCount === capacity
              ? 0
              : INTENSITY_MIN + (1 - INTENSITY_MIN) * (1 - freeCount / capacity)
          const label = `${formatAddress(version, first)}: ${t('nFree', { n: freeCount })}`
          return (
            <button
              key={String(first)}
              type="button"
              tabIndex={first === page ? 0 : -1}
              aria-label={label}
              aria-current={first === page ? 'true' : undefined}
              title={label}
              // The style sheet uses `--much` as the colour's intensity.
              style={{ '--much': `${Math.round(intensity * 100)}%` } as object}
              onClick={() => onShow(first)}
            />
          )
        })}
      </div>
    </nav>
  )
}
