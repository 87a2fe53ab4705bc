import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useRef, useState } from 'react'
import type { Entered } from '../api/request'
import { useHasPermission } from '../api/session'
import { Confirm } from '../parts/Confirm'
import { type FieldReader, Form } from '../parts/Form'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { Panel, SummaryPage } from '../parts/Page'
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
  const row = rows?.find(({ id }) => String(id) === selectedId)
  const isGone = rows && !row && selectedId !== '' && selectedId !== 'new'
  const close = (): void => navigate(`settings/${to}`)
  const remove = async (): Promise<void> => {
    if (row) await catalogue.remove(row)
    close()
  }
  const panel = mayChange && (row || selectedId === 'new') && (
    <Panel key={selectedId} title={row ? nameOf(row) : labels.add} onClose={close}>
      <EntryForm row={row} catalogue={catalogue} fields={fields} read={read} onSaved={close} />
      {row && details?.(row)}
      {row && (
        <Confirm
          button={t('delete')}
          consequence={t(labels.deletion, { name: nameOf(row) })}
          preview={() => catalogue.removalOf(row)}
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

type FormProps<Row extends Entry, Body> = Pick<
  Props<Row, Body>,
  'catalogue' | 'fields' | 'read'
> & {
  readonly row: Row | undefined
  readonly onSaved: () => void
}

function EntryForm<Row extends Entry, Body>(props: FormProps<Row, Body>): ReactNode {
  const { catalogue, fields, read, onSaved } = props
  // The fields keep the values with which they were opened, even if the list is read again.
  const [row] = useState(props.row)
  const opened = useRef<Entered<Body>>(null)
  const save = async (readField: FieldReader): Promise<void> => {
    const entered = read(readField)
    if (row && opened.current) await catalogue.change(row, opened.current, entered)
    else await catalogue.create(entered)
    onSaved()
  }
  return (
    <Form
      send={save}
      onOpen={readField => {
        opened.current = read(readField)
      }}
      button={t(row ? 'save' : 'create')}
    >
      {fields(row)}
    </Form>
  )
}
