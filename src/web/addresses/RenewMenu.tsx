import { Button, Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { showError } from '../look/Notice'
import { durations } from './durations'

type Props = {
  /** The button's text, such as "Renew" or "Extend". */
  readonly label: string
  /** Whether to style it as the primary button. */
  readonly isPrimary: boolean
  /** @param hours null = never expires */
  readonly onChoose: (hours: number | null) => Promise<void>
}

/** A menu to choose a new lifetime, counted from now. */
export function RenewMenu({ label, isPrimary, onChoose }: Props): ReactNode {
  const choose = (hours: number | null): void => {
    onChoose(hours).catch(error => showError((error as Error).message))
  }
  return (
    <Menu position="bottom-start" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
      <Menu.Target>
        <Button variant={isPrimary ? 'filled' : 'default'}>{label}</Button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Label>{t('fromNow')}</Menu.Label>
        {durations.map(({ hours, name: durationKey }) => (
          <Menu.Item key={durationKey} onClick={() => choose(hours)}>
            {t(durationKey)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  )
}
