import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { askForSignIn } from '../api/call'
import { queryClient } from '../api/client'
import { useSession } from '../api/session'
import { manualLink } from '../frame/manual-pages'
import { t } from '../ui/i18n'
import { SummaryPage } from './Page'
import { Snippet } from './Snippet'

type Props = { readonly title: string; readonly children: ReactNode }

/** Shows a sign-in prompt instead of its children. Some pages need a user even if the node allows anonymous access. */
export function RequireSignIn({ title, children }: Props): ReactNode {
  const isSignedIn = useSession()?.user != null
  if (isSignedIn) return children
  const signIn = async (): Promise<void> => {
    if (await askForSignIn()) await queryClient.invalidateQueries()
  }
  return (
    <SummaryPage title={title} headline={t('signInFirst')}>
      <div className="bar">
        <Button onClick={() => void signIn()}>{t('signIn')}</Button>
      </div>
      <div className="password-hint">
        <p className="quiet">{t('whereAdminPassword')}</p>
        <Snippet text="sudo journalctl -u ipam | grep password" />
        <a
          className="text-link"
          href={manualLink('operate/troubleshooting')}
          target="_blank"
          rel="noreferrer"
        >
          {t('howToResetPassword')}
        </a>
      </div>
    </SummaryPage>
  )
}
