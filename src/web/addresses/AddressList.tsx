// Lists a whole network's addresses, ranges and free stretches. An address is never cut: its row grows instead.

import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, type Ref, useEffect, useMemo, useRef } from 'react'
import { useChangeable } from '../api/rights'
import { SelectAllBox, SelectBox, SelectionBar } from '../bulk/SelectBox'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { MissingMark } from '../parts/SourceMark'
import { VerdictAt } from '../sightings/Verdicts'
import { exactTime, formatCount, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { useScreen } from '../ui/screen'
import { Unbroken } from '../ui/Unbroken'
import { setHovered, useIsHovered } from './grid/hover'
import { linkToRange } from './ranges/RangeBar'
import { formatSpan, fullnessOfRange, labelOfRange } from './ranges/ranges'
import { Swatch, stateNameOf } from './States'
import type { Item, Listed } from './useAddressList'
import { withViewParams } from './useViewParams'

const ROW_HEIGHT = { wide: 28, phone: 44 }
/** The next page is fetched when the view is this close to the end. */
const ROWS_AHEAD = 50
/** In a narrow list, the name goes below an address that is longer than this. */
const SHORT_CHARS_MAX = 24
const noItems: readonly Item[] = []

type Props = {
  readonly network: Network
  readonly listed: Listed
  readonly isScanned?: boolean
  readonly selected: bigint | undefined
}

export function AddressList({ network, listed, selected, isScanned = false }: Props): ReactNode {
  const { items = noItems, error, loadMore, matches } = listed
  const listedIds = useMemo(
    () => items.flatMap(({ holder }) => holder?.record?.allocation ?? []),
    [items],
  )
  const allocationIds = useChangeable(listedIds)
  const hasMore = loadMore !== undefined
  // The address column fits the longest end of a span; a longer span breaks at its dash.
  const charsMax = useMemo(
    () =>
      items
        .flatMap(item =>
          network.version === 4 ? formatSpan(network, item) : formatSpan(network, item).split('–'),
        )
        .reduce((most, { length }) => Math.max(most, length + 1), 0),
    [network, items],
  )
  const scroller = useRef<HTMLDivElement>(null)
  const height = useScreen('phone') ? ROW_HEIGHT.phone : ROW_HEIGHT.wide
  const virtualizer = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => height,
    overscan: 8,
  })
  const isNearEnd = (virtualizer.range?.endIndex ?? 0) + ROWS_AHEAD >= items.length
  useEffect(() => {
    if (isNearEnd) loadMore?.()
  }, [isNearEnd, loadMore])
  const selectedIndex = items.findIndex(
    ({ first, last, range }) =>
      !range && selected !== undefined && first <= selected && selected <= last,
  )
  const hasSelectedItem = selectedIndex >= 0
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the selection changes, not when the list does
  useEffect(() => {
    if (hasSelectedItem) virtualizer.scrollToIndex(selectedIndex, { align: 'auto' })
  }, [selected, hasSelectedItem])
  return (
    <section
      className={`list${charsMax > SHORT_CHARS_MAX ? ' long' : ''}`}
      aria-label={t('addresses')}
      style={{ '--chars': charsMax } as object}
    >
      <div className="list-row list-head">
        {(['address', 'name', 'mac', 'until'] as const).map(name => (
          <span key={name}>
            {name === 'address' && (
              <SelectAllBox
                kind="address"
                ids={allocationIds}
                name={t('addresses')}
                hasMore={hasMore}
              />
            )}
            {t(name)}
          </span>
        ))}
      </div>
      <div className="list-scroll" ref={scroller}>
        <ul className="tall" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(({ key, index, start }) => (
            <ListRow
              key={key}
              ref={virtualizer.measureElement}
              index={index}
              network={network}
              item={items[index] as Item}
              order={allocationIds}
              isScanned={isScanned}
              top={start}
              height={height}
              isSelected={index === selectedIndex}
            />
          ))}
        </ul>
        {error && (
          <p className="nothing wrong-word" role="alert">
            {error.message}
          </p>
        )}
        {!error && listed.items?.length === 0 && (
          <p className="nothing">{t('noMatchingAddresses')}</p>
        )}
      </div>
      <SelectionBar
        kind="address"
        listing={{ filter: matches.key, ids: listedIds }}
        matches={hasMore ? matches : undefined}
      />
    </section>
  )
}

type RowProps = {
  readonly ref: Ref<HTMLLIElement>
  readonly index: number
  readonly network: Network
  readonly item: Item
  /** The allocations that the user may change, in list order, for selecting a range with Shift-click. */
  readonly order: readonly string[]
  readonly top: number
  readonly height: number
  readonly isSelected: boolean
  readonly isScanned: boolean
}

function ListRow(props: RowProps): ReactNode {
  const { ref, index, network, item, order, top, height, isSelected, isScanned } = props
  const { first, last, holder, range } = item
  const isHovered = useIsHovered(first, last) && !range
  const state = holder?.state ?? 'free'
  const { allocation: id, hostname, description, mac_address: mac } = holder?.record ?? {}
  const { ends_at: endsAt, source, missing_since: missingSince } = holder?.record ?? {}
  const ip = formatAddress(network.version, first)
  const freeLabel = last === first ? t('isFree') : t('nFree', { n: formatCount(last - first + 1n) })
  const name = holder ? (hostname ?? description ?? t(stateNameOf(holder))) : freeLabel
  const classes = [
    'list-row',
    range ? 'range-row' : state,
    isHovered && 'lit',
    isSelected && 'picked',
  ]
  return (
    <li
      ref={ref}
      data-index={index}
      className={classes.filter(Boolean).join(' ')}
      style={{ transform: `translateY(${top}px)`, minHeight: height }}
      onPointerEnter={() => setHovered(first)}
      onPointerLeave={() => setHovered(undefined)}
    >
      <span className="mono list-address">
        {id && order.includes(id) && <SelectBox kind="address" id={id} name={ip} order={order} />}
        {range ? <span className="cell swatch ranged" /> : <Swatch state={state} />}
        <Link
          to={range ? linkToRange(range) : `networks/${network.id}${withViewParams(`?a=${ip}`)}`}
        >
          <Unbroken>{formatSpan(network, item)}</Unbroken>
        </Link>
      </span>
      {range ? (
        <span className="range-name">
          <b className="cut">{labelOfRange(range)}</b> {fullnessOfRange(range.record)}
        </span>
      ) : (
        <span className="list-name">
          <span className="cut">{name}</span>
          <MissingMark source={source} missingSince={missingSince} />
          {isScanned && holder && first === last && <VerdictAt network={network} address={first} />}
        </span>
      )}
      <span className="mono quiet">{mac}</span>
      <span className="cut when">
        {endsAt && <span title={exactTime(endsAt)}>{formatRelativeTime(endsAt)}</span>}
      </span>
    </li>
  )
}
