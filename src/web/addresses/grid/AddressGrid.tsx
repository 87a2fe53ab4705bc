// Shows each address of a network as a cell. Rows are virtualized, so a /16 costs only as much as its visible rows.
// A large network is split into pages of 256 addresses, and a run of empty pages collapses into one "gap" line.
import { useVirtualizer } from '@tanstack/react-virtual'
import {
  type ReactNode,
  type Ref,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react'
import type { Network } from '../../networks/tree/tree'
import { useFocusSoon } from '../../parts/useFocusSoon'
import { t } from '../../ui/i18n'
import type { LoadedAddresses } from '../queries'
import type { Occupant } from '../taken'
import { GapLine, PageLine } from './GridLines'
import { GridRow, type Range } from './GridRow'
import { isPaged, type Line, linesOf, lineWith, pageOf } from './lines'
import { useGridKeys } from './useGridKeys'
import { useGridPointer } from './useGridPointer'

const DESKTOP_COLUMNS = 16
const LINE_HEIGHTS = { page: 36, gap: 44 }

export type GridHandle = {
  /** Scrolls to the address, expanding its page if it is collapsed. */
  readonly show: (address: bigint) => void
}
/** Start addresses of the first, middle and last visible lines. */
export type VisibleRange = {
  readonly first: bigint
  readonly middle: bigint
  readonly last: bigint
}
/** `isDone` is false while the user is still dragging or extending the selection. */
export type SelectHandler = (range: Range | undefined, isDone: boolean) => void

type Props = {
  readonly network: Network
  readonly loaded: LoadedAddresses
  /** The address that the network hands out next. */
  readonly lowestFree: bigint | undefined
  readonly isScanned: boolean
  /** Start addresses of the expanded pages. */
  readonly pages: readonly bigint[]
  /** Expands the page that starts at this address. */
  readonly onOpen: (page: bigint) => void
  readonly onVisibleRange: (range: VisibleRange) => void
  /** `holder` is whatever occupies an address, or undefined if it is free. */
  readonly matchesFilter: ((holder: Occupant | undefined) => boolean) | undefined
  readonly selected: Range | undefined
  readonly onSelect: SelectHandler
  readonly columns: number
  readonly rowHeight: number
  readonly handle: Ref<GridHandle>
}

export function AddressGrid(props: Props): ReactNode {
  const { network, loaded, pages, onOpen, onVisibleRange, matchesFilter, selected, onSelect } =
    props
  const { columns, rowHeight, handle, isScanned, lowestFree } = props
  const { taken, isLoaded } = loaded
  const scroller = useRef<HTMLDivElement>(null)
  const lines = useMemo(() => linesOf(network, pages, columns), [network, pages, columns])
  const [focus, setFocus] = useState(
    () => selected?.first ?? taken.nextFree(network.start, network.end) ?? network.start,
  )
  const virtualizer = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    getItemKey: index => `${lines[index]?.kind} ${lines[index]?.at}`,
    estimateSize: index => heightOf(lines[index] as Line, rowHeight),
    overscan: 6,
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: remeasure when the row heights change
  useEffect(() => virtualizer.measure(), [rowHeight, lines])

  const { startIndex = 0, endIndex = 0 } = virtualizer.range ?? {}
  // A line's `at` is its first address.
  const [first, last] = [lines[startIndex]?.at, lines[endIndex]?.at]
  const middle = lines[(startIndex + endIndex) >> 1]?.at
  useEffect(() => {
    if (first !== undefined && middle !== undefined && last !== undefined)
      onVisibleRange({ first, middle, last })
  }, [first, middle, last, onVisibleRange])

  const [scrollTarget, setScrollTarget] = useState<bigint>()
  const show = (address: bigint): void => {
    if (isPaged(network)) onOpen(pageOf(network, address))
    setScrollTarget(address)
  }
  useEffect(() => {
    if (scrollTarget === undefined) return
    const heading = lines.findIndex(({ kind, at }) => kind === 'page' && at === scrollTarget)
    // On a phone, scroll to the top, because the bottom sheet for the selection covers the rest.
    const alignsToTop = heading >= 0 || columns < DESKTOP_COLUMNS
    const align = alignsToTop ? 'start' : isPaged(network) ? 'center' : 'auto'
    virtualizer.scrollToIndex(heading >= 0 ? heading : lineWith(lines, scrollTarget), { align })
    setScrollTarget(undefined)
  }, [scrollTarget, lines, virtualizer, network, columns])
  useImperativeHandle(handle, () => ({ show }))

  const focusSoon = useFocusSoon()
  const goTo = (address: bigint): void => {
    setFocus(address)
    virtualizer.scrollToIndex(lineWith(lines, address))
    focusSoon(() => scroller.current?.querySelector<HTMLElement>(`[data-at="${address}"]`))
  }
  const keys = useGridKeys({ network, loaded, lowestFree, columns, selected, onSelect, goTo })
  const pointer = useGridPointer({ selected, onSelect, onFocus: setFocus })
  return (
    <div className="grid-scroll" ref={scroller} {...keys} {...pointer}>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms */}
      <div
        role="group"
        aria-label={t('addressesOf', { cidr: network.cidr })}
        className="tall"
        style={{ height: virtualizer.getTotalSize() }}
      >
        {virtualizer.getVirtualItems().map(({ key, index, start, size }) => {
          const line = lines[index] as Line
          const style = { transform: `translateY(${start}px)`, height: size }
          if (line.kind === 'page')
            return (
              <PageLine key={key} network={network} loaded={loaded} at={line.at} style={style} />
            )
          if (line.kind === 'gap')
            return (
              <GapLine
                key={key}
                network={network}
                loaded={loaded}
                line={line}
                style={style}
                onOpen={onOpen}
              />
            )
          const end = line.at + BigInt(line.count) - 1n
          const overlapsSelection = selected && selected.first <= end && selected.last >= line.at
          return (
            <GridRow
              key={key}
              network={network}
              at={line.at}
              count={line.count}
              taken={taken}
              isScanned={isScanned}
              isLoading={!isLoaded(line.at)}
              matchesFilter={matchesFilter}
              selected={overlapsSelection ? selected : undefined}
              focus={line.at <= focus && focus <= end ? focus : undefined}
              style={style}
            />
          )
        })}
      </div>
    </div>
  )
}

function heightOf(line: Line, rowHeight: number): number {
  return line.kind === 'cells' ? rowHeight : LINE_HEIGHTS[line.kind]
}
