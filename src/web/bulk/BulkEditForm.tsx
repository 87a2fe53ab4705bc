// The bulk edit form. Only ticked fields are applied to the selected rows; typing in a field ticks it.
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Refusal } from '../api/call'
import { useSession } from '../api/session'
import type { Api } from '../api/types'
import { useKnownLabels } from '../networks/choices'
import { namedLabelKeys, statuses, statusText } from '../networks/labels'
import { changedValues, PREFIX } from '../parts/customValues'
import { Field, type FieldReader, Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { numberOrText, splitList } from '../ui/Form'
import { t } from '../ui/i18n'
import { EditPreview } from './EditPreview'
import { fields } from './fields'
import { runJob } from './job'
import { Progress } from './Progress'
import { type BulkEdit, type Plan, planEdit } from './plan'
import { isReservation, type Selection } from './selection'
import { type Choices, TickedField } from './TickedField'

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
  const entity = kind === 'network' ? 'subnet' : 'ip'
  const definitions = useData(
    ['api/custom-fields', entity],
    { path: '/api/v1/custom-fields', query: { entity_type: entity } },
    useSession()?.user != null,
  )
  const knownLabels = useKnownLabels()
  const send = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const fieldValue = (name: string): string | number | null => {
      const text = readField(name)
      // A network without a status is active.
      if (name === 'status' && text === 'active') return null
      // Rows have the slug, so a row that has this label already is recognised only by it.
      const key = namedLabelKeys.find(labelKey => labelKey === name)
      const [label, namesake] = (key && knownLabels?.[key].filter(one => one.name === text)) ?? []
      if (label && !namesake) return label.slug
      return numericFields.has(name) ? numberOrText(text) : text || null
    }
    const names = offered.map(([name]) => name).filter(name => ticked.has(name))
    const custom = Object.entries(changedValues(form)).filter(([name]) => ticked.has(PREFIX + name))
    const edit: BulkEdit = {
      set: Object.fromEntries(names.map(name => [name, fieldValue(name)])),
      customFields: Object.fromEntries(custom),
      addTags: splitList(readField('add_tags')),
      removeTags: splitList(readField('remove_tags')),
    }
    if (names.length + custom.length + edit.addTags.length + edit.removeTags.length === 0)
      throw new Refusal(400, t('bulkNoField'), undefined)
    reading.current = new AbortController()
    const { signal } = reading.current
    setReadCount(0)
    try {
      setPreviewed({
        selection,
        plan: await planEdit(kind, ids, edit, { signal, onRead: setReadCount }),
      })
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
                choices={
                  name === 'status' ? statuses.map(one => [one, statusText(one)]) : undefined
                }
                isTicked={ticked.has(name)}
                onTick={isOn => tick(name, isOn)}
              />
            ))}
            {definitions?.map(definition => {
              const name = PREFIX + definition.field_name
              return (
                <TickedField
                  key={name}
                  name={name}
                  label={definition.field_name}
                  kind={definition.field_type}
                  choices={choicesOf(definition)}
                  isTicked={ticked.has(name)}
                  onTick={isOn => tick(name, isOn)}
                />
              )
            })}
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

function choicesOf({
  field_type: kind,
  field_options: options,
}: Api.CustomField): Choices | undefined {
  const cleared = ['', t('empty')] as const
  if (kind === 'boolean') return [['true', t('yes')], ['false', t('no')], cleared]
  if (kind !== 'select') return undefined
  return [...(options ?? []).map(option => [option, option] as const), cleared]
}
