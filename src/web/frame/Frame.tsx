// The layout around every page: navigation, search, cluster health, theme switch and user menu. `ConnectionBanner` is a banner
// for connection problems, and `Notice` confirms the last action and offers to undo it.
import { ActionIcon, useComputedColorScheme, useMantineColorScheme } from '@mantine/core'
import type { ReactNode } from 'react'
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
      <main>{children}</main>
      <Notice />
      <UndoDialog />
    </>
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
