// A network's Edit button, and the form that it opens to edit or delete the network.
// CSS classes: `unseen` is text for screen readers only, and `wrong-word` is text in the error colour.
import { Button, TextInput } from '@mantine/core'
import { lazy, type ReactNode, Suspense, useCallback, useRef, useState } from 'react'
import { useHasPermission } from '../api/session'
import { FormButtons, useSubmit } from '../look/Form'
import { FormPopover } from '../look/FormPopover'
import { t } from '../look/i18n'
import { navigate } from '../look/route'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { changeNetwork, deleteNetwork } from './actions'
import { changedAttributes, isShownAtField, NetworkFields } from './NetworkFields'
import type { Network } from './tree'
import { useCustomValues } from './useCustomValues'

/** The form that resizes, splits, merges or moves the network. */
const ReshapeForm = lazy(async () => ({ default: (await import('./ReshapeForm')).ReshapeForm }))

export function EditNetwork({ network }: { readonly network: Network }): ReactNode {
  const mayEdit = useHasPermission('update')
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
          <Form network={network} onClose={() => setOpen(false)} />
          <Suspense>
            <ReshapeForm network={network} onClose={() => setOpen(false)} />
          </Suspense>
        </FormPopover>
      )}
    </>
  )
}

type Props = { readonly network: Network; readonly onClose: () => void }

function Form({ network, onClose }: Props): ReactNode {
  const { cidr, id } = network
  const form = useRef<HTMLFormElement>(null)
  // Compare with the values from when the form opened, so saving does not revert other users' changes.
  const [before] = useState(network)
  const customValues = useCustomValues(id)
  const [isDeleting, setDeleting] = useState(false)
  const [confirmation, setConfirmation] = useState('')
  const { refusal, isBusy, submit } = useSubmit(async data => {
    if (isDeleting) {
      await deleteNetwork(network)
      navigate('')
    } else await save(data)
    onClose()
  })
  const save = async (data: FormData): Promise<void> => {
    const values = form.current ? changedValues(form.current) : {}
    const changed = {
      ...changedAttributes(data, before),
      ...(Object.keys(values).length > 0 && { custom_fields: values }),
    }
    if (Object.keys(changed).length > 0) await changeNetwork(network, changed, customValues ?? {})
  }
  return (
    <form ref={form} className="new-network" onSubmit={submit}>
      {isDeleting ? (
        <TextInput
          label={t('typeToDelete', { cidr })}
          value={confirmation}
          onChange={event => setConfirmation(event.currentTarget.value)}
          autoFocus
          autoComplete="off"
        />
      ) : (
        <>
          <NetworkFields network={before} refusal={refusal} hasFocus />
          {customValues && <CustomFields of="subnet" values={customValues} />}
        </>
      )}
      {refusal && !isShownAtField(refusal) && <p className="wrong-word">{refusal.message}</p>}
      <FormButtons
        action={t(isDeleting ? 'delete' : 'save')}
        isBusy={isBusy || (isDeleting && confirmation.trim() !== cidr)}
        onCancel={onClose}
      >
        {!isDeleting && (
          <Button variant="subtle" className="wrong-word" onClick={() => setDeleting(true)}>
            {t('delete')}
          </Button>
        )}
      </FormButtons>
    </form>
  )
}
