import { Button, Checkbox, Menu, TextInput } from '@mantine/core'
import type { ReactNode } from 'react'
import { exportUrl } from '../../api/request'
import { Icon } from '../../ui/Icon'
import { t } from '../../ui/i18n'
import { useScreen } from '../../ui/screen'
import { useCreationScopes } from '../choices'
import { allColumns, columns as columnSpecs } from '../columns'
import { NewNetworkButton } from '../NewNetworkButton'
import type { ColumnChoice } from './useColumns'

type Props = {
  readonly filter: string
  /** The number of matching networks; undefined without a filter. */
  readonly found: number | undefined
  readonly onFilter: (filter: string) => void
  /** Called when Enter is pressed in the filter field. */
  readonly onEnter: () => void
  /** Whether the tree shows the free ranges between networks. */
  readonly withFree: boolean
  readonly onWithFree: (withFree: boolean) => void
  /** undefined if there is little room; the column menu and the download button are then hidden. */
  readonly columns: ColumnChoice | undefined
}

/** The tree's toolbar: filter and display options. */
export function TreeBar(props: Props): ReactNode {
  const { filter, found, onFilter, onEnter, withFree, onWithFree, columns } = props
  const isPhone = useScreen('phone')
  const mayCreate = useCreationScopes().length > 0
  return (
    <div className="bar">
      <TextInput
        className="filter"
        aria-label={t('filter')}
        placeholder={t('filterNetworks')}
        leftSection={<Icon name="filter" size={14} />}
        value={filter}
        onChange={event => onFilter(event.currentTarget.value)}
        onKeyDown={event => {
          if (event.key === 'Escape') onFilter('')
          if (event.key === 'Enter') onEnter()
        }}
        rightSectionWidth={74}
        rightSection={
          found !== undefined && (
            <span className="quiet small" role="status">
              {t('nFound', { n: found })}
            </span>
          )
        }
      />
      <span className="grow" />
      <Checkbox
        label={t(isPhone ? 'free' : 'freeBlocks')}
        checked={withFree}
        onChange={event => onWithFree(event.currentTarget.checked)}
      />
      {columns && (
        <Menu position="bottom-end" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
          <Menu.Target>
            <Button variant="default" leftSection={<Icon name="columns" size={14} />}>
              {t('columns')}
            </Button>
          </Menu.Target>
          <Menu.Dropdown>
            <Menu.CheckboxItem
              checked={columns.isAutomatic}
              checkIcon="✓"
              onChange={() => columns.choose(columns.isAutomatic ? columns.shown : undefined)}
            >
              {t('columnsAutomatic')}
            </Menu.CheckboxItem>
            <Menu.Divider />
            {allColumns.map(name => {
              const isShown = columns.shown.includes(name)
              const columnsAfterToggle = allColumns.filter(
                column => (column === name) !== columns.shown.includes(column),
              )
              return (
                <Menu.CheckboxItem
                  key={name}
                  checked={isShown}
                  checkIcon="✓"
                  onChange={() => columns.choose(columnsAfterToggle)}
                >
                  {t(columnSpecs[name].title)}
                </Menu.CheckboxItem>
              )
            })}
          </Menu.Dropdown>
        </Menu>
      )}
      {columns && !isPhone && (
        <Button
          component="a"
          variant="default"
          href={exportUrl({
            format: 'xlsx',
            entries: 'network',
            q: filter.trim(),
            inherited: true,
          })}
          aria-label={t('download')}
          title={t('download')}
          download
        >
          <Icon name="download" size={14} />
        </Button>
      )}
      {mayCreate && <NewNetworkButton />}
    </div>
  )
}
