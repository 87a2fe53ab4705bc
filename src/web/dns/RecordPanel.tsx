// The form that adds or edits a record.
import { Checkbox } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import type { Write } from '../api/request'
import { Field, type FieldReader, Form, LinesField, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useEdit } from '../parts/useEdit'
import { numberOrText } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { stringsOfQuoted, withOwnQuotesEscaped } from './quoted-text'
import { examplesIn, OTHER_TYPE } from './record-types'
import {
  changeRecord,
  createRecord,
  type DnsRecord,
  dataToType,
  type RecordFields,
  recordChangeOf,
  recordCreationOf,
  titleOf,
} from './records'
import type { Zone } from './zones'

const mono = { input: 'mono' }
const dataHints: { readonly [type: string]: TextKey } = {
  TXT: 'dnsTextHint',
  [OTHER_TYPE]: 'dnsOtherDataHint',
}

type Props = {
  readonly zone: Zone
  /** As it was when the form was opened; undefined for a new one. */
  readonly record?: DnsRecord | undefined
  readonly onClose: () => void
}

export function RecordPanel({ zone, record, onClose }: Props): ReactNode {
  const editing = useEdit(record)
  const examples = examplesIn(zone)
  const types = Object.keys(examples)
  const first = typedOf(record, types[0] ?? '')
  const [choice, setChoice] = useState(first.type in examples ? first.type : OTHER_TYPE)
  const [wantsStrings, setWantsStrings] = useState(first.hasStrings)
  const [value, setValue] = useState(first.value)
  const hasStrings = choice === 'TXT' && wantsStrings
  const [name, data] = examples[choice] ?? []
  const enteredIn = (readField: FieldReader): RecordFields => {
    const typed = {
      name: readField('name'),
      type: readField('type'),
      ttl: readField('ttl'),
      value,
      hasStrings,
    }
    return fieldsOf(typed, record && first)
  }
  const preview = (readField: FieldReader): Write | readonly Write[] => {
    const fields = enteredIn(readField)
    if (!record) return recordCreationOf(zone.name, fields)
    if (editing.isGone || Object.keys(fields).length === 0) return []
    return { ...recordChangeOf(record, fields), ifMatch: editing.edit().ifMatch }
  }
  const send = async (readField: FieldReader): Promise<void> => {
    if (record) await editing.save(enteredIn(readField), changeRecord)
    else await createRecord(zone.name, enteredIn(readField))
    onClose()
  }
  const valueProps = {
    value,
    onChange: (event: { currentTarget: { value: string } }) => setValue(event.currentTarget.value),
    classNames: mono,
  }
  return (
    <Panel title={record ? titleOf(record) : t('dnsNewRecord')} onClose={onClose}>
      <Form button={t(record ? 'save' : 'create')} onCancel={onClose} preview={preview} send={send}>
        <Field
          name="name"
          label={t('name')}
          description={t('dnsRecordNameHint', { zone: zone.name })}
          placeholder={name}
          defaultValue={first.name}
          autoFocus
          required
        />
        <SelectField
          {...(choice !== OTHER_TYPE && { name: 'type' })}
          label={t('type')}
          value={choice}
          onChange={setChoice}
          options={types.map(type => [type, type === OTHER_TYPE ? t('dnsOtherType') : type])}
        />
        {choice === OTHER_TYPE && (
          <Field
            name="type"
            label={t('dnsTypeName')}
            placeholder="NAPTR, TYPE65280"
            defaultValue={first.type in examples ? '' : first.type}
            required
          />
        )}
        {choice === 'NS' && <p className="quiet">{t('dnsDelegationHint')}</p>}
        {hasStrings ? (
          <LinesField
            name="strings"
            label={t('dnsStrings')}
            description={t('dnsStringsHint')}
            placeholder={'txtvers=1\nrp=printer'}
            rows={4}
            {...valueProps}
          />
        ) : (
          <Field
            name="data"
            label={t('dnsData')}
            description={t(dataHints[choice] ?? 'dnsExample', {
              data: data ?? '',
            })}
            required
            {...valueProps}
          />
        )}
        {choice === 'TXT' && (
          <Checkbox
            label={t('dnsSeveralStrings')}
            checked={wantsStrings}
            onChange={event => {
              setWantsStrings(event.currentTarget.checked)
              setValue(value.replaceAll('\n', ''))
            }}
          />
        )}
        <Field
          name="ttl"
          label={t('dnsTtl')}
          description={t(record ? 'dnsTtlHint' : 'dnsNewTtlHint')}
          placeholder={record && String(zone.ttl)}
          inputMode="numeric"
          defaultValue={first.ttl}
        />
      </Form>
    </Panel>
  )
}

/** What the form holds. With `hasStrings`, each line of `value` is a string. */
type Typed = { readonly [field in 'name' | 'type' | 'value' | 'ttl']: string } & {
  readonly hasStrings: boolean
}

function typedOf(record: DnsRecord | undefined, firstType: string): Typed {
  if (!record) return { name: '', type: firstType, value: '', ttl: '', hasStrings: false }
  const { name, zone, type, strings, ttl } = record
  return {
    name: name === zone ? '@' : name.slice(0, -zone.length - 1),
    type,
    value: strings?.map(withOwnQuotesEscaped).join('\n') ?? dataToType(record),
    ttl: String(ttl ?? ''),
    hasStrings: Boolean(strings),
  }
}

/** Leaves out what was not touched, since the form cannot hold every string exactly. */
function fieldsOf(typed: Typed, first?: Typed): RecordFields {
  const { name, type, value, hasStrings, ttl } = typed
  const isTouched = (field: keyof Typed): boolean => typed[field] !== first?.[field]
  const data = /^(TXT|(TYPE)?16)$/i.test(type) ? textOf(value, hasStrings) : { data: value.trim() }
  return {
    ...(isTouched('name') && { name }),
    ...(isTouched('type') && { type: /^\d+$/.test(type) ? `TYPE${type}` : type }),
    ...((isTouched('type') || isTouched('value') || isTouched('hasStrings')) && data),
    ...(ttl !== (first?.ttl ?? '') && { ttl: numberOrText(ttl) }),
  }
}

/** A TXT's value. Quoted text is read as in a zone file, because providers print it that way. */
function textOf(value: string, hasStrings: boolean): RecordFields {
  const lines = hasStrings ? value.replace(/\n$/, '').split('\n') : [value.trim()]
  const strings = stringsOfQuoted(value) ?? lines.flatMap(line => stringsOfQuoted(line) ?? line)
  const [first] = strings
  // The node cuts `data` into strings, so a long key may be pasted in one pair of quotes.
  return !hasStrings && strings.length === 1 && first ? { data: first } : { strings }
}
