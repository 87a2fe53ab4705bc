import { TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { FormButtons, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { navigate } from '../look/route'
import { deleteNetwork } from './actions'
import { Effects, shortList } from './Effects'
import type { Network } from './tree'
import { useNetworkTree } from './tree-query'
import { useDryRun } from './useDryRun'

type Props = { readonly network: Network; readonly onClose: () => void }

/** Says at once what would be deleted, or why it cannot be, and has the CIDR typed. */
export function DeleteForm({ network, onClose }: Props): ReactNode {
  const { id, cidr } = network
  const [typed, setTyped] = useState('')
  const { effects, confirms } = useDryRun()
  const inner =
    useNetworkTree()
      ?.byId.get(id)
      ?.children.map(child => child.network.cidr) ?? []
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    await deleteNetwork(network)
    navigate('')
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the form opens
  useEffect(
    () => void run(async () => void (await confirms('DELETE', `api/v1/networks/${id}`))),
    [],
  )
  return (
    <form className="new-network" onSubmit={submit}>
      {effects && <Effects effects={effects} />}
      {effects && inner.length > 0 && <p>{t('innerNetworksStay', { list: shortList(inner) })}</p>}
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      <TextInput
        label={t('typeToDelete', { cidr })}
        value={typed}
        onChange={event => setTyped(event.currentTarget.value)}
        autoFocus
        autoComplete="off"
      />
      <FormButtons
        action={t('delete')}
        isBusy={isBusy || typed.trim() !== cidr}
        onCancel={onClose}
      />
    </form>
  )
}
