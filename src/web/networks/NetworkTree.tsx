// The tree of networks and free ranges, rendered as a flat virtual list with only the visible rows in the DOM.
import { useVirtualizer } from '@tanstack/react-virtual'
import {
  type KeyboardEvent,
  type ReactNode,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { go, useTyped } from '../look/route'
import { useScreen } from '../look/screen'
import { t } from '../look/words'
import { SelectionBar } from '../many/SelectBox'
import { parseAddress } from './cidr'
import { type Column, columns, rememberColumns, rememberedColumns, templateOf } from './columns'
import { useClosed } from './folding'
import { Nothing } from './Nothing'
import { TreeBar } from './TreeBar'
import { TreeRow, Twist } from './TreeRow'
import { TreeWay } from './TreeWay'
import { type Forest, foldable, type Row, rowsOf } from './tree'

/** Lost focus is restored for this long after a form closes. After that, assume the user moved it. */
const REFOCUS_MS = 1_000
const HEIGHT = { vrf: 36, network: 30, free: 30, phone: 48 }

type Props = {
  readonly forest: Forest
  /** Compact layout for side-by-side use, without the optional columns. */
  readonly isBrief?: boolean
}

export function NetworkTree({ forest, isBrief = false }: Props): ReactNode {
  const { roots } = forest
  const isPhone = useScreen('phone')
  const [closed, setClosed] = useClosed(forest, isBrief)
  const [filter, setFilter] = useTyped('q')
  const [withFree, setWithFree] = useState(true)
  const isNarrow = useScreen('narrow')
  const [chosen, setChosen] = useState<readonly Column[]>(isBrief ? [] : rememberedColumns)
  const [current, setCurrent] = useState(0)
  const [taking, setTaking] = useState<string>()
  // Deferred, so filtering the list does not delay typing.
  const wanted = useDeferredValue(filter)
  const rows = useMemo(() => {
    const all = rowsOf(roots, { closed, filter: wanted, withFree })
    return isBrief ? all.filter(({ kind }) => kind !== 'vrf') : all
  }, [roots, closed, wanted, withFree, isBrief])
  const scroller = useRef<HTMLDivElement>(null)
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    getItemKey: at => rows[at]?.key ?? at,
    estimateSize: at => HEIGHT[isPhone ? 'phone' : (rows[at]?.kind ?? 'network')],
    overscan: 8,
  })
  const toggle = (key: string): void => {
    const next = new Set(closed)
    if (!next.delete(key)) next.add(key)
    setClosed(next)
  }
  const choose = (next: readonly Column[]): void => {
    rememberColumns(next)
    setChosen(next)
  }
  const moveTo = (to: number): void => {
    const at = Math.min(rows.length - 1, Math.max(0, to))
    setCurrent(at)
    virtual.scrollToIndex(at)
    requestAnimationFrame(() => focusRow(at))
  }
  const focusRow = (at: number): void =>
    scroller.current?.querySelector<HTMLElement>(`[data-row="${at}"] [data-stop]`)?.focus()
  /** The row index to refocus when the form closes, even if the new network replaces that row a moment later. */
  const left = useRef({ row: 0, atMs: Number.NEGATIVE_INFINITY })
  const take = (key: string | undefined, at: number): void => {
    setTaking(key)
    left.current = { row: at, atMs: performance.now() }
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: when the rows have changed
  useEffect(() => {
    const { row, atMs } = left.current
    const isLost = document.activeElement === document.body
    if (taking === undefined && isLost && performance.now() - atMs < REFOCUS_MS) focusRow(row)
  }, [taking, rows])
  const walk = (event: KeyboardEvent): void => {
    const target = event.target as HTMLElement
    const at = Number(target.closest<HTMLElement>('[data-row]')?.dataset.row)
    const row = rows[at]
    if (!row || target.tagName === 'INPUT' || target.tagName === 'SELECT') return
    const turns = event.key === 'ArrowRight' || event.key === 'ArrowLeft'
    if (event.key === 'ArrowDown') moveTo(at + 1)
    else if (event.key === 'ArrowUp') moveTo(at - 1)
    else if (event.key === 'Home') moveTo(0)
    else if (event.key === 'End') moveTo(rows.length - 1)
    else if (turns && closed.has(row.key) === (event.key === 'ArrowRight')) toggle(row.key)
    else return
    event.preventDefault()
  }
  const shown = isNarrow ? chosen.filter(name => name === 'free') : chosen
  const template = isPhone ? '1fr auto' : templateOf(shown, isBrief)
  const allClosed = closed.size > 0
  return (
    <section className={`tree${isBrief ? ' brief' : ''}`} aria-label={t('networks')}>
      <TreeBar
        filter={filter}
        found={wanted ? rows.filter(isHit).length : undefined}
        onFilter={setFilter}
        onEnter={() => openFirst(rowsOf(roots, { closed, filter, withFree }), filter)}
        withFree={withFree}
        onWithFree={setWithFree}
        columns={chosen}
        onColumns={isNarrow || isBrief ? undefined : choose}
      />
      {!isPhone && (
        <div className="tree-row tree-head" style={{ gridTemplateColumns: template }}>
          <span>
            <Twist
              label={t(allClosed ? 'openAll' : 'closeAll')}
              isOpen={!allClosed}
              onClick={() => setClosed(allClosed ? new Set() : foldable(roots, 1))}
            />
            {t('network')}
          </span>
          <span>{t('name')}</span>
          <span>{t(isBrief ? 'taken' : 'takenFirstToLast')}</span>
          {shown.map(name => (
            <span key={name} className={columns[name].isNumber ? 'right' : ''}>
              {t(columns[name].title)}
            </span>
          ))}
        </div>
      )}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the arrow keys of all rows are heard here */}
      <div className="tree-scroll" ref={scroller} onKeyDown={walk}>
        <TreeWay rows={rows} virtual={virtual} />
        <div className="tall" style={{ height: virtual.getTotalSize() }}>
          {virtual.getVirtualItems().map(({ key, index, start, size }) => (
            <TreeRow
              key={key}
              index={index}
              row={rows[index] as Row}
              top={start}
              height={size}
              template={template}
              columns={shown}
              isPhone={isPhone}
              isCurrent={index === Math.min(current, rows.length - 1)}
              onToggle={toggle}
              isTaking={taking === key}
              onTake={take}
            />
          ))}
        </div>
        {rows.length === 0 && <Nothing filter={filter} onClear={() => setFilter('')} />}
      </div>
      <SelectionBar kind="network" />
    </section>
  )
}

const isHit = (row: Row): boolean => row.kind === 'network' && !row.isWay

/** Opens the first match on Enter. If the filter is an address, opens it in the most specific network. */
function openFirst(rows: readonly Row[], filter: string): void {
  const address = parseAddress(filter.trim()) ? filter.trim() : null
  const hit = address ? rows.findLast(isHit) : rows.find(isHit)
  if (hit?.kind !== 'network' || filter === '') return
  go(`networks/${hit.branch.network.id}${address ? `?a=${address}` : ''}`)
}
