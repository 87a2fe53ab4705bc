// A network's addresses as a grid and a list, with a side panel for the selected address, which is `?a=` in the URL.
// A large network is shown in pages of 256 addresses.

import { Button, TextInput } from '@mantine/core'
import { useElementSize } from '@mantine/hooks'
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { useMay } from '../api/rights'
import { DhcpPanel } from '../dhcp/DhcpPanel'
import { canHaveScope, useRenewals } from '../dhcp/scope'
import { formatAddress, parseAddress } from '../networks/cidr'
import type { TreeNode } from '../networks/tree/tree'
import { useLastKnown } from '../parts/useEdit'
import { SeenList } from '../sightings/SeenList'
import { useSeenCounts } from '../sightings/sightings'
import { VerdictLinks } from '../sightings/Verdicts'
import { FormPopover } from '../ui/FormPopover'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { useKeys } from '../ui/keys'
import { Link } from '../ui/Link'
import { navigate, useLocation } from '../ui/route'
import { useScreen } from '../ui/screen'
import { AddressList } from './AddressList'
import { AddressPanel } from './AddressPanel'
import { AllocateForm } from './AllocateForm'
import { exportFilterOf, filterPredicate } from './filter'
import { firstViewOf, opensAsNetworks } from './first-view'
import { AddressGrid, type GridHandle, type VisibleRange } from './grid/AddressGrid'
import type { Range } from './grid/GridRow'
import { HoverDetails } from './grid/HoverDetails'
import { Legend } from './grid/Legend'
import { ADDRESSES_PER_PAGE, isPaged, pageOf } from './grid/lines'
import { PageMap } from './grid/PageMap'
import { goUp, NetworkHead, OutsideHead } from './head/NetworkHead'
import { chunkOf, useCounts, useTaken } from './queries'
import { NoNextFree } from './ranges/NoNextFree'
import { NewRangeButton, RangeBar } from './ranges/RangeBar'
import { RangePanel } from './ranges/RangePanel'
import { useRanges } from './ranges/ranges'
import { SelectionBar } from './SelectionBar'
import type { Occupant } from './taken'
import { useAddressList } from './useAddressList'
import { usePages } from './usePages'
import { useViewParams, withViewParams } from './useViewParams'
import { ViewSwitch } from './ViewSwitch'

const GRID_ROWS = 16
/** The height of the line below the grid (CSS class `hot`), in px. */
const HOVER_LINE_HEIGHT = 48
const ROW_HEIGHT = { min: 33, max: 43 }

type Props = {
  /** The network with its parent and children. The network's `end` is exclusive. */
  readonly branch: TreeNode
  /** The hidden network, which has only a list. */
  readonly isOutside?: boolean
}

export function AddressesPage({ branch, isOutside = false }: Props): ReactNode {
  const { network } = branch
  const { id, version, start, end } = network
  const mayAllocate = useMay('allocate', network)
  const mayEdit = useMay('manage', network)
  const isPhone = useScreen('phone')
  // The room for the grid is measured, because the head and the range bar above it vary in height.
  const { ref: gridHalf, height: gridHalfHeight } = useElementSize()
  const route = useLocation()
  const urlAddress = useMemo(() => {
    const parsed = parseAddress(route.query.get('a') ?? '')
    return parsed?.version === version && start <= parsed.value && parsed.value < end
      ? parsed.value
      : undefined
  }, [route, version, start, end])

  const [visibleRange, setVisibleRange] = useState<VisibleRange>({
    first: start,
    middle: start,
    last: start,
  })
  // Chosen once: the view must not change under the user as the network fills.
  const [firstView] = useState(() => firstViewOf(network))
  // `state` is the kind of address chosen in the legend, such as free; `filter` is the text filter.
  const { state, setState, filter, setFilter, view: chosenView, setView } = useViewParams(firstView)
  const view = isOutside ? 'list' : chosenView
  const { pages, open: expandPage, free: freePerPage } = usePages(branch, view === 'grid')
  const ranges = useRanges(network)
  const summary = useCounts(network)
  const allSeen = useSeenCounts(isOutside ? undefined : id, view === 'seen')
  const seen = allSeen?.find(counts => counts.network_id === id)
  const isScanned = seen !== undefined
  const nextFree = parseAddress(summary?.next_ip ?? '')?.value
  // The selection while it is being dragged or spans several addresses.
  const [range, setRange] = useState<Range>()
  // Addresses are fetched in chunks of CHUNK_SIZE. These are the start addresses of the chunks needed now.
  const chunkStarts = useMemo(() => {
    const neededAddresses = [
      ...(view === 'grid' ? [visibleRange.first, visibleRange.middle, visibleRange.last] : []),
      // A selection may begin in a chunk that has scrolled out of view.
      ...(range === undefined ? [] : [range.first, range.last]),
      ...(urlAddress === undefined ? [] : [urlAddress]),
    ]
    return [...new Set(neededAddresses.map(address => chunkOf(network, address)))]
  }, [network, view, visibleRange, range, urlAddress])
  const loaded = useTaken(branch, chunkStarts, ranges)
  // `taken.at(address)` is whatever occupies the address, or undefined if it is free.
  const { taken, isLoaded } = loaded

  const [allocatingAddress, setAllocatingAddress] = useState<bigint>()
  const matchesFilter = useMemo(() => filterPredicate(state, filter), [state, filter])
  const grid = useRef<GridHandle>(null)

  // Without `?addresses`, the page would turn to the inner networks.
  const baseQuery = opensAsNetworks(branch) ? '?addresses' : ''
  const selectAddress = useCallback(
    (address: bigint | undefined): void => {
      const query = address === undefined ? baseQuery : `?a=${formatAddress(version, address)}`
      navigate(`networks/${id}${withViewParams(query)}`, { replace: true })
    },
    [id, version, baseQuery],
  )
  const isAddressLoaded = urlAddress !== undefined && isLoaded(urlAddress)
  // When an address is selected, go to the child network that owns it, or open the allocation form if it is free.
  // biome-ignore lint/correctness/useExhaustiveDependencies: changes by other users must not close an open form
  useEffect(() => {
    const childNetwork = isAddressLoaded ? taken.at(urlAddress)?.network : undefined
    if (childNetwork && urlAddress !== undefined)
      return navigate(`networks/${childNetwork.id}?a=${formatAddress(version, urlAddress)}`, {
        replace: true,
      })
    setAllocatingAddress(
      isAddressLoaded && mayAllocate && taken.at(urlAddress) === undefined ? urlAddress : undefined,
    )
  }, [urlAddress, isAddressLoaded, mayAllocate])
  useEffect(() => {
    if (isAddressLoaded && view === 'grid') grid.current?.show(urlAddress)
  }, [urlAddress, isAddressLoaded, view])

  const isAllocatable = isAddressLoaded && canBeAllocated(taken.at(urlAddress))
  const openAllocateForm = useCallback(() => {
    if (isAllocatable && mayAllocate) setAllocatingAddress(urlAddress)
  }, [isAllocatable, mayAllocate, urlAddress])

  const selected =
    range ?? (urlAddress === undefined ? undefined : { first: urlAddress, last: urlAddress })
  // `isDone` is false while the user is still dragging or extending the selection.
  const onSelect = useCallback(
    (next: Range | undefined, isDone: boolean): void => {
      const isSingle = next === undefined || next.first === next.last
      setRange(isDone && isSingle ? undefined : next)
      if (!isDone) return
      selectAddress(isSingle ? next?.first : undefined)
      // Clicking a selected address that has since been freed does not change the URL, so open the form here.
      if (isSingle && next && next.first === urlAddress && !taken.at(urlAddress)) openAllocateForm()
    },
    [selectAddress, urlAddress, openAllocateForm, taken],
  )
  const anchor = useCallback(
    () =>
      cellAt(allocatingAddress) ??
      document.querySelector('.list-row.picked') ??
      document.querySelector('.network-page .bar'),
    [allocatingAddress],
  )
  const showsPanel = isAddressLoaded && allocatingAddress === undefined
  const shownRange = ranges.find(({ record }) => record.id === route.query.get('range'))
  const panelRange = useLastKnown(shownRange, route.query.get('range'))
  const showsDhcp = route.query.has('dhcp') && canHaveScope(network) && !isOutside
  const opened = showsPanel ? taken.at(urlAddress)?.record : undefined
  useRenewals(network, opened?.dhcp ? opened.allocation : undefined)
  const shownRangeStart = shownRange?.first
  useEffect(() => {
    if (shownRangeStart !== undefined) grid.current?.show(shownRangeStart)
  }, [shownRangeStart])
  const closeForm = (): void => {
    selectAddress(undefined)
    // Return focus to the cell, so keyboard users keep their place.
    cellAt(allocatingAddress)?.focus()
  }
  // Handles the `n` key when no cell has focus. Otherwise the grid does, and searches from that cell.
  const selectNextFree = (): boolean => {
    const next = shownRange ? parseAddress(shownRange.record.next_ip ?? '')?.value : nextFree
    if (next === undefined || !mayAllocate) return false
    selectAddress(next)
    return true
  }
  const goBack = (): void => {
    if (urlAddress === undefined && range === undefined && !shownRange && !showsDhcp) goUp(branch)
    else onSelect(undefined, true)
  }
  useKeys({ n: selectNextFree, Escape: goBack })
  // The search dialog links to `?a=next` to select the next free address.
  const wantsNext = route.query.get('a') === 'next'
  useEffect(() => {
    if (wantsNext && nextFree !== undefined) selectAddress(nextFree)
  }, [wantsNext, nextFree, selectAddress])
  const listed = useAddressList(branch, ranges, { state, filter })
  const showsMap = view === 'grid' && freePerPage !== null && freePerPage.length > 1
  return (
    <div className="network-page">
      {isOutside ? (
        <OutsideHead vrf={network.vrf} />
      ) : (
        <NetworkHead branch={branch} exportFilter={exportFilterOf(state, filter)}>
          {(isPaged(network) || branch.children.length > 0) && (
            <Link to={`networks/${id}?networks`} className="other-view">
              {t('innerNetworks')}
            </Link>
          )}
        </NetworkHead>
      )}
      <RangeBar network={network} ranges={ranges} />
      {!isOutside && <NoNextFree network={network} />}
      <div className="bar">
        {mayAllocate && nextFree !== undefined && (
          <Button
            rightSection={<Icon name="to" size={14} />}
            onClick={() => selectAddress(nextFree)}
          >
            {t('nextFree')}&ensp;<span className="mono">{tailOf(network, nextFree)}</span>
          </Button>
        )}
        <TextInput
          disabled={view === 'seen'}
          className="filter"
          aria-label={t('filter')}
          placeholder={t('filterAddresses')}
          leftSection={<Icon name="filter" size={14} />}
          value={filter}
          onChange={event => setFilter(event.currentTarget.value)}
          onKeyDown={event => event.key === 'Escape' && setFilter('')}
        />
        {!isOutside && <ViewSwitch view={view} onView={setView} />}
        {mayEdit && !isOutside && <NewRangeButton network={network} />}
      </div>
      {view !== 'seen' && (
        <Legend counts={summary?.counts} chosen={state} onChoose={setState}>
          {seen && <VerdictLinks counts={seen} />}
        </Legend>
      )}
      <div
        className={`halves shows-${view}${showsPanel || shownRange || showsDhcp ? ' with-panel' : ''}${showsMap ? ' with-map' : ''}`}
      >
        {showsMap && (
          <PageMap
            network={network}
            free={freePerPage}
            page={pageOf(network, visibleRange.middle)}
            onShow={page => grid.current?.show(page)}
          />
        )}
        {view === 'grid' && (
          <section ref={gridHalf} className="grid-half" aria-label={t('grid')}>
            <AddressGrid
              network={network}
              loaded={loaded}
              lowestFree={nextFree}
              isScanned={isScanned}
              pages={pages}
              onOpen={expandPage}
              onVisibleRange={setVisibleRange}
              matchesFilter={matchesFilter}
              selected={selected}
              onSelect={onSelect}
              columns={isPhone ? 8 : 16}
              rowHeight={Math.min(
                ROW_HEIGHT.max,
                Math.max(
                  ROW_HEIGHT.min,
                  Math.floor((gridHalfHeight - HOVER_LINE_HEIGHT) / GRID_ROWS),
                ),
              )}
              handle={grid}
            />
            {range && range.first !== range.last ? (
              <SelectionBar
                network={network}
                range={range}
                taken={taken}
                onDone={() => {
                  setRange(undefined)
                  cellAt(range.last)?.focus()
                }}
              />
            ) : (
              <HoverDetails network={network} taken={taken} mayAllocate={mayAllocate} />
            )}
          </section>
        )}
        {view === 'seen' && allSeen && <SeenList network={network} counts={seen} />}
        {view !== 'seen' && (
          <AddressList
            isScanned={isScanned}
            network={network}
            listed={listed}
            selected={isAddressLoaded ? urlAddress : undefined}
          />
        )}
        {panelRange && !showsPanel && (
          <RangePanel
            key={panelRange.record.id}
            network={network}
            range={panelRange}
            isGone={!shownRange}
            onSelect={selectAddress}
          />
        )}
        {showsDhcp && !showsPanel && !shownRange && (
          <DhcpPanel
            key={network.id}
            network={network}
            ranges={ranges}
            onClose={() => selectAddress(undefined)}
          />
        )}
        {showsPanel && (
          <AddressPanel
            key={String(urlAddress)}
            network={network}
            address={urlAddress}
            isScanned={isScanned}
            holder={taken.at(urlAddress)}
            range={taken.rangeAt(urlAddress)}
            onAllocate={isAllocatable && mayAllocate ? openAllocateForm : undefined}
            onClose={() => selectAddress(undefined)}
          />
        )}
      </div>
      {allocatingAddress !== undefined && (
        <FormPopover anchor={anchor} label={t('allocate')} onClose={closeForm}>
          <AllocateForm
            key={String(allocatingAddress)}
            network={network}
            address={allocatingAddress}
            taken={taken}
            onClose={closeForm}
          />
        </FormPopover>
      )}
    </div>
  )
}

/** The gateway gets its name and MAC by being allocated. What is held for a DHCP client may go back to it, or be forced. */
function canBeAllocated(occupant: Occupant | undefined): boolean {
  if (occupant === undefined || occupant.state === 'gateway') return true
  return occupant.state === 'held' && Boolean(occupant.record?.mac_address)
}

const cellAt = (address: bigint | undefined): HTMLElement | null =>
  document.querySelector<HTMLElement>(`.grid-scroll [data-at="${address}"]`)

/** The trailing part that identifies an address within its network: ".11". */
function tailOf({ version, start, end }: TreeNode['network'], address: bigint): string {
  const text = formatAddress(version, address)
  if (version === 6) return text.slice(text.includes('::') ? text.indexOf('::') : 0)
  if (end - start > ADDRESSES_PER_PAGE ** 2n) return text
  const parts = end - start <= ADDRESSES_PER_PAGE ? 1 : 2
  return `.${text.split('.').slice(-parts).join('.')}`
}
