import { type ReactNode, useState } from 'react'
import type { Allocation } from '../api/types'
import { splitList } from '../look/Form'
import { type TextKey, t } from '../look/i18n'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { Field, type FieldReader, Form } from '../parts/Form'
import { updateAllocation } from './actions'

const textFields = [
  { name: 'hostname', label: 'hostName' },
  { name: 'mac_address', label: 'mac' },
  { name: 'assigned_to', label: 'owner' },
  { name: 'device_type', label: 'type' },
  { name: 'location', label: 'place' },
  { name: 'description', label: 'description' },
] as const satisfies readonly { name: keyof Allocation; label: TextKey }[]

type Props = { readonly allocation: Allocation; readonly onClose: () => void }

/** Edits an allocation. Sends only the changed fields, so concurrent edits to other fields are kept. */
export function EditForm({ allocation, onClose }: Props): ReactNode {
  // Compare with the values from when the form opened, so saving does not revert other users' changes.
  const [before] = useState(allocation)
  const tags = before.tags.join(', ')
  const save = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const changedEntries = textFields
      .filter(({ name }) => readField(name) !== (before[name] ?? ''))
      .map(({ name }) => [name, readField(name) || null])
    const customChanges = changedValues(form)
    const changed = {
      ...Object.fromEntries(changedEntries),
      ...(readField('tags') !== tags && { tags: splitList(readField('tags')) }),
      ...(Object.keys(customChanges).length > 0 && { custom_fields: customChanges }),
    }
    if (Object.keys(changed).length > 0) await updateAllocation(allocation, changed)
    onClose()
  }
  return (
    <Form button={t('save')} onCancel={onClose} send={save}>
      {textFields.map(({ name, label }, index) => (
        <Field
          key={name}
          name={name}
          label={t(label)}
          defaultValue={before[name] ?? ''}
          autoFocus={index === 0}
        />
      ))}
      <Field name="tags" label={t('tags')} defaultValue={tags} />
      <CustomFields of="ip" values={before.custom_fields} />
    </Form>
  )
}
