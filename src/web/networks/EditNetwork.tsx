// A network's Edit button, and the form that it opens to edit or delete the network.
// CSS classes: `unseen` is text for screen readers only, and `wrong-word` is text in the error colour.
import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { useMayChange } from '../api/rights'
import type { Api } from '../api/types'
import { changedValues } from '../parts/customValues'
import { FieldErrorContext, fieldErrorOf } from '../parts/field-error'
import { useEdit } from '../parts/useEdit'
import { FormButtons, useSubmit } from '../ui/Form'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { changeNetwork } from './actions'
import { DeleteForm } from './DeleteForm'
import { changesBetween, readForm, replaceLabels, textsOf, vlanOf } from './form-values'
import { NetworkFields } from './NetworkFields'
import { ReshapeForm } from './ReshapeForm'
import type { Network } from './tree/tree'
import { useNetworkDetails } from './useCustomValues'

export function EditNetwork({ network }: { readonly network: Network }): ReactNode {
  const mayEdit = useMayChange(network.id)
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  if (!mayEdit) return null
  return (
    <>
      <button
        ref={button}
        type="button"
        className="other-view"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t('edit')}
        <span className="unseen"> {network.cidr}</span>
      </button>
      {isOpen && (
        <FormPopover anchor={anchor} label={t('edit')} onClose={() => setOpen(false)}>
          <Forms network={network} onClose={() => setOpen(false)} />
        </FormPopover>
      )}
    </>
  )
}

type Props = { readonly network: Network; readonly onClose: () => void }

/** One form at a time, so that a question is never far from its button. */
function Forms({ network, onClose }: Props): ReactNode {
  const details = useNetworkDetails(network.id)
  const [task, setTask] = useState<'edit' | 'reshape' | 'delete'>('edit')
  if (task === 'delete') return <DeleteForm network={network} onClose={onClose} />
  return (
    <>
      <div hidden={task !== 'edit'}>
        {details && (
          <NetworkForm
            network={details}
            inTree={network}
            onClose={onClose}
            onDelete={() => setTask('delete')}
          />
        )}
      </div>
      <details
        className="refit"
        onToggle={event => setTask(event.currentTarget.open ? 'reshape' : 'edit')}
      >
        <summary>{t('resizeSplitMergeMove')}</summary>
        <ReshapeForm network={network} onClose={onClose} />
      </details>
    </>
  )
}

type EditProps = {
  readonly network: Api.Network
  readonly inTree: Network
  readonly onClose: () => void
  readonly onDelete: () => void
}

function NetworkForm({ network, inTree, onClose, onDelete }: EditProps): ReactNode {
  const form = useRef<HTMLFormElement>(null)
  const { opened: before, save } = useEdit(network)
  const [{ labels, labelNames }] = useState(inTree)
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const old = textsOf(before)
    const { texts, vlans } = await readForm(data, () => before.inherited?.site)
    // The form shows names, but only a slug is sure to mean the same label again.
    const typed = replaceLabels(texts, labelNames, labels)
    const values = form.current ? changedValues(form.current) : {}
    const hasValues = Object.keys(values).length > 0
    const known = [...vlans, ...vlanOf(before)]
    const changes = {
      ...changesBetween(old, typed, known),
      ...(hasValues && { custom_fields: values }),
    }
    await save(changes, (body, { ifMatch }) => changeNetwork(before, body, ifMatch))
    onClose()
  })
  const fieldError = fieldErrorOf(refusal, form.current)
  return (
    <form ref={form} className="new-network" onSubmit={submit}>
      <FieldErrorContext value={fieldError}>
        <NetworkFields
          inheritedSite={before.inherited?.site}
          texts={replaceLabels(textsOf(before), labels, labelNames)}
          customValues={before.custom_fields}
          hasFocus
        />
      </FieldErrorContext>
      {refusal && !fieldError && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      <FormButtons action={t('save')} isBusy={isBusy} onCancel={onClose}>
        <Button variant="subtle" className="wrong-word" onClick={onDelete}>
          {t('delete')}
        </Button>
      </FormButtons>
    </form>
  )
}
