import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { childCountOf, type TreeNode } from './tree/tree'
import { gradientOf, isNearlyFull, percentText, rangesGradientOf } from './usage-bar'

const CRITICAL_PERCENT = 95
/** Above this many free addresses, show a count instead of a percentage: an IPv6 /64 always looks empty. */
const FREE_MAX_FOR_PERCENT = 2 ** 32

/** A network's usage bar and fullness. `branch` is the network's node in the tree of networks. */
export function Fullness({ branch }: { readonly branch: TreeNode }): ReactNode {
  const { network } = branch
  const isShort = network.percentOutsideRanges !== null
  const percent = network.percentOutsideRanges ?? network.percent
  const isLeaf = childCountOf(branch) === 0
  // CSS classes: `soon` is amber, `wrong` is red.
  const levelClass = !isNearlyFull(branch) ? '' : percent < CRITICAL_PERCENT ? ' soon' : ' wrong'
  const showsCount = isLeaf && !isShort && network.free > FREE_MAX_FOR_PERCENT
  const title = isShort
    ? t('percentOutsideRanges', {
        outside: percentText(percent),
        all: percentText(network.percent),
      })
    : undefined
  const backgroundImage = `${gradientOf(branch)}, ${rangesGradientOf(network)}`
  return (
    <span className={`fill${levelClass}`} title={title}>
      <span className="strip" style={{ backgroundImage }} />
      <span className="num">
        {showsCount ? t('nUsed', { n: network.used }) : percentText(percent)}
      </span>
    </span>
  )
}
