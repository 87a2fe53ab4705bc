import { Button, Menu } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { Form } from '../parts/Form'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { showError } from '../ui/Notice'
import { durations } from './durations'
import { chosenHours, ExactExpiryField } from './ExpiryField'

type Props = {
  /** The button's text, such as "Renew" or "Extend". */
  readonly label: string
  /** Whether to style it as the primary button. */
  readonly isPrimary: boolean
  /** @param hours null = never expires */
  readonly onChoose: (hours: number | null) => Promise<void>
}

/** A menu to choose a new lifetime, counted from now, or an exact date. */
export function RenewMenu({ label, isPrimary, onChoose }: Props): ReactNode {
  const choose = (hours: number | null): void => {
    onChoose(hours).catch(error => showError((error as Error).message))
  }
  const [isExact, setExact] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const close = (): void => setExact(false)
  return (
    <>
      <Menu position="bottom-start" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
        <Menu.Target>
          <Button ref={button} variant={isPrimary ? 'filled' : 'default'}>
            {label}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Label>{t('fromNow')}</Menu.Label>
          {durations.map(({ hours, name: durationKey }) => (
            <Menu.Item key={durationKey} onClick={() => choose(hours)}>
              {t(durationKey)}
            </Menu.Item>
          ))}
          <Menu.Item onClick={() => setExact(true)}>{t('onExactDate')}</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      {isExact && (
        <FormPopover anchor={anchor} label={label} onClose={close}>
          <Form
            className="give-out"
            button={label}
            onCancel={close}
            send={(_, form) => onChoose(chosenHours(form)).then(close)}
          >
            <ExactExpiryField />
          </Form>
        </FormPopover>
      )}
    </>
  )
}
