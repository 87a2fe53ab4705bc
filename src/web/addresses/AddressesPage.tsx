// A network's addresses as a grid and a list, with a side panel for the selected address, which is `?a=` in the URL.
// A large network is shown in pages of 256 addresses.
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { useHasPermission } from '../api/session'
import { FormPopover } from '../look/FormPopover'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { useKeys } from '../look/keys'
import { navigate, useLocation } from '../look/route'
import { useScreen, useWindowHeight } from '../look/screen'
import { formatAddress, parseAddress } from '../networks/cidr'
import type { TreeNode } from '../networks/tree'
import { AddressGrid, type GridHandle, type VisibleRange } from './AddressGrid'
import { AddressList } from './AddressList'
import { AddressPanel } from './AddressPanel'
import { AllocateForm } from './AllocateForm'
import { exportFilterOf, filterPredicate } from './filter'
import type { Range } from './GridRow'
import { HoverDetails } from './HoverDetails'
import { Legend } from './Legend'
import { ADDRESSES_PER_PAGE, isPaged, pageOf } from './lines'
import { goUp, NetworkHead } from './NetworkHead'
import { PageMap } from './PageMap'
import { CHUNK_SIZE, chunkOf, useTaken } from './queries'
import { SelectionBar } from './SelectionBar'
import { useAddressSearch } from './useAddressSearch'
import { usePages } from './usePages'
import { useViewParams, withViewParams } from './useViewParams'
import { ViewSwitch } from './ViewSwitch'

const GRID_ROWS = 16
/** Total height of the content above and below the grid, in px. */
const RESERVED_HEIGHT = 250
const ROW_HEIGHT = { min: 33, max: 43 }

/** `branch` is the network with its parent and children. The network's `end` is exclusive. */
export function AddressesPage({ branch }: { readonly branch: TreeNode }): ReactNode {
  const { network } = branch
  const { id, version, start, end } = network
  const mayAllocate = useHasPermission('allocate')
  const isPhone = useScreen('phone')
  const windowHeight = useWindowHeight()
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
  const { pages, open: expandPage, free: freePerPage } = usePages(branch)
  const firstPageWithFree =
    start +
    ADDRESSES_PER_PAGE * BigInt(Math.max(0, freePerPage?.findIndex(count => count > 0) ?? 0))
  // Addresses are fetched in chunks of CHUNK_SIZE. These are the start addresses of the chunks needed now.
  const chunkStarts = useMemo(() => {
    const neededAddresses = [
      firstPageWithFree,
      visibleRange.first,
      visibleRange.last,
      ...(urlAddress === undefined ? [] : [urlAddress]),
    ]
    return [...new Set(neededAddresses.map(address => chunkOf(network, address)))]
  }, [network, firstPageWithFree, visibleRange, urlAddress])
  const loaded = useTaken(branch, chunkStarts)
  // `taken.at(address)` is whatever occupies the address, or undefined if it is free.
  const { taken, isLoaded } = loaded

  // The selection while it is being dragged or spans several addresses.
  const [range, setRange] = useState<Range>()
  const [allocatingAddress, setAllocatingAddress] = useState<bigint>()
  // `state` is the kind of address chosen in the legend, such as free; `filter` is the text filter.
  const { state, setState, filter, setFilter, view, setView } = useViewParams()
  const matchesFilter = useMemo(() => filterPredicate(state, filter), [state, filter])
  const grid = useRef<GridHandle>(null)

  // Without `?addresses`, a network that has children would show those instead.
  const baseQuery = branch.children.length > 0 ? '?addresses' : ''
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
    if (isAddressLoaded) grid.current?.show(urlAddress)
  }, [urlAddress, isAddressLoaded, mayAllocate])

  const isFree = isAddressLoaded && taken.at(urlAddress) === undefined
  const openAllocateForm = useCallback(() => {
    if (isFree && mayAllocate) setAllocatingAddress(urlAddress)
  }, [isFree, mayAllocate, urlAddress])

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
      if (isSingle && next && next.first === urlAddress) openAllocateForm()
    },
    [selectAddress, urlAddress, openAllocateForm],
  )
  const anchor = useCallback(() => cellAt(allocatingAddress), [allocatingAddress])
  const showsPanel = isAddressLoaded && allocatingAddress === undefined
  const nextFree = isLoaded(firstPageWithFree) ? taken.nextFree(firstPageWithFree, end) : undefined
  const closeForm = (): void => {
    selectAddress(undefined)
    // Return focus to the cell, so keyboard users keep their place.
    cellAt(allocatingAddress)?.focus()
  }
  // Handles the `n` key when no cell has focus. Otherwise the grid does, and searches from that cell.
  const selectNextFree = (): boolean => {
    if (nextFree === undefined || !mayAllocate) return false
    selectAddress(nextFree)
    return true
  }
  const goBack = (): void => {
    if (urlAddress === undefined && range === undefined) goUp(branch)
    else onSelect(undefined, true)
  }
  useKeys({ n: selectNextFree, Escape: goBack })
  // The search dialog links to `?a=next` to select the next free address.
  const wantsNext = route.query.get('a') === 'next'
  useEffect(() => {
    if (wantsNext && nextFree !== undefined) selectAddress(nextFree)
  }, [wantsNext, nextFree, selectAddress])
  const fitsInOneChunk = end - start <= CHUNK_SIZE
  const searchResults = useAddressSearch(network, filter, !fitsInOneChunk)
  // The list shows the page in the middle of the grid, or the whole network if it is small.
  const listFirst = isPaged(network) ? pageOf(network, visibleRange.middle) : start
  const listLast = isPaged(network) ? listFirst + ADDRESSES_PER_PAGE - 1n : end - 1n
  return (
    <div className="network-page">
      <NetworkHead branch={branch} exportFilter={exportFilterOf(state, filter)} />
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
          className="filter"
          aria-label={t('filter')}
          placeholder={t('filterAddresses')}
          leftSection={<Icon name="filter" size={14} />}
          value={filter}
          onChange={event => setFilter(event.currentTarget.value)}
          onKeyDown={event => event.key === 'Escape' && setFilter('')}
        />
        <ViewSwitch view={view} onView={setView} />
      </div>
      <div
        className={`halves shows-${view}${showsPanel ? ' with-panel' : ''}${freePerPage ? ' with-map' : ''}`}
      >
        {freePerPage && freePerPage.length > 1 && (
          <PageMap
            network={network}
            free={freePerPage}
            page={listFirst}
            onShow={page => grid.current?.show(page)}
          />
        )}
        <section className="grid-half" aria-label={t('grid')}>
          <Legend
            network={network}
            taken={fitsInOneChunk ? taken : undefined}
            chosen={state}
            onChoose={setState}
          />
          <AddressGrid
            network={network}
            loaded={loaded}
            pages={pages}
            onOpen={expandPage}
            onVisibleRange={setVisibleRange}
            matchesFilter={matchesFilter}
            selected={selected}
            onSelect={onSelect}
            columns={isPhone ? 8 : 16}
            rowHeight={Math.min(
              ROW_HEIGHT.max,
              Math.max(ROW_HEIGHT.min, (windowHeight - RESERVED_HEIGHT) / GRID_ROWS),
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
        <AddressList
          network={network}
          taken={taken}
          first={listFirst}
          last={listLast}
          matchesFilter={matchesFilter}
          found={searchResults}
          selected={isAddressLoaded ? urlAddress : undefined}
          isCompact={showsPanel}
        />
        {showsPanel && (
          <AddressPanel
            key={String(urlAddress)}
            network={network}
            address={urlAddress}
            holder={taken.at(urlAddress)}
            onAllocate={isFree && mayAllocate ? openAllocateForm : undefined}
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

const cellAt = (address: bigint | undefined): HTMLElement | null =>
  document.querySelector<HTMLElement>(`.grid-scroll [data-at="${address}"]`)

/** The trailing part that identifies an address within its network: ".11". */
function tailOf({ version, start, end }: TreeNode['network'], address: bigint): string {
  const text = formatAddress(version, address)
  if (version === 6) return text.slice(text.lastIndexOf(':'))
  const parts = end - start <= ADDRESSES_PER_PAGE ? 1 : 2
  return `.${text.split('.').slice(-parts).join('.')}`
}
