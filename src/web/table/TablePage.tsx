// The addresses of all networks in one table, which the node filters and sorts.
import '../parts/parts.css'
import './table.css'
import { Button, Menu } from '@mantine/core'
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect, useMemo } from 'react'
import { apiUrl, callPage } from '../api/call'
import { useSession } from '../api/session'
import type { Api } from '../api/types'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { Loading } from '../look/Loading'
import { SelectionBar } from '../many/SelectBox'
import { clearSelection } from '../many/selection'
import { PREFIX } from '../parts/customValues'
import { liveQueryKey, useData } from '../parts/useData'
import { useSeenCounts } from '../seen/sightings'
import { allColumns, type Column, type Row, shownNames } from './columns'
import { Filters } from './Filters'
import { Rows } from './Rows'
import { changeView, filterNames, useView, type View, withoutEmpty } from './view'

const PAGE_SIZE = '200'

export function TablePage(): ReactNode {
  const view = useView()
  const { columns: chosen, ...question } = view
  const path = `api/v1/addresses?${withoutEmpty({ ...question, limit: PAGE_SIZE })}`
  const list = useInfiniteQuery({
    queryKey: liveQueryKey('table', path),
    queryFn: async ({ pageParam, signal }) => {
      const { rows: body, next } = await callPage<unknown>(pageParam, { signal })
      return { ...(body as unknown as Api.AddressPage), next }
    },
    initialPageParam: path,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
  })
  // A change between two pages may move a row into both.
  const rows = useMemo(() => {
    const all = list.data?.pages.flatMap(page => page.addresses) ?? []
    return [...new Map(all.map(row => [row.id, row])).values()]
  }, [list.data])
  // biome-ignore lint/correctness/useExhaustiveDependencies: rows that another view hides must not stay selected
  useEffect(clearSelection, [path])
  const total = list.data?.pages[0]?.total
  const fieldNames = useFieldNames(rows, view)
  const columns = allColumns(rows, fieldNames, useSeenCounts() ?? [])
  const shown = columns.filter(({ name }) => shownNames(chosen).includes(name))
  // A block has its last address in a field of its own. A verdict is no field of an address.
  const exported = shown
    .filter(({ name }) => name !== 'verdict')
    .map(({ name }) => (name === 'ip' ? 'ip,end_ip' : name))
    .join()
  const exportPath = `api/v1/addresses/export?${withoutEmpty({ ...question, columns: exported })}`
  const canLoadMore = list.hasNextPage && !list.isFetching && !list.isError
  const isFiltered = filterNames.some(name => view[name] !== '')
  return (
    <div className="table-page">
      <title>{`${t('addresses')} · ipam`}</title>
      <header>
        <h1 aria-live="polite">
          {total === undefined ? t('addresses') : t('nAddresses', { n: total })}
        </h1>
        <ColumnsMenu columns={columns} shown={shown} />
        {rows.length > 0 && (
          <Button variant="default" component="a" href={apiUrl(exportPath).href} download>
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
      <SelectionBar kind="address" />
    </div>
  )
}

/** The custom fields that are defined, that a loaded row has, or that the view names. */
function useFieldNames(rows: readonly Row[], { field, columns }: View): readonly string[] {
  const isSignedIn = useSession()?.user != null
  const path = 'api/v1/custom-fields?entity_type=ip'
  const defined = useData<Api.CustomField[]>(['api/custom-fields', 'ip'], path, isSignedIn)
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
