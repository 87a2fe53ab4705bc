import { TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { noteShownWarnings } from '../api/warnings'
import { contentsText } from '../networks/contents-text'
import { shortList } from '../networks/short-list'
import { announce } from '../parts/announce'
import { FormButtons, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { currentLocation, navigate } from '../ui/route'
import { PreviewWarnings } from '../ui/Warnings'
import { type SiteFormProps, sitePath, spellingsText } from './sites'

/** Shows a preview for the typed name, and renames the site when the form is submitted again. */
export function RenameSite({ site, onClose }: SiteFormProps): ReactNode {
  const [typed, setTyped] = useState(site.name)
  const [preview, setPreview] = useState<{ name: string; effects: Api.SiteRenamed }>()
  const name = typed.trim()
  const effects = preview?.name === name ? preview.effects : undefined
  const { refusal, isBusy, submit } = useSubmit(async () => {
    noteShownWarnings(effects?.warnings)
    const action = new Action()
    const answer = await call(
      {
        method: 'POST',
        path: '/api/v1/sites/{name}/rename',
        params: { name: site.slug },
        query: effects ? {} : { dry_run: true },
        body: { name },
      },
      { action },
    )
    if (answer.dry_run) return setPreview({ name, effects: answer })
    onClose()
    reportRename(action, answer)
  })
  return (
    <form className="new-network" onSubmit={submit}>
      <TextInput
        label={t('newSiteName')}
        value={typed}
        onChange={event => setTyped(event.currentTarget.value)}
        error={refusal?.message}
        autoFocus
        autoComplete="off"
      />
      {effects && <RenameEffects effects={effects} />}
      <FormButtons
        action={t(effects ? 'rename' : 'showEffects')}
        isBusy={isBusy || name === '' || name === site.name}
        onCancel={onClose}
      />
    </form>
  )
}

function RenameEffects({ effects }: { readonly effects: Api.SiteRenamed }): ReactNode {
  const { from, to, changed, kept_pool_names: pools } = effects
  const list = contentsText(changed)
  const spellings = spellingsText(effects)
  return (
    <div className="effects" role="alert">
      <p>{t('siteWillBeRenamed', { from: from.name, to: to.name })}</p>
      {list && <p>{t('siteWillRelabel', { list })}</p>}
      {spellings && <p>{t('siteSpellings', { list: spellings })}</p>}
      {pools.length > 0 && <p>{t('sitePoolsKeepNames', { list: shortList(pools) })}</p>}
      {from.slug !== to.slug && (
        <p className="soon-word">{t('siteOldNameInUse', { from: from.slug, to: to.slug })}</p>
      )}
      <PreviewWarnings warnings={effects.warnings} />
    </div>
  )
}

/** The page's URL contains the slug, so it follows the rename and its undo. */
function reportRename(action: Action, { from, to }: Api.SiteRenamed): void {
  navigate(sitePath(to.slug), { replace: true })
  void queryClient.invalidateQueries()
  announce(action, t('siteRenamed', { from: from.name, to: to.name }), () => {
    if (currentLocation().path === sitePath(to.slug))
      navigate(sitePath(from.slug), { replace: true })
  })
}
