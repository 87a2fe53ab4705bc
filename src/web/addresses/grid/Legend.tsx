import type { ReactNode } from 'react'
import type { Api } from '../../api/types'
import { formatCount, t } from '../../ui/i18n'
import { Swatch, stateNames } from '../States'
import type { AddressState } from '../taken'

/** `soon`: expires soon. `block`: an allocation of many addresses. `held`: released, but not yet reusable. */
const displayOrder = [
  'free',
  'used',
  'soon',
  'lease',
  'conflict',
  'reserved',
  'block',
  'held',
  'gateway',
] as const

type Props = {
  /** Of the whole network; undefined while loading. A state that the node did not count is missing. */
  readonly counts: Api.AddressCounts['counts'] | undefined
  /** The state that is filtered for. */
  readonly chosen: AddressState | undefined
  readonly onChoose: (state: AddressState | undefined) => void
  readonly children: ReactNode
}

/** The states and their counts. Clicking a state filters the list, and highlights its cells. */
export function Legend({ counts, chosen, onChoose, children }: Props): ReactNode {
  return (
    <div className="legend">
      {displayOrder.map(state => {
        const n = counts?.[state]
        if (!counts || (n === 0 && state !== chosen)) return null
        return (
          <button
            key={state}
            type="button"
            aria-pressed={chosen === state}
            onClick={() => onChoose(chosen === state ? undefined : state)}
          >
            <Swatch state={state} />
            {t(stateNames[state])} <b className="num">{n !== undefined && formatCount(n)}</b>
          </button>
        )
      })}
      {children}
    </div>
  )
}
