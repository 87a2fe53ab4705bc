// Lists a network's addresses, including free ranges. It follows the scroll position of the address grid.
import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { exactTime, formatRelativeTime, t } from '../look/i18n'
import { Link } from '../look/Link'
import { useScreen } from '../look/screen'
import { SelectAllBox, SelectBox, SelectionBar } from '../many/SelectBox'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree'
import { setHovered, useIsHovered } from './hover'
import { Swatch, stateNames } from './States'
import type { Occupant, TakenIndex } from './taken'
import type { Found } from './useAddressSearch'

const ROW_HEIGHT = { wide: 28, phone: 44 }

/** One list row: a range and what occupies it (`holder`), which is undefined if the range is free. */
type Item = { readonly first: bigint; readonly last: bigint; readonly holder: Occupant | undefined }
type Props = {
  readonly network: Network
  /** The network's occupied ranges, in address order. */
  readonly taken: TakenIndex
  readonly first: bigint
  readonly last: bigint
  readonly matchesFilter: ((holder: Occupant | undefined) => boolean) | undefined
  /** Search results from the whole of a large network, shown instead of the visible range. */
  readonly found: Found | undefined
  readonly selected: bigint | undefined
  /** Hides the MAC and expiry columns to make room for the details panel. */
  readonly isCompact: boolean
}

export function AddressList(props: Props): ReactNode {
  const { network, taken, first, last, matchesFilter, found, selected, isCompact } = props
  const items = useMemo(() => {
    if (found) return found.holders.map(holder => ({ ...holder, holder }))
    const all = itemsOf(taken, first, last)
    return matchesFilter ? all.filter(({ holder }) => matchesFilter(holder)) : all
  }, [taken, first, last, matchesFilter, found])
  const allocationIds = useMemo(
    () => items.flatMap(({ holder }) => holder?.record?.allocation ?? []),
    [items],
  )
  const scroller = useRef<HTMLDivElement>(null)
  const height = useScreen('phone') ? ROW_HEIGHT.phone : ROW_HEIGHT.wide
  const virtualizer = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => height,
    overscan: 8,
  })
  const selectedIndex = items.findIndex(item => selected !== undefined && item.last >= selected)
  const hasSelectedItem = selectedIndex >= 0
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the selection changes, not when the list does
  useEffect(() => {
    if (hasSelectedItem) virtualizer.scrollToIndex(selectedIndex, { align: 'auto' })
  }, [selected, hasSelectedItem])
  return (
    <section className={`list${isCompact ? ' brief' : ''}`} aria-label={t('addresses')}>
      <div className="list-row list-head">
        {(['address', 'name', 'mac', 'until'] as const).map(name => (
          <span key={name}>
            {name === 'address' && (
              <SelectAllBox kind="address" ids={allocationIds} name={t('addresses')} />
            )}
            {t(name)}
          </span>
        ))}
      </div>
      <div className="list-scroll" ref={scroller}>
        <ul className="tall" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(({ index, start }) => {
            const item = items[index] as Item
            return (
              <ListRow
                key={String(item.first)}
                network={network}
                item={item}
                order={allocationIds}
                top={start}
                height={height}
                isSelected={
                  selected !== undefined && item.first <= selected && selected <= item.last
                }
              />
            )
          })}
        </ul>
        {found?.isComplete === false && (
          <p className="nothing">{t('firstNShown', { n: items.length })}</p>
        )}
        {items.length === 0 && <p className="nothing">{t('noMatchingAddresses')}</p>}
      </div>
      <SelectionBar kind="address" />
    </section>
  )
}

/** The occupied and free ranges in order, without the network and broadcast addresses (`edge`). */
function itemsOf(taken: TakenIndex, first: bigint, last: bigint): Item[] {
  const items: Item[] = []
  let next = first
  for (const holder of taken.between(first, last)) {
    if (holder.first > next) items.push({ first: next, last: holder.first - 1n, holder: undefined })
    if (holder.state !== 'edge') items.push({ first: holder.first, last: holder.last, holder })
    next = holder.last + 1n
  }
  if (next <= last) items.push({ first: next, last, holder: undefined })
  return items
}

type RowProps = {
  readonly network: Network
  readonly item: Item
  /** All allocation ids in list order, for selecting a range with Shift-click. */
  readonly order: readonly string[]
  readonly top: number
  readonly height: number
  readonly isSelected: boolean
}

function ListRow({
  network,
  item,
  order: allocationIds,
  top,
  height,
  isSelected,
}: RowProps): ReactNode {
  const { first, last, holder } = item
  const isHovered = useIsHovered(first, last)
  const state = holder?.state ?? 'free'
  const { allocation: id, hostname, description, mac_address: mac } = holder?.record ?? {}
  const endsAt = holder?.record?.ends_at
  const freeLabel = last === first ? t('isFree') : t('nFree', { n: last - first + 1n })
  const classes = ['list-row', state, isHovered && 'hot', isSelected && 'picked']
  return (
    <li
      className={classes.filter(Boolean).join(' ')}
      style={{ transform: `translateY(${top}px)`, height }}
      onPointerEnter={() => setHovered(first)}
      onPointerLeave={() => setHovered(undefined)}
    >
      <span className="mono cut">
        {id && (
          <SelectBox
            kind="address"
            id={id}
            name={formatAddress(network.version, first)}
            order={allocationIds}
          />
        )}
        <Swatch state={state} />{' '}
        <Link to={`networks/${network.id}?a=${formatAddress(network.version, first)}`}>
          {formatRange(network, first, last)}
        </Link>
      </span>
      <span className="cut">
        {holder ? (hostname ?? description ?? t(stateNames[state])) : freeLabel}
      </span>
      <span className="mono quiet cut">{mac}</span>
      <span className="cut when">
        {endsAt && <span title={exactTime(endsAt)}>{formatRelativeTime(endsAt)}</span>}
      </span>
    </li>
  )
}

/** Formats a range without repeating the common prefix: "10.64.0.2–9". */
function formatRange({ version }: Network, first: bigint, last: bigint): string {
  const from = formatAddress(version, first)
  if (first === last) return from
  const to = formatAddress(version, last)
  const separator = version === 4 ? '.' : ':'
  const sharedLength = to.lastIndexOf(separator) + 1
  return from.slice(0, sharedLength) === to.slice(0, sharedLength)
    ? `${from}–${to.slice(sharedLength)}`
    : `${from}–${to}`
}
