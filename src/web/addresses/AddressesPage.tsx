// A network's addresses as a grid and a list, with a side panel for the selected one.
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { useMay } from '../api/session'
import { Floating } from '../look/Floating'
import { Icon } from '../look/Icon'
import { useKeys } from '../look/keys'
import { go, usePlace } from '../look/route'
import { useScreen, useWindowHeight } from '../look/screen'
import { t } from '../look/words'
import { formatAddress, parseAddress } from '../networks/cidr'
import type { Branch } from '../networks/tree'
import { AddressGrid, type GridHandle, type VisibleRange } from './AddressGrid'
import { AddressList } from './AddressList'
import { AddressPanel } from './AddressPanel'
import { GiveOut } from './GiveOut'
import type { Range } from './GridRow'
import { HotLine } from './HotLine'
import { Legend } from './Legend'
import { isPaged, PAGE, pageOf } from './lines'
import { goUp, NetworkHead } from './NetworkHead'
import { PageMap } from './PageMap'
import { STRETCH, stretchOf, useTaken } from './queries'
import { SeveralBar } from './SeveralBar'
import { exportOf, shownBy } from './shown'
import { useFound } from './useFound'
import { usePages } from './usePages'
import { useShown, withShown } from './useShown'
import { ViewSwitch } from './ViewSwitch'

const ROWS = 16
/** Total height of the content above and below the grid, in px. */
const AROUND_GRID = 250
const ROW = { min: 33, max: 43 }

export function AddressesPage({ branch }: { readonly branch: Branch }): ReactNode {
  const { network } = branch
  const { id, version, start, end } = network
  const mayAllocate = useMay('allocate')
  const isPhone = useScreen('phone')
  const windowHeight = useWindowHeight()
  const place = usePlace()
  const at = useMemo(() => {
    const parsed = parseAddress(place.query.get('a') ?? '')
    return parsed?.version === version && start <= parsed.value && parsed.value < end
      ? parsed.value
      : undefined
  }, [place, version, start, end])

  const [seen, setSeen] = useState<VisibleRange>({ first: start, middle: start, last: start })
  const { pages, open, free } = usePages(branch)
  const firstWithFree = start + PAGE * BigInt(Math.max(0, free?.findIndex(count => count > 0) ?? 0))
  const stretches = useMemo(() => {
    const wanted = [firstWithFree, seen.first, seen.last, ...(at === undefined ? [] : [at])]
    return [...new Set(wanted.map(address => stretchOf(network, address)))]
  }, [network, firstWithFree, seen, at])
  const known = useTaken(branch, stretches)
  const { taken, knows } = known

  const [range, setRange] = useState<Range>()
  const [giving, setGiving] = useState<bigint>()
  const { state, setState, filter, setFilter, view, setView } = useShown()
  const shown = useMemo(() => shownBy(state, filter), [state, filter])
  const grid = useRef<GridHandle>(null)

  const baseQuery = branch.children.length > 0 ? '?addresses' : ''
  const choose = useCallback(
    (address: bigint | undefined): void => {
      const query = address === undefined ? baseQuery : `?a=${formatAddress(version, address)}`
      go(`networks/${id}${withShown(query)}`, { instead: true })
    },
    [id, version, baseQuery],
  )
  const isKnown = at !== undefined && knows(at)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a form that is open stays open, whatever others do meanwhile
  useEffect(() => {
    const inside = isKnown ? taken.at(at)?.network : undefined
    if (inside && at !== undefined)
      return go(`networks/${inside.id}?a=${formatAddress(version, at)}`, { instead: true })
    setGiving(isKnown && mayAllocate && taken.at(at) === undefined ? at : undefined)
    if (isKnown) grid.current?.show(at)
  }, [at, isKnown, mayAllocate])

  const isFree = isKnown && taken.at(at) === undefined
  const give = useCallback(() => {
    if (isFree && mayAllocate) setGiving(at)
  }, [isFree, mayAllocate, at])

  const picked = range ?? (at === undefined ? undefined : { first: at, last: at })
  const onPick = useCallback(
    (next: Range | undefined, isDone: boolean): void => {
      const isOne = next === undefined || next.first === next.last
      setRange(isDone && isOne ? undefined : next)
      if (!isDone) return
      choose(isOne ? next?.first : undefined)
      // If the address was released while selected, the URL does not change, so open the form explicitly.
      if (isOne && next && next.first === at) give()
    },
    [choose, at, give],
  )
  const anchor = useCallback(() => cellAt(giving), [giving])
  const isPanel = isKnown && giving === undefined
  const nextFree = knows(firstWithFree) ? taken.nextFree(firstWithFree, end) : undefined
  const closeForm = (): void => {
    choose(undefined)
    // Return focus to the cell, so keyboard users keep their place.
    cellAt(giving)?.focus()
  }
  const goNext = (): boolean => {
    // When a cell has focus, useGridKeys handles this key instead and searches from that cell.
    if (nextFree === undefined || !mayAllocate) return false
    choose(nextFree)
    return true
  }
  const goBack = (): void => {
    if (at === undefined && range === undefined) goUp(branch)
    else onPick(undefined, true)
  }
  useKeys({ n: goNext, Escape: goBack })
  const wantsNext = place.query.get('a') === 'next'
  useEffect(() => {
    if (wantsNext && nextFree !== undefined) choose(nextFree)
  }, [wantsNext, nextFree, choose])
  const isWhole = end - start <= STRETCH
  const found = useFound(network, filter, !isWhole)
  const first = isPaged(network) ? pageOf(network, seen.middle) : start
  const last = isPaged(network) ? first + PAGE - 1n : end - 1n
  return (
    <div className="network-page">
      <NetworkHead branch={branch} seen={exportOf(state, filter)} />
      <div className="bar">
        {mayAllocate && nextFree !== undefined && (
          <Button rightSection={<Icon name="to" size={14} />} onClick={() => choose(nextFree)}>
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
        className={`halves shows-${view}${isPanel ? ' with-panel' : ''}${free ? ' with-map' : ''}`}
      >
        {free && free.length > 1 && (
          <PageMap
            network={network}
            free={free}
            page={first}
            onShow={page => grid.current?.show(page)}
          />
        )}
        <section className="grid-half" aria-label={t('grid')}>
          <Legend
            network={network}
            taken={isWhole ? taken : undefined}
            chosen={state}
            onChoose={setState}
          />
          <AddressGrid
            network={network}
            known={known}
            pages={pages}
            onOpen={open}
            onSeen={setSeen}
            shown={shown}
            picked={picked}
            onPick={onPick}
            columns={isPhone ? 8 : 16}
            rowHeight={Math.min(ROW.max, Math.max(ROW.min, (windowHeight - AROUND_GRID) / ROWS))}
            handle={grid}
          />
          {range && range.first !== range.last ? (
            <SeveralBar
              network={network}
              range={range}
              taken={taken}
              onDone={() => {
                setRange(undefined)
                cellAt(range.last)?.focus()
              }}
            />
          ) : (
            <HotLine network={network} taken={taken} mayAllocate={mayAllocate} />
          )}
        </section>
        <AddressList
          network={network}
          taken={taken}
          first={first}
          last={last}
          shown={shown}
          found={found}
          picked={isKnown ? at : undefined}
          isBrief={isPanel}
        />
        {isPanel && (
          <AddressPanel
            key={String(at)}
            network={network}
            address={at}
            holder={taken.at(at)}
            onGive={isFree && mayAllocate ? give : undefined}
            onClose={() => choose(undefined)}
          />
        )}
      </div>
      {giving !== undefined && (
        <Floating anchor={anchor} label={t('allocate')} onClose={closeForm}>
          <GiveOut
            key={String(giving)}
            network={network}
            address={giving}
            taken={taken}
            onClose={closeForm}
          />
        </Floating>
      )}
    </div>
  )
}

const cellAt = (address: bigint | undefined): HTMLElement | null =>
  document.querySelector<HTMLElement>(`.grid-scroll [data-at="${address}"]`)

/** The trailing part that identifies an address within its network: ".11". */
function tailOf({ version, start, end }: Branch['network'], address: bigint): string {
  const text = formatAddress(version, address)
  if (version === 6) return text.slice(text.lastIndexOf(':'))
  const parts = end - start <= PAGE ? 1 : 2
  return `.${text.split('.').slice(-parts).join('.')}`
}
