// The layout around every page: navigation, search, cluster health, theme switch and user menu. `ConnectionBanner` is a banner
// for connection problems, and `Notice` confirms the last action and offers to undo it.
import { ActionIcon, useComputedColorScheme, useMantineColorScheme } from '@mantine/core'
import type { MouseEvent, ReactNode } from 'react'
import { useSession } from '../api/session'
import { Search } from '../search/Search'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Notice } from '../ui/Notice'
import { Warnings } from '../ui/Warnings'
import { UndoDialog } from '../undo/UndoDialog'
import { ClusterState } from './ClusterState'
import { ConnectionBanner } from './ConnectionBanner'
import { HelpLink } from './HelpLink'
import { MainNavigation } from './MainNavigation'
import { PersonMenu } from './PersonMenu'
import { seesNothing } from './pages'

export function Frame({ children }: { readonly children: ReactNode }): ReactNode {
  const hasSearch = !seesNothing(useSession())
  return (
    <>
      <SkipLink />
      <header className="top">
        <Link to="" className="brand" aria-label="ipam">
          ip<b>am</b>
        </Link>
        <MainNavigation />
        <span className="grow" />
        {hasSearch ? <Search /> : <span style={{ flex: 1 }} />}
        <ClusterState />
        <HelpLink />
        <SchemeSwitch />
        <PersonMenu />
      </header>
      <ConnectionBanner />
      <Warnings />
      <main id="content">{children}</main>
      <Notice />
      <UndoDialog />
    </>
  )
}

/** Lets keyboard users pass the top bar. Following the link would leave the page, because of the base URL. */
function SkipLink(): ReactNode {
  const skip = (event: MouseEvent): void => {
    event.preventDefault()
    const content = document.getElementById('content') as HTMLElement
    // It is focusable only for now, so that a click on the page does not put the focus there.
    content.tabIndex = -1
    content.addEventListener('blur', () => content.removeAttribute('tabindex'), { once: true })
    content.focus()
  }
  return (
    // biome-ignore lint/a11y/useValidAnchor: screen readers and their users expect a link here
    <a className="skip-link" href="#content" onClick={skip}>
      {t('skipToContent')}
    </a>
  )
}

function SchemeSwitch(): ReactNode {
  const { setColorScheme } = useMantineColorScheme()
  const otherScheme = useComputedColorScheme('light') === 'dark' ? 'light' : 'dark'
  const label = t(otherScheme === 'dark' ? 'darkMode' : 'lightMode')
  return (
    <ActionIcon aria-label={label} title={label} onClick={() => setColorScheme(otherScheme)}>
      <Icon name={otherScheme === 'dark' ? 'moon' : 'sun'} size={18} />
    </ActionIcon>
  )
}
