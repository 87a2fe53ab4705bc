// The bulk edit form. Only ticked fields are applied to the selected rows; typing in a field ticks it.
import { Checkbox } from '@mantine/core'
import { type ReactNode, useId, useState } from 'react'
import { Field, type FieldReader, Form } from '../parts/Form'
import { numberOrText, splitList } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { type BulkEdit, changeMany } from './change'
import { isReservation, type Kind } from './selection'

/** The editable fields for each type of row: [API field name, translation key of its label]. */
const fields: { readonly [kind in Kind]: readonly (readonly [name: string, label: TextKey])[] } = {
  address: [
    ['assigned_to', 'owner'],
    ['device_type', 'type'],
    ['location', 'place'],
    ['description', 'description'],
  ],
  network: [
    ['description', 'name'],
    ['vlan_id', 'vlan'],
    ['location', 'place'],
  ],
}

const notOnReservations = new Set(['device_type', 'location'])
const numericFields = new Set(['vlan_id'])

type Props = {
  readonly kind: Kind
  readonly ids: readonly string[]
  readonly onClose: () => void
}

export function BulkEditForm({ kind, ids, onClose }: Props): ReactNode {
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set())
  const tick = (name: string, isOn: boolean): void => {
    const next = new Set(ticked)
    if (isOn) next.add(name)
    else next.delete(name)
    setTicked(next)
  }
  const hasReservations = ids.some(isReservation)
  const offered = fields[kind].filter(([name]) => !hasReservations || !notOnReservations.has(name))
  const send = async (readField: FieldReader): Promise<void> => {
    const fieldValue = (name: string): string | number | null => {
      const text = readField(name)
      return numericFields.has(name) ? numberOrText(text) : text || null
    }
    const edit: BulkEdit = {
      set: Object.fromEntries([...ticked].map(name => [name, fieldValue(name)])),
      addTags: splitList(readField('add_tags')),
      removeTags: splitList(readField('remove_tags')),
    }
    await changeMany(kind, ids, edit)
    onClose()
  }
  return (
    <Form
      className="many-form"
      send={send}
      button={t('changeN', { n: ids.length })}
      onCancel={onClose}
    >
      <p className="quiet">{t('onlyTicked')}</p>
      {offered.map(([name, label], index) => (
        <TickedField
          key={name}
          name={name}
          label={t(label)}
          isTicked={ticked.has(name)}
          onTick={isOn => tick(name, isOn)}
          hasFocus={index === 0}
        />
      ))}
      <Field name="add_tags" label={t('addTags')} />
      <Field name="remove_tags" label={t('removeTags')} />
    </Form>
  )
}

type TickedFieldProps = {
  readonly name: string
  readonly label: string
  readonly isTicked: boolean
  readonly onTick: (isOn: boolean) => void
  readonly hasFocus: boolean
}

function TickedField({ name, label, isTicked, onTick, hasFocus }: TickedFieldProps): ReactNode {
  const id = useId()
  return (
    <div className="ticked-field">
      <Checkbox
        aria-label={t('changeField', { name: label })}
        checked={isTicked}
        onChange={event => onTick(event.currentTarget.checked)}
      />
      <Field
        id={id}
        name={name}
        label={label}
        // What a blank input means: a ticked field is cleared, an unticked one is unchanged.
        placeholder={t(isTicked ? 'empty' : 'unchanged')}
        onInput={() => onTick(true)}
        autoFocus={hasFocus}
      />
    </div>
  )
}
