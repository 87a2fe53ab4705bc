import { type ReactNode, useState } from 'react'
import type { Api } from '../../api/types'
import { withLabelRemovals } from '../../networks/labels'
import { Field, type FieldReader, Form } from '../../parts/Form'
import { splitList } from '../../ui/Form'
import { t } from '../../ui/i18n'
import { createRange, updateRange } from './ranges'

type Props = {
  readonly networkId: string
  /** The range to edit, or the ends of a new one. */
  readonly range: Api.Range | Pick<Api.Range, 'first' | 'last'>
  readonly onClose: () => void
}

/** Creates or edits a range. An edit sends only what changed, so concurrent edits to other fields are kept. */
export function RangeForm({ networkId, range, onClose }: Props): ReactNode {
  const [stored] = useState('id' in range ? range : undefined)
  const before = {
    name: stored?.name ?? '',
    first: (stored ?? range).first,
    last: (stored ?? range).last,
    description: stored?.description ?? '',
    tags: stored?.tags.join(', ') ?? '',
  }
  const save = async (read: FieldReader): Promise<void> => {
    const tags = withLabelRemovals(stored?.tags ?? [], splitList(read('tags')))
    const entries = Object.entries(before)
      .filter(([name, text]) => !stored || read(name) !== text)
      .map(([name]) => [name, name === 'tags' ? tags : read(name) || null])
    if (!stored) await createRange(networkId, Object.fromEntries(entries))
    else if (entries.length > 0) await updateRange(stored, Object.fromEntries(entries))
    onClose()
  }
  return (
    <Form
      className="edit range-form"
      button={t(stored ? 'save' : 'create')}
      onCancel={onClose}
      send={save}
    >
      <Field name="name" label={t('name')} defaultValue={before.name} autoFocus />
      <Field name="first" label={t('rangeFirst')} defaultValue={before.first} required />
      <Field name="last" label={t('rangeLast')} defaultValue={before.last} required />
      <Field name="description" label={t('description')} defaultValue={before.description} />
      <Field name="tags" label={t('tags')} defaultValue={before.tags} />
    </Form>
  )
}
