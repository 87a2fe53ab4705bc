import { type CSSProperties, memo, type ReactNode } from 'react'
import { formatAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { useSightings } from '../../sightings/sightings'
import { Mark, verdictNames } from '../../sightings/Verdicts'
import { t } from '../../ui/i18n'
import { nameOfRange } from '../ranges/ranges'
import { stateNameOf } from '../States'
import type { AddressState, Occupant, TakenIndex } from '../taken'

export type Range = { readonly first: bigint; readonly last: bigint }

type Props = {
  readonly network: Network
  /** The row's first address. */
  readonly at: bigint
  readonly count: number
  /** Looks up what occupies an address (its "holder"). */
  readonly taken: TakenIndex
  readonly isScanned: boolean
  readonly isLoading: boolean
  readonly matchesFilter: ((holder: Occupant | undefined) => boolean) | undefined
  /** The selection, if it overlaps this row. */
  readonly selected: Range | undefined
  /** The grid's tab stop, if it is in this row. */
  readonly focus: bigint | undefined
  readonly style: CSSProperties
}

/** One row of cells in the address grid. Re-rendered only when its content changes. */
export const GridRow = memo(function GridRow(props: Props): ReactNode {
  const {
    network,
    at: firstAddress,
    count,
    taken,
    isLoading,
    matchesFilter,
    selected,
    focus,
    style,
  } = props
  const cells = Array.from({ length: count }, (_, column) => firstAddress + BigInt(column))
  const sightings = useSightings(props.isScanned ? network : undefined, firstAddress)
  if (isLoading)
    return (
      <div className="grid-row" style={style}>
        {cells.map(address => (
          <span key={String(address)} className="cell waiting" />
        ))}
      </div>
    )
  return (
    <div className="grid-row" style={style}>
      {cells.map(address => {
        const holder = taken.at(address)
        const state = holder?.state ?? 'free'
        const isSelected = selected && selected.first <= address && address <= selected.last
        const range = taken.rangeAt(address)
        const isGateway = state === 'used' && holder?.record?.ip === network.gateway
        const verdict = sightings?.get(address)?.verdict
        const labels = [
          ariaLabel(network, address, holder),
          range && nameOfRange(range.record),
          verdict && t(verdictNames[verdict]),
        ]
        const classes = [
          'cell',
          isGateway ? 'gateway' : state,
          range && 'ranged',
          isSelected && 'chosen',
          matchesFilter && !matchesFilter(holder) && 'dim',
          state === 'block' && address === holder?.first && 'begins',
          state === 'block' && (address === holder?.last || address === cells.at(-1)) && 'ends',
        ]
        return (
          <button
            key={String(address)}
            type="button"
            data-at={String(address)}
            tabIndex={address === focus ? 0 : -1}
            aria-pressed={isSelected ?? false}
            aria-label={labels.filter(Boolean).join(', ')}
            className={classes.filter(Boolean).join(' ')}
          >
            {cellText(network, address, isGateway ? 'gateway' : state)}
            {verdict && <Mark verdict={verdict} />}
            {range && (address === range.first || address === firstAddress) && (
              <span
                className="range-label"
                data-name={range.record.name}
                style={
                  {
                    '--cells': cells.filter(at => address <= at && at <= range.last).length,
                  } as object
                }
              />
            )}
          </button>
        )
      })}
    </div>
  )
}, arePropsEqual)

function arePropsEqual(before: Props, after: Props): boolean {
  const names = ['network', 'taken', 'at', 'count', 'isLoading', 'matchesFilter', 'focus'] as const
  return (
    names.every(name => before[name] === after[name]) &&
    before.isScanned === after.isScanned &&
    before.selected?.first === after.selected?.first &&
    before.selected?.last === after.selected?.last &&
    before.style.transform === after.style.transform &&
    before.style.height === after.style.height
  )
}

/** The screen reader label: "10.64.0.17 used, varnish-02.fra, expires soon". */
function ariaLabel({ version }: Network, address: bigint, holder: Occupant | undefined): string {
  const state = holder?.state ?? 'free'
  const name = holder?.record?.hostname ?? holder?.record?.description
  const words = [t(state === 'soon' ? 'used' : stateNameOf(holder)).toLowerCase(), name]
  if (state === 'soon') words.push(t('endsSoon').toLowerCase())
  return `${formatAddress(version, address)} ${words.filter(Boolean).join(', ')}`
}

/** The cell's text: the last octet or group of the address. */
function cellText({ version }: Network, address: bigint, state: AddressState): string {
  if (state === 'gateway') return '' // the style sheet adds "GW"
  const last = version === 4 ? String(address & 0xffn) : (address & 0xffffn).toString(16)
  return state === 'conflict' ? `!${last}` : last
}
