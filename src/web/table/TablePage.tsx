// The addresses of all networks in one table, which the node filters and sorts.
import '../parts/parts.css'
import './table.css'
import { Button, Menu } from '@mantine/core'
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect, useMemo } from 'react'
import { callPage } from '../api/call'
import { refreshWhen } from '../api/refresh-rules'
import { linkTo, type Read, withoutEmpty } from '../api/request'
import { useSession } from '../api/session'
import { SelectionBar } from '../bulk/SelectBox'
import { clearSelection } from '../bulk/selection'
import { PREFIX } from '../parts/customValues'
import { liveQueryKey, useData } from '../parts/useData'
import { useSeenCounts } from '../sightings/sightings'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { CopyListUrl } from './CopyListUrl'
import { allColumns, type Column, type Row, shownNames } from './columns'
import { Filters } from './Filters'
import { isEditable, readMatches } from './matches'
import { Rows } from './Rows'
import { type LoadedPages, type Question, urgencyForTable } from './table-changes'
import { changeView, filterNames, useView, type View } from './view'

const PAGE_SIZE = 100

const tableKey = liveQueryKey('table')
refreshWhen<LoadedPages>(tableKey, (change, pages, key) =>
  urgencyForTable(change, pages, key.at(-1) as Question),
)

export function TablePage(): ReactNode {
  const view = useView()
  const { columns: chosen, sort, ...filters } = view
  // The node refuses a sort that it does not know.
  const question = withoutEmpty({ ...filters, sort: sort as Question['sort'] })
  const first: Read<'/api/v1/addresses'> = {
    path: '/api/v1/addresses',
    query: { ...question, limit: PAGE_SIZE },
  }
  const questionKey = JSON.stringify(question)
  const list = useInfiniteQuery({
    queryKey: [...tableKey, question],
    queryFn: async ({ pageParam, signal }) => {
      const { rows: body, next } = await callPage(pageParam, { signal })
      return { ...body, next }
    },
    initialPageParam: first,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
  })
  // A change between two pages may move a row into both.
  const rows = useMemo(() => {
    const all = list.data?.pages.flatMap(page => page.addresses) ?? []
    return [...new Map(all.map(row => [row.id, row])).values()]
  }, [list.data])
  const ids = useMemo(() => rows.filter(isEditable).map(({ id }) => id), [rows])
  // biome-ignore lint/correctness/useExhaustiveDependencies: another view starts without a selection
  useEffect(clearSelection, [questionKey])
  // A change beyond the loaded rows alters only the total, so the total of a long table has a query of its own.
  const counted = useData(
    liveQueryKey('table total', question),
    { path: '/api/v1/addresses', query: { ...question, limit: 1 } },
    list.hasNextPage,
  )
  const isComplete = list.data && !list.hasNextPage && !list.isPlaceholderData
  const total = isComplete ? rows.length : (counted ?? list.data?.pages[0])?.total
  const fieldNames = useFieldNames(rows, view)
  const columns = allColumns(rows, fieldNames, useSeenCounts() ?? [])
  const shown = columns.filter(({ name }) => shownNames(chosen).includes(name))
  // A block has its last address in a field of its own. A verdict is no field of an address.
  const exported = shown
    .filter(({ name }) => name !== 'verdict')
    .map(({ name }) => (name === 'ip' ? 'ip,end_ip' : name))
    .join()
  const exportLink = linkTo({
    path: '/api/v1/addresses/export',
    query: { ...question, columns: exported || undefined },
  })
  const canLoadMore = list.hasNextPage && !list.isFetching && !list.isError
  const isFiltered = filterNames.some(name => view[name] !== '')
  const matches = {
    key: questionKey,
    count: total ?? 0,
    read: (signal: AbortSignal) => readMatches(question, signal),
  }
  return (
    <div className="table-page">
      <title>{`${t('addresses')} · ipam`}</title>
      <header>
        <h1 aria-live="polite">
          {total === undefined ? t('addresses') : t('nAddresses', { n: total })}
        </h1>
        <ColumnsMenu columns={columns} shown={shown} />
        {isFiltered && <CopyListUrl view={view} />}
        {rows.length > 0 && (
          <Button variant="default" component="a" href={exportLink.href} download>
            {t('tableExport')}
          </Button>
        )}
      </header>
      <Filters view={view} fieldNames={fieldNames} />
      {total === undefined && <Loading />}
      {total === 0 && (
        <p className="nothing">{t(isFiltered ? 'noMatchingAddresses' : 'tableNoAddresses')}</p>
      )}
      {rows.length > 0 && (
        <Rows
          rows={rows}
          total={total ?? 0}
          columns={shown}
          sort={view.sort || 'ip'}
          isStale={list.isPlaceholderData}
          loadMore={canLoadMore ? list.fetchNextPage : null}
        />
      )}
      {list.data && list.error && (
        <p className="nothing" role="alert">
          {list.error.message}{' '}
          <Button variant="subtle" onClick={() => void list.refetch()}>
            {t('reload')}
          </Button>
        </p>
      )}
      <SelectionBar
        kind="address"
        listing={{ filter: questionKey, ids }}
        matches={list.hasNextPage ? matches : undefined}
      />
    </div>
  )
}

/** The custom fields that are defined, that a loaded row has, or that the view names. */
function useFieldNames(rows: readonly Row[], { field, columns }: View): readonly string[] {
  const isSignedIn = useSession()?.user != null
  const defined = useData(
    ['api/custom-fields', 'ip'],
    { path: '/api/v1/custom-fields', query: { entity_type: 'ip' } },
    isSignedIn,
  )
  const chosen = columns.split(',').filter(name => name.startsWith(PREFIX))
  const names = [
    ...(defined ?? []).map(({ field_name }) => field_name),
    ...rows.flatMap(row => Object.keys(row.custom_fields)),
    ...chosen.map(name => name.slice(PREFIX.length)),
    field,
  ]
  return [...new Set(names)].filter(name => name !== '').sort()
}

type MenuProps = { readonly columns: readonly Column[]; readonly shown: readonly Column[] }

function ColumnsMenu({ columns, shown }: MenuProps): ReactNode {
  const toggle = (column: Column): void => {
    const next = columns.filter(each => (each === column) !== shown.includes(each))
    changeView({ columns: next.map(({ name }) => name).join() })
  }
  return (
    <Menu position="bottom-end" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
      <Menu.Target>
        <Button variant="default" leftSection={<Icon name="columns" size={14} />}>
          {t('columns')}
        </Button>
      </Menu.Target>
      <Menu.Dropdown className="table-columns">
        {columns.slice(1).map(column => (
          <Menu.CheckboxItem
            key={column.name}
            checked={shown.includes(column)}
            checkIcon="✓"
            onChange={() => toggle(column)}
          >
            {column.title}
          </Menu.CheckboxItem>
        ))}
      </Menu.Dropdown>
    </Menu>
  )
}
