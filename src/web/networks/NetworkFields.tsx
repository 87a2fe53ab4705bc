import { TextInput } from '@mantine/core'
import type { ReactNode } from 'react'
import type { Refusal } from '../api/call'
import { numberOrText, splitList, textOf } from '../look/Form'
import { type TextKey, t } from '../look/i18n'
import type { Network } from './tree'

/** Fields shared by the create and edit forms. */
const fields = [
  { name: 'description', label: 'name', isWide: true },
  { name: 'gateway', label: 'gateway', isWide: false },
  { name: 'vlan_id', label: 'vlan', isWide: false },
  { name: 'location', label: 'place', isWide: false },
  { name: 'hold_hours', label: 'holdHours', isWide: false },
  { name: 'tags', label: 'tags', isWide: true },
] as const satisfies readonly { name: string; label: TextKey; isWide: boolean }[]

const numericFields: ReadonlySet<string> = new Set(['vlan_id', 'hold_hours'])

type Props = {
  /** The network being edited; undefined when creating one. */
  readonly network?: Network
  /** The node's error response, shown next to the field that it names. */
  readonly refusal: Refusal | undefined
  readonly hasFocus?: boolean
}

export function NetworkFields({ network, refusal, hasFocus = false }: Props): ReactNode {
  const initialValues = network && formValuesOf(network)
  return (
    <div className="pairs">
      {fields.map(({ name, label, isWide }) => (
        <TextInput
          key={name}
          name={name}
          label={t(label)}
          className={isWide ? 'wide' : ''}
          defaultValue={initialValues?.[name] ?? ''}
          error={refusal?.field === name && refusal.message}
          inputMode={numericFields.has(name) ? 'numeric' : undefined}
          autoFocus={hasFocus && name === 'description'}
          autoComplete="off"
          spellCheck={false}
        />
      ))}
    </div>
  )
}

/** Whether the error is shown next to one of these fields. */
export const isShownAtField = (refusal: Refusal | undefined): boolean =>
  fields.some(({ name }) => name === refusal?.field)

function formValuesOf({
  name,
  gateway,
  vlan,
  place: networkLocation,
  tags,
  hold: holdHours,
}: Network) {
  const texts = { description: name, gateway: gateway ?? '', location: networkLocation ?? '' }
  const numbers = { vlan_id: String(vlan ?? ''), hold_hours: String(holdHours || '') }
  return { ...texts, ...numbers, tags: tags.join(', ') }
}

export type NetworkAttributes = {
  readonly description?: string | null
  readonly tags?: readonly string[]
  readonly gateway?: string | null
  readonly vlan_id?: number | string | null
  readonly location?: string | null
  readonly hold_hours?: number | string
}

/** Returns only the changed fields, so concurrent edits to other fields are kept. */
export function changedAttributes(data: FormData, network?: Network): NetworkAttributes {
  const initialValues = network && formValuesOf(network)
  const changed = fields.filter(({ name }) => textOf(data, name) !== (initialValues?.[name] ?? ''))
  return Object.fromEntries(changed.map(({ name }) => [name, fieldValue(data, name)]))
}

function fieldValue(data: FormData, name: string): unknown {
  const text = textOf(data, name)
  if (name === 'tags') return splitList(text)
  if (name === 'hold_hours' && text === '') return 0
  return numericFields.has(name) ? numberOrText(text) : text || null
}
