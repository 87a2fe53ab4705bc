import { type ReactNode, useState } from 'react'
import { Refusal } from '../api/refusal'
import type { Allocation, Api } from '../api/types'
import { withLabelRemovals } from '../networks/labels'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { CheckboxField, Field, type FieldReader, Form } from '../parts/Form'
import { useEdit } from '../parts/useEdit'
import { splitList } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { updateDetails } from './actions'
import { updateBoth, useOtherAddress } from './other-address'

const allFields = [
  { name: 'hostname', label: 'hostName' },
  { name: 'mac_address', label: 'mac' },
  { name: 'assigned_to', label: 'owner' },
  { name: 'device_type', label: 'type' },
  { name: 'location', label: 'place' },
  { name: 'description', label: 'description' },
  { name: 'reason', label: 'why' },
] as const satisfies readonly { name: keyof (Allocation & Api.Reservation); label: TextKey }[]

type Props = {
  readonly networkId: string
  /** What has the address now, which is the edited host when the form opens. */
  readonly live: Allocation | Api.Reservation | undefined
  readonly onClose: () => void
}

/** Edits an allocation or a reservation. */
export function EditForm({ networkId, live, onClose }: Props): ReactNode {
  const editing = useEdit(live)
  const row = editing.opened
  const before: Partial<Omit<Allocation, 'status'> & Pick<Api.Reservation, 'reason'>> =
    row as object
  const textFields = allFields.filter(({ name }) => {
    if (name === 'reason') return Boolean(before.reason)
    return !('reserved_by' in row) || (name !== 'device_type' && name !== 'location')
  })
  const other = useOtherAddress(row.id)
  // The new MAC address was refused, because a DHCP client may still use the address.
  const [isPromised, setPromised] = useState(false)
  const tags = before.tags?.join(', ') ?? ''
  const save = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const changedEntries = textFields
      .filter(({ name }) => readField(name) !== (before[name] ?? ''))
      .map(({ name }) => [name, readField(name) || null])
    const customChanges = changedValues(form)
    const changed = {
      ...Object.fromEntries(changedEntries),
      ...(readField('tags') !== tags && {
        tags: withLabelRemovals(before.tags ?? [], splitList(readField('tags'))),
      }),
      ...(Object.keys(customChanges).length > 0 && { custom_fields: customChanges }),
    }
    const both =
      other && 'allocated_at' in row && readField('both') ? ([row, other] as const) : null
    const force = readField('gone') ? { force: true } : {}
    try {
      await editing.save(changed, (changes, edit) =>
        both
          ? updateBoth(both, { ...changes, ...force }, edit.ifMatch)
          : updateDetails(networkId, edit, { ...changes, ...force }),
      )
    } catch (error) {
      if (error instanceof Refusal && error.code === 'address-promised') setPromised(true)
      throw error
    }
    onClose()
  }
  return (
    <Form
      button={t('save')}
      onCancel={onClose}
      send={save}
      problem={editing.isGone ? t('editedHostGone') : undefined}
    >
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
      {other && <CheckboxField name="both" label={t('alsoChange', { ip: other.ip })} isOn />}
      {isPromised && <CheckboxField name="gone" label={t('dhcpGone')} />}
    </Form>
  )
}
