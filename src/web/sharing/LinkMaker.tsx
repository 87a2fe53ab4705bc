import { type ReactNode, useState } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { Snippet } from '../parts/Snippet'
import { formatRelativeTime, t } from '../ui/i18n'
import { createLink, type PublicLink, pageOf, type Shared } from './links'

type Props = { readonly type: Shared; readonly id: string; readonly name: string }

/** Creates a public, read-only link with one click and shows it for copying. */
export function LinkMaker({ type, id, name }: Props): ReactNode {
  const [link, setLink] = useState<PublicLink>()
  if (link === undefined)
    return (
      <ActionButton work={async () => setLink(await createLink(type, id, name))}>
        {t('createPublicLink')}
      </ActionButton>
    )
  return (
    <div className="whole-line">
      <p className="quiet">{t('anyoneWithLink', { when: formatRelativeTime(link.expires_at) })}</p>
      <Snippet label={t('link')} text={pageOf(link)} />
    </div>
  )
}
