// The bulk edit form. Only ticked fields are applied to the selected rows; typing in a field ticks it.
import { Checkbox } from '@mantine/core'
import { type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { Refusal } from '../api/call'
import { LabelSuggestions } from '../networks/LabelSuggestions'
import { namedLabelKeys, statuses, statusText } from '../networks/labels'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { numberOrText, splitList } from '../ui/Form'
import { t } from '../ui/i18n'
import { EditPreview } from './EditPreview'
import { fields } from './fields'
import { runJob } from './job'
import { Progress } from './Progress'
import { type BulkEdit, type Plan, planEdit } from './plan'
import { isReservation, type Selection } from './selection'

/** Progress is shown in steps of so many rows, because rendering it for each would slow the reading. */
const PROGRESS_STEP = 25
const notOnReservations = new Set(['device_type', 'location'])
const numericFields = new Set(['vlan_id'])

type Props = { readonly selection: Selection; readonly onClose: () => void }

export function BulkEditForm({ selection, onClose }: Props): ReactNode {
  const { kind } = selection
  const ids = [...selection.ids]
  const [previewed, setPreviewed] = useState<{ selection: Selection; plan: Plan }>()
  // A preview holds only for the selection that it was made for.
  const plan = previewed?.selection === selection ? previewed.plan : undefined
  const [readCount, setReadCount] = useState<number>()
  const reading = useRef<AbortController>(null)
  useEffect(() => () => reading.current?.abort(), [])
  const holder = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!previewed) holder.current?.querySelector<HTMLElement>('input[name]')?.focus()
  }, [previewed])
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
      // A network without a status is active.
      if (name === 'status' && text === 'active') return null
      return numericFields.has(name) ? numberOrText(text) : text || null
    }
    const names = offered.map(([name]) => name).filter(name => ticked.has(name))
    const edit: BulkEdit = {
      set: Object.fromEntries(names.map(name => [name, fieldValue(name)])),
      addTags: splitList(readField('add_tags')),
      removeTags: splitList(readField('remove_tags')),
    }
    if (names.length + edit.addTags.length + edit.removeTags.length === 0)
      throw new Refusal(400, t('bulkNoField'), undefined)
    reading.current = new AbortController()
    const { signal } = reading.current
    const onRead = (count: number): void => {
      if (count % PROGRESS_STEP === 0 || count === ids.length) setReadCount(count)
    }
    setReadCount(0)
    try {
      setPreviewed({ selection, plan: await planEdit(kind, ids, edit, { signal, onRead }) })
    } catch (error) {
      if (!signal.aborted) throw error
    } finally {
      setReadCount(undefined)
    }
  }
  const confirm = ({ changes, warnings }: Plan): void => {
    void runJob({ kind, changes, warnings })
    onClose()
  }
  return (
    <>
      <div ref={holder} hidden={plan !== undefined}>
        <Form className="many-form" send={send} button={t('bulkPreview')} onCancel={onClose}>
          <p className="quiet">{t('onlyTicked')}</p>
          {/* What is being previewed must stay what the form says. */}
          <fieldset disabled={readCount !== undefined}>
            {offered.map(([name, label]) => (
              <TickedField
                key={name}
                name={name}
                label={t(label)}
                isTicked={ticked.has(name)}
                onTick={isOn => tick(name, isOn)}
              />
            ))}
            <Field name="add_tags" label={t('addTags')} />
            <Field name="remove_tags" label={t('removeTags')} />
          </fieldset>
          {readCount !== undefined && (
            <Progress text="bulkReading" done={readCount} total={ids.length} />
          )}
        </Form>
      </div>
      {plan && (
        <EditPreview
          kind={kind}
          plan={plan}
          onConfirm={() => confirm(plan)}
          onBack={() => setPreviewed(undefined)}
        />
      )}
    </>
  )
}

type TickedFieldProps = {
  readonly name: string
  readonly label: string
  readonly isTicked: boolean
  readonly onTick: (isOn: boolean) => void
}

function TickedField({ name, label, isTicked, onTick }: TickedFieldProps): ReactNode {
  const id = useId()
  const labelKey = namedLabelKeys.find(key => key === name)
  return (
    <div className="ticked-field">
      <Checkbox
        aria-label={t('changeField', { name: label })}
        checked={isTicked}
        onChange={event => onTick(event.currentTarget.checked)}
      />
      {name === 'status' ? (
        <StatusField label={label} isTicked={isTicked} onTick={onTick} />
      ) : (
        <Field
          id={id}
          name={name}
          label={label}
          // What a blank input means: a ticked field is cleared, an unticked one is unchanged.
          placeholder={t(isTicked ? 'empty' : 'unchanged')}
          onInput={() => onTick(true)}
          list={labelKey && `${id}known`}
        />
      )}
      {labelKey && <LabelSuggestions id={`${id}known`} label={labelKey} />}
    </div>
  )
}

function StatusField({ label, isTicked, onTick }: Omit<TickedFieldProps, 'name'>): ReactNode {
  const [status, setStatus] = useState('active')
  return (
    <SelectField
      name="status"
      label={label}
      value={isTicked ? status : ''}
      options={[['', t('unchanged')], ...statuses.map(name => [name, statusText(name)] as const)]}
      onChange={value => {
        onTick(value !== '')
        if (value) setStatus(value)
      }}
    />
  )
}
