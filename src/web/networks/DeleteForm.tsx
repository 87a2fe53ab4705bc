import { Checkbox, TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { FormButtons, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { type DeletionMode, deleteAsPreviewed, deletionOf } from './actions'
import { Effects } from './Effects'
import { LeasesInTheWay } from './LeasesInTheWay'
import { shortList } from './short-list'
import type { Network } from './tree/tree'
import { useBranch } from './tree/tree-query'
import { useDryRun } from './useDryRun'

type Props = { readonly network: Network; readonly onClose: () => void }

/** Says at once what would be deleted, or why it cannot be, and has the CIDR typed. */
export function DeleteForm({ network, onClose }: Props): ReactNode {
  const { id, cidr } = network
  const [typed, setTyped] = useState('')
  // The CIDR of the network that can take the contents. It outlasts the refusal that named it.
  const [parent, setParent] = useState<string>()
  const [mode, setMode] = useState<DeletionMode>()
  const [isForced, setForced] = useState(false)
  const request = deletionOf(network, mode, isForced)
  const { effects, confirms, show, forget, hasChanged } = useDryRun()
  const inner = useBranch(id)?.children.map(child => child.network.cidr) ?? []
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    const confirmed = await confirms(request)
    if (!confirmed) return
    await deleteAsPreviewed(request, confirmed, t('networkDeleted', { cidr }))
    navigate('')
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: when the form opens, and when the choice changes
  useEffect(() => {
    forget()
    void run(() => show(request))
  }, [mode, isForced])
  const offered = refusal?.fields.parent
  if (typeof offered === 'string' && offered !== parent) setParent(offered)
  const mayHaveContents = network.isUsed || inner.length > 0 || Boolean(refusal ?? mode)
  const choice = (own: DeletionMode) => ({
    checked: mode === own,
    disabled: isBusy,
    onChange: () => {
      setMode(mode === own ? undefined : own)
      setForced(false)
    },
  })
  return (
    <form className="new-network" onSubmit={submit}>
      {effects && <Effects effects={effects} />}
      {effects && !effects.contents && inner.length > 0 && (
        <p>{t('innerNetworksStay', { list: shortList(inner) })}</p>
      )}
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      {parent && <Checkbox label={t('giveToParent', { cidr: parent })} {...choice('to_parent')} />}
      {mayHaveContents && <Checkbox label={t('deleteWithContents')} {...choice('with_contents')} />}
      <LeasesInTheWay refusal={refusal} isForced={isForced} isBusy={isBusy} onChange={setForced} />
      <TextInput
        label={t('typeToDelete', { cidr })}
        value={typed}
        onChange={event => setTyped(event.currentTarget.value)}
        autoFocus
        autoComplete="off"
      />
      {hasChanged && <p role="alert">{t('effectsChanged')}</p>}
      <FormButtons
        action={t('delete')}
        isBusy={isBusy || typed.trim() !== cidr}
        onCancel={onClose}
      />
    </form>
  )
}
