import { Checkbox, TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import type { Request } from '../api/request'
import { deleteAsPreviewed } from '../networks/actions'
import { contentsText } from '../networks/contents-text'
import { Effects } from '../networks/Effects'
import { LeasesInTheWay } from '../networks/LeasesInTheWay'
import { useDryRun } from '../networks/useDryRun'
import { FormButtons, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import type { SiteFormProps } from './sites'

/** Shows at once what would be deleted, or why it cannot be. Addresses in use need a separate confirmation. */
export function DeleteSite({ site: { slug, name }, onClose }: SiteFormProps): ReactNode {
  const [typed, setTyped] = useState('')
  const [withContents, setWithContents] = useState(false)
  const [isForced, setForced] = useState(false)
  const { effects, confirms, show, forget, hasChanged } = useDryRun()
  // Without `with_contents`, a site that is in use would get a refusal instead of a preview.
  const request: Request<'DELETE', '/api/v1/sites/{name}'> = {
    method: 'DELETE',
    path: '/api/v1/sites/{name}',
    params: { name: slug },
    query: { with_contents: true, force: isForced || undefined },
  }
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    const confirmed = await confirms(request)
    if (!confirmed) return
    await deleteAsPreviewed(request, confirmed, t('itemDeleted', { name }))
    navigate('sites')
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: when the form opens, and when the choice changes
  useEffect(() => {
    forget()
    void run(() => show(request))
  }, [isForced])
  const { allocations = 0, reservations = 0 } = effects?.contents?.counts ?? {}
  const inUse = contentsText({ allocations, reservations })
  const isConfirmed = [name, slug].includes(typed.trim()) && (withContents || inUse === '')
  return (
    <form className="new-network" onSubmit={submit}>
      {effects && <Effects effects={effects} />}
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      <LeasesInTheWay refusal={refusal} isForced={isForced} isBusy={isBusy} onChange={setForced} />
      {inUse && (
        <Checkbox
          label={t('deleteInUse', { list: inUse })}
          checked={withContents}
          onChange={() => setWithContents(!withContents)}
        />
      )}
      <TextInput
        label={t('typeToDelete', { cidr: name })}
        value={typed}
        onChange={event => setTyped(event.currentTarget.value)}
        autoFocus
        autoComplete="off"
      />
      {hasChanged && <p role="alert">{t('effectsChanged')}</p>}
      <FormButtons action={t('delete')} isBusy={isBusy || !isConfirmed} onCancel={onClose} />
    </form>
  )
}
