import { ActionIcon, Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { askForSignIn } from '../api/call'
import { queryClient } from '../api/client'
import { apiBase } from '../api/request'
import { useSession } from '../api/session'
import { signOut } from '../api/sign-out'
import { Icon } from '../ui/Icon'
import { chooseLanguage, type Language, languages, t, useLanguage } from '../ui/i18n'

/** The user menu: sign in or out, language, API documentation and version. */
export function PersonMenu(): ReactNode {
  const session = useSession()
  const language = useLanguage()
  const user = session?.user
  const signIn = async (): Promise<void> => {
    if (await askForSignIn()) await queryClient.invalidateQueries()
  }
  return (
    <Menu position="bottom-end" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
      <Menu.Target>
        <ActionIcon aria-label={user ? user.username : t('account')}>
          <Icon name="person" size={18} />
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown miw={190} maw={260}>
        <Menu.Label>{user ? user.username : t('notSignedIn')}</Menu.Label>
        {/* The node allows anonymous access (`open`), but only from its own machine. */}
        {!user && session?.open && session.local_only && (
          <Menu.Label>{t('localAccessOnly')}</Menu.Label>
        )}
        {user ? (
          <Menu.Item onClick={() => void signOut()}>{t('signOut')}</Menu.Item>
        ) : (
          <Menu.Item onClick={() => void signIn()}>{t('signIn')}</Menu.Item>
        )}
        <Menu.Divider />
        {(Object.keys(languages) as Language[]).map(name => (
          <Menu.RadioItem
            key={name}
            value={name}
            checked={name === language}
            checkIcon="✓"
            lang={name}
            closeMenuOnClick
            onChange={() => chooseLanguage(name)}
          >
            {languages[name]}
          </Menu.RadioItem>
        ))}
        <Menu.Divider />
        <Menu.Item component="a" href={new URL('docs', apiBase).href} target="_blank">
          {t('apiDocs')}
        </Menu.Item>
        {session && <Menu.Label>ipam {session.version}</Menu.Label>}
      </Menu.Dropdown>
    </Menu>
  )
}
