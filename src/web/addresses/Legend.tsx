import type { ReactNode } from 'react'
import { formatCount, t } from '../look/i18n'
import type { Network } from '../networks/tree'
import { Swatch, stateNames } from './States'
import type { AddressState, Occupant, TakenIndex } from './taken'

/** `soon`: expires soon. `block`: part of a range or child network. `held`: released, but not yet reusable. */
const displayOrder: readonly AddressState[] = [
  'free',
  'used',
  'soon',
  'conflict',
  'reserved',
  'block',
  'held',
]

type Props = {
  readonly network: Network
  /** The occupied ranges; undefined if only part of the network is loaded. */
  readonly taken: TakenIndex | undefined
  /** The state whose cells are highlighted. */
  readonly chosen: AddressState | undefined
  readonly onChoose: (state: AddressState | undefined) => void
}

/** The cell states and their counts. Clicking a state highlights its cells. */
export function Legend({ network, taken, chosen, onChoose }: Props): ReactNode {
  const counts = taken ? countsOf(network, taken.holders) : countsFromTotals(network)
  return (
    <div className="legend">
      {displayOrder.map(state => {
        const n = counts.get(state) ?? 0n
        if (n === 0n && state !== 'free') return null
        return (
          <button
            key={state}
            type="button"
            aria-pressed={chosen === state}
            onClick={() => onChoose(chosen === state ? undefined : state)}
          >
            <Swatch state={state} />
            {t(stateNames[state])} <b className="num">{formatCount(n)}</b>
          </button>
        )
      })}
      {network.gateway && (
        <span title={t('gateway')}>
          <span className="cell swatch gateway">GW</span>
        </span>
      )}
    </div>
  )
}

/** Expiring and conflicting addresses also count as used. */
function countsOf(
  { start, end }: Network,
  holders: readonly Occupant[],
): Map<AddressState, bigint> {
  const counts = new Map<AddressState, bigint>()
  const add = (state: AddressState, n: bigint): unknown =>
    counts.set(state, (counts.get(state) ?? 0n) + n)
  add('free', end - start)
  for (const { first, last, state } of holders) {
    const size = last - first + 1n
    add('free', -size)
    add(state, size)
    if (state === 'soon' || state === 'conflict') add('used', size)
  }
  return counts
}

/** The fallback for a partly loaded network, which has fewer states. */
function countsFromTotals({ free, used, reserved }: Network): Map<AddressState, bigint> {
  return new Map([
    ['free', BigInt(free)],
    ['used', BigInt(used)],
    ['reserved', BigInt(reserved)],
  ])
}
