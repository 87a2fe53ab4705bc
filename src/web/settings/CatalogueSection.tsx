import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useMay } from '../api/session'
import { Icon } from '../look/Icon'
import { go } from '../look/route'
import { t } from '../look/words'
import { ActionButton } from '../parts/Act'
import { Form, type Typed } from '../parts/Form'
import { type Column, List } from '../parts/List'
import { Panel, SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import type { Catalogue } from './catalogue'
import type { SectionProps } from './SettingsPage'

type Props<Row extends { readonly id: number | string }> = SectionProps & {
  /** Its URL path under settings/. */
  readonly to: string
  readonly catalogue: Catalogue<Row>
  readonly words: {
    readonly title: string
    readonly add: string
    readonly sentence: (n: number) => string
  }
  readonly columns: readonly Column<Row>[]
  readonly nameOf: (row: Row) => string
  /** Renders the form fields; `row` is undefined for a new entry. */
  readonly fields: (row: Row | undefined) => ReactNode
  readonly read: (typed: Typed) => Readonly<Record<string, unknown>>
}

/** A list with a side panel for creating, editing and deleting entries. */
export function CatalogueSection<Row extends { readonly id: number | string }>({
  picked,
  sections,
  to,
  catalogue,
  words,
  columns,
  nameOf,
  fields,
  read,
}: Props<Row>): ReactNode {
  const mayChange = useMay('update')
  // Some API surfaces wrap their lists in `{ data }`.
  const answer = useData<Row[] | { data: Row[] }>(catalogue.key, catalogue.path)
  const rows = answer && 'data' in answer ? answer.data : answer
  const row = rows?.find(({ id }) => String(id) === picked)
  const close = (): void => go(`settings/${to}`)
  const save = async (typed: Typed): Promise<void> => {
    await (row ? catalogue.change(row, read(typed)) : catalogue.make(read(typed)))
    close()
  }
  const remove = async (): Promise<void> => {
    if (row) await catalogue.remove(row)
    close()
  }
  const panel = mayChange && (row || picked === 'new') && (
    <Panel key={picked} title={row ? nameOf(row) : words.add} onClose={close}>
      <Form
        send={save}
        button={t(row ? 'save' : 'create')}
        others={row && <ActionButton work={remove}>{t('deleteIt')}</ActionButton>}
      >
        {fields(row)}
      </Form>
    </Panel>
  )
  return (
    <SummaryPage
      title={words.title}
      sentence={rows ? words.sentence(rows.length) : words.title}
      panel={panel}
    >
      {sections}
      {mayChange && (
        <div className="bar">
          <Button leftSection={<Icon name="plus" />} onClick={() => go(`settings/${to}/new`)}>
            {words.add}
          </Button>
        </div>
      )}
      {rows && rows.length > 0 && (
        <List
          label={words.title}
          rows={rows}
          columns={columns}
          keyOf={({ id }) => id}
          isPicked={each => each === row}
        />
      )}
    </SummaryPage>
  )
}
