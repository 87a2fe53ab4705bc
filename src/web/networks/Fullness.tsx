import type { ReactNode } from 'react'
import { t } from '../look/words'
import { fullnessOf, gradientOf, isNearlyFull } from './strip'
import type { Branch } from './tree'

const ALMOST = 95
/** Above this many free addresses, show a count instead of a percentage: an IPv6 /64 always looks empty. */
const TOO_LARGE = 2 ** 32

/** A network's usage bar and utilization. */
export function Fullness({ branch }: { readonly branch: Branch }): ReactNode {
  const { network, children } = branch
  const full = fullnessOf(branch)
  const isLeaf = children.length === 0
  const level = !isNearlyFull(branch) ? '' : full < ALMOST ? ' soon' : ' wrong'
  const isCounted = isLeaf && network.free > TOO_LARGE
  return (
    <span className={`fill${level}`}>
      <span className="strip" style={{ backgroundImage: gradientOf(branch) }} />
      <span className="num">
        {isCounted
          ? t('nUsed', { n: network.used })
          : `${full > 0 && full < 1 ? '<1' : Math.floor(full)} %`}
      </span>
    </span>
  )
}
