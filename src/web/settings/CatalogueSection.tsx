import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { Entered } from '../api/request'
import { useHasPermission } from '../api/session'
import { Confirm } from '../parts/Confirm'
import { EditForm } from '../parts/EditForm'
import { type FieldReader, Form } from '../parts/Form'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { Panel, SummaryPage } from '../parts/Page'
import { useLastKnown } from '../parts/useEdit'
import { Icon } from '../ui/Icon'
import { type TextKey, t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import type { Catalogue, Entry } from './catalogue'
import type { SectionProps } from './SettingsPage'

type Props<Row extends Entry, Body> = SectionProps & {
  /** The section's URL path under settings/. */
  readonly to: string
  /** The create, update and delete actions for this list. */
  readonly catalogue: Catalogue<Row, Body>
  readonly labels: {
    readonly title: string
    readonly add: string
    /** Says what deleting the entry `{name}` does. */
    readonly deletion: TextKey
    /** The headline for a list of `n` entries. */
    readonly sentence: (n: number) => string
  }
  readonly columns: readonly Column<Row>[]
  readonly nameOf: (row: Row) => string
  /** Renders the form fields; `row` is undefined for a new entry. */
  readonly fields: (row: Row | undefined) => ReactNode
  /** Shown below the form of an existing entry. */
  readonly details?: (row: Row) => ReactNode
  /** Builds the request body from the form. */
  readonly read: (readField: FieldReader) => Entered<NoInfer<Body>>
}

/** A list with a side panel for creating, editing and deleting entries. `sections` links to all settings pages. */
export function CatalogueSection<Row extends Entry, Body>({
  selectedId,
  sections,
  to,
  catalogue,
  labels,
  columns,
  nameOf,
  fields,
  details,
  read,
}: Props<Row, Body>): ReactNode {
  const mayChange = useHasPermission('update')
  const { data: rows } = useQuery({
    queryKey: catalogue.key,
    queryFn: ({ signal }) => catalogue.list(signal),
  })
  const live = rows?.find(({ id }) => String(id) === selectedId)
  const row = useLastKnown(live, selectedId)
  const isGone = rows && !row && selectedId !== '' && selectedId !== 'new'
  const close = (): void => navigate(`settings/${to}`)
  const remove = async (): Promise<void> => {
    if (row) await catalogue.remove(row)
    close()
  }
  const panel = mayChange && (row || selectedId === 'new') && (
    <Panel key={selectedId} title={row ? nameOf(row) : labels.add} onClose={close}>
      {row ? (
        <EditForm
          of={live}
          read={read}
          save={(changes, edit) => catalogue.change(changes as Entered<Body>, edit)}
          onDone={close}
        >
          {fields}
        </EditForm>
      ) : (
        <Form
          button={t('create')}
          send={readField => catalogue.create(read(readField)).then(close)}
        >
          {fields(undefined)}
        </Form>
      )}
      {live && details?.(live)}
      {live && (
        <Confirm
          button={t('delete')}
          consequence={t(labels.deletion, { name: nameOf(live) })}
          preview={() => catalogue.removalOf(live)}
          send={remove}
        />
      )}
    </Panel>
  )
  return (
    <SummaryPage
      title={labels.title}
      headline={rows ? labels.sentence(rows.length) : labels.title}
      panel={isGone ? <MissingPanel list={`settings/${to}`} /> : panel}
    >
      {sections}
      {mayChange && (
        <div className="bar">
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate(`settings/${to}/new`)}>
            {labels.add}
          </Button>
        </div>
      )}
      {!rows && <Loading />}
      {rows && rows.length > 0 && (
        <List
          label={labels.title}
          rows={rows}
          columns={columns}
          keyOf={({ id }) => id}
          isSelected={candidate => candidate === row}
        />
      )}
    </SummaryPage>
  )
}
