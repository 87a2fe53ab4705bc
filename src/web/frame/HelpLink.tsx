import { ActionIcon } from '@mantine/core'
import { type ReactNode, useReducer } from 'react'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { useLocation } from '../ui/route'
import { manualLink, manualPageOf } from './manual-pages'

/** Opens the manual's page for the current screen in a new tab, so that unsaved input is kept. */
export function HelpLink(): ReactNode {
  const { path } = useLocation()
  // Switching a network's view changes the URL without a render, so the link is refreshed just before it is used.
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  return (
    <ActionIcon
      component="a"
      href={manualLink(manualPageOf(path, new URLSearchParams(location.search)))}
      target="_blank"
      aria-label={t('help')}
      title={t('help')}
      onFocus={refresh}
      onPointerDown={refresh}
    >
      <Icon name="help" size={18} />
    </ActionIcon>
  )
}
