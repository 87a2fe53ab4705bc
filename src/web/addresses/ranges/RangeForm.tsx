import type { ReactNode } from 'react'
import type { Api } from '../../api/types'
import { withLabelRemovals } from '../../networks/labels'
import { EditForm } from '../../parts/EditForm'
import { Field, type FieldReader, Form } from '../../parts/Form'
import { splitList } from '../../ui/Form'
import { t } from '../../ui/i18n'
import { createRange, updateRange } from './ranges'

type Ends = Pick<Api.Range, 'first' | 'last'>

const rangeIn = (read: FieldReader) => ({
  name: read('name') || null,
  first: read('first'),
  last: read('last'),
  description: read('description') || null,
  tags: splitList(read('tags')),
})

type NewProps = { readonly networkId: string; readonly ends: Ends; readonly onClose: () => void }

export function NewRangeForm({ networkId, ends, onClose }: NewProps): ReactNode {
  return (
    <Form
      className="edit range-form"
      button={t('create')}
      onCancel={onClose}
      send={read => createRange(networkId, rangeIn(read)).then(onClose)}
    >
      <RangeFields range={ends} />
    </Form>
  )
}

type EditProps = { readonly live: Api.Range | undefined; readonly onClose: () => void }

export function EditRangeForm({ live, onClose }: EditProps): ReactNode {
  return (
    <EditForm
      className="edit range-form"
      of={live}
      read={rangeIn}
      save={({ tags, ...changes }, edit) =>
        updateRange(edit, { ...changes, tags: tags && withLabelRemovals(edit.opened.tags, tags) })
      }
      onDone={onClose}
      onCancel={onClose}
    >
      {opened => <RangeFields range={opened} />}
    </EditForm>
  )
}

function RangeFields({ range }: { readonly range: Ends & Partial<Api.Range> }): ReactNode {
  return (
    <>
      <Field name="name" label={t('name')} defaultValue={range.name ?? ''} autoFocus />
      <Field name="first" label={t('rangeFirst')} defaultValue={range.first} required />
      <Field name="last" label={t('rangeLast')} defaultValue={range.last} required />
      <Field name="description" label={t('description')} defaultValue={range.description ?? ''} />
      <Field name="tags" label={t('tags')} defaultValue={range.tags?.join(', ')} />
    </>
  )
}
