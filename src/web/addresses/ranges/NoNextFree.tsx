import type { ReactNode } from 'react'
import type { Network } from '../../networks/tree/tree'
import { t } from '../../ui/i18n'

/**
 * Explains why a network with free addresses has no **Next free** button. It is a warning only if hosts have used up
 * the space outside ranges, since other networks are meant to be all range.
 */
export function NoNextFree({ network }: { readonly network: Network }): ReactNode {
  if (network.freeOutsideRanges !== 0 || network.free === 0) return null
  const isShort = network.percentOutsideRanges !== null
  return (
    <p className="no-next-free">
      {isShort && <b className="wrong-word">{t('fullOutsideRanges')} </b>}
      {t('freeOnlyInRanges', { n: network.free })}
    </p>
  )
}
