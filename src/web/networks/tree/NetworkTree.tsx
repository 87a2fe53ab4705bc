// The tree of networks and free ranges, rendered as a flat virtual list with only the visible rows in the DOM.
import { useVirtualizer } from '@tanstack/react-virtual'
import {
  type KeyboardEvent,
  type ReactNode,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { NetworkMatches } from '../../bulk/NetworkMatches'
import { SelectionBar } from '../../bulk/SelectBox'
import { MarkedScopes, useMarkedScopes } from '../../dhcp/ScopeMark'
import { ShowMore } from '../../parts/ShowMore'
import { useFocusSoon } from '../../parts/useFocusSoon'
import { t } from '../../ui/i18n'
import { useQueryParam } from '../../ui/route'
import { useScreen } from '../../ui/screen'
import { columns, contentWidths, ROOMY_COLUMNS_MAX, templateOf } from '../columns'
import { NoMatches } from '../NoMatches'
import { initialFolding, withRow } from './folding'
import { TreeBar } from './TreeBar'
import { TreeBreadcrumbs } from './TreeBreadcrumbs'
import { ExpandToggle, TreeRow } from './TreeRow'
import { collapsibleIds, type Row } from './tree'
import { useColumns } from './useColumns'
import type { OpenTree } from './useOpenTree'
import { useTreeRows } from './useTreeRows'

/** Lost focus is restored for this long after a form closes. After that, assume the user moved it. */
const REFOCUS_MS = 1_000
const ROW_HEIGHTS = { vrf: 36, network: 30, free: 24, outside: 30 }
const PHONE_ROW_HEIGHTS = { vrf: 48, network: 48, free: 28, outside: 48 }

export function NetworkTree({ tree }: { readonly tree: OpenTree }): ReactNode {
  const { forest, collapsed, folding, setFolding } = tree
  // On a network's page the tree stands beside the map, without the optional columns.
  const isCompact = tree.within !== undefined
  const isPhone = useScreen('phone')
  const [filter, setFilter] = useQueryParam('q')
  // Whether free ranges are shown as rows.
  const [withFree, setWithFree] = useState(true)
  const isNarrow = useScreen('narrow')
  const [currentIndex, setCurrentIndex] = useState(0)
  // The key of the free-range row whose form for creating a network is open.
  const [creatingKey, setCreatingKey] = useState<string>()
  // Deferred, so filtering the list does not delay typing.
  const deferredFilter = useDeferredValue(filter)
  const { rows, source, found, showMore, openFirst } = useTreeRows(tree, deferredFilter, withFree)
  const listedIds = useMemo(
    () => rows.flatMap(row => (row.kind === 'network' ? row.branch.network.id : [])),
    [rows],
  )
  const scroller = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    getItemKey: rowIndex => rows[rowIndex]?.key ?? rowIndex,
    estimateSize: rowIndex =>
      (isPhone ? PHONE_ROW_HEIGHTS : ROW_HEIGHTS)[rows[rowIndex]?.kind ?? 'network'],
    overscan: 8,
  })
  const toggle = (key: string): void => setFolding(withRow(folding, key, collapsed.has(key)))
  const focusSoon = useFocusSoon()
  const moveTo = (to: number): void => {
    const rowIndex = Math.min(rows.length - 1, Math.max(0, to))
    setCurrentIndex(rowIndex)
    virtualizer.scrollToIndex(rowIndex)
    focusSoon(() => stopOf(rowIndex))
  }
  // `data-stop` marks the element of a row that takes keyboard focus.
  const stopOf = (rowIndex: number): HTMLElement | null | undefined =>
    scroller.current?.querySelector<HTMLElement>(`[data-row="${rowIndex}"] [data-stop]`)
  /** The row index to refocus when the form closes, even if the new network replaces that row a moment later. */
  const refocus = useRef({ row: 0, atMs: Number.NEGATIVE_INFINITY })
  const setCreateForm = (key: string | undefined, rowIndex: number): void => {
    setCreatingKey(key)
    refocus.current = { row: rowIndex, atMs: performance.now() }
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs again when the rows change
  useEffect(() => {
    const { row, atMs } = refocus.current
    const isFocusLost = document.activeElement === document.body
    if (creatingKey === undefined && isFocusLost && performance.now() - atMs < REFOCUS_MS)
      stopOf(row)?.focus()
  }, [creatingKey, rows])
  // The form needs more room than its row has, and must not cover the rows below.
  const creatingIndex = virtualizer.getVirtualItems().find(({ key }) => key === creatingKey)?.index
  useLayoutEffect(() => {
    const row = scroller.current?.querySelector<HTMLElement>(`[data-row="${creatingIndex}"]`)
    if (!row || creatingIndex === undefined) return
    const observer = new ResizeObserver(() =>
      virtualizer.resizeItem(creatingIndex, row.offsetHeight),
    )
    observer.observe(row)
    return () => {
      observer.disconnect()
      virtualizer.measure()
    }
  }, [creatingIndex, virtualizer])
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = event.target as HTMLElement
    const rowIndex = Number(target.closest<HTMLElement>('[data-row]')?.dataset.row)
    const row = rows[rowIndex]
    if (!row || target.tagName === 'INPUT' || target.tagName === 'SELECT') return
    const isToggleKey = event.key === 'ArrowRight' || event.key === 'ArrowLeft'
    if (event.key === 'ArrowDown') moveTo(rowIndex + 1)
    else if (event.key === 'ArrowUp') moveTo(rowIndex - 1)
    else if (event.key === 'Home') moveTo(0)
    else if (event.key === 'End') moveTo(rows.length - 1)
    else if (isToggleKey && collapsed.has(row.key) === (event.key === 'ArrowRight')) toggle(row.key)
    else return
    event.preventDefault()
  }
  const columnChoice = useColumns(tree, source)
  const shownColumns = columnChoice.shown
  const scopes = useMarkedScopes(rows, virtualizer.range)
  const widths = useMemo(
    () => contentWidths(source, new Set(scopes?.map(({ network_id: id }) => id))),
    [source, scopes],
  )
  const gridTemplate = isPhone ? '1fr auto' : templateOf(shownColumns, isCompact, widths)
  const hasShortBars = isCompact || shownColumns.length > ROOMY_COLUMNS_MAX
  const hasCollapsed = (folding.isAllOpen ? folding.closed : collapsed).size > 0
  const toggleAll = (): void =>
    setFolding(
      hasCollapsed
        ? { ...initialFolding, isAllOpen: true }
        : { ...initialFolding, closed: collapsibleIds(forest.roots, 1) },
    )
  return (
    <section className={`tree${isCompact ? ' brief' : ''}`} aria-label={t('networks')}>
      <TreeBar
        filter={filter}
        found={found}
        onFilter={setFilter}
        onEnter={() => void openFirst(filter)}
        withFree={withFree}
        onWithFree={setWithFree}
        columns={isNarrow || isCompact ? undefined : columnChoice}
      />
      <NetworkMatches filter={deferredFilter} within={tree.within} found={found} />
      {!isPhone && (
        <div className="tree-row tree-head" style={{ gridTemplateColumns: gridTemplate }}>
          <span>
            <ExpandToggle
              label={t(hasCollapsed ? 'openAll' : 'closeAll')}
              isOpen={!hasCollapsed}
              onClick={toggleAll}
            />
            {t('network')}
          </span>
          <span>{t('name')}</span>
          <span>{t(hasShortBars ? 'usage' : 'usageFirstToLast')}</span>
          {shownColumns.map(name => (
            <span key={name} className={columns[name].isNumber ? 'right' : ''}>
              {t(columns[name].title)}
            </span>
          ))}
        </div>
      )}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles the arrow keys for all rows */}
      <div className="tree-scroll" ref={scroller} onKeyDown={onKeyDown}>
        <TreeBreadcrumbs rows={rows} virtual={virtualizer} />
        <div className="tall" style={{ height: virtualizer.getTotalSize() }}>
          <MarkedScopes value={scopes}>
            {virtualizer.getVirtualItems().map(({ key, index, start, size }) => (
              <TreeRow
                key={key}
                index={index}
                row={rows[index] as Row}
                top={start}
                height={size}
                template={gridTemplate}
                columns={shownColumns}
                isPhone={isPhone}
                isCurrent={index === Math.min(currentIndex, rows.length - 1)}
                onToggle={toggle}
                isCreating={creatingKey === key}
                onCreate={setCreateForm}
              />
            ))}
          </MarkedScopes>
        </div>
        {showMore && <ShowMore onClick={showMore} />}
        {rows.length === 0 && <NoMatches filter={filter} onClear={() => setFilter('')} />}
      </div>
      <SelectionBar kind="network" listing={{ filter: deferredFilter, ids: listedIds }} />
    </section>
  )
}
