import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { FormPopover } from '../ui/FormPopover'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { useScreen } from '../ui/screen'
import { NewNetworkForm } from './NewNetworkForm'

export function NewNetworkButton(): ReactNode {
  const isPhone = useScreen('phone')
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const close = (): void => {
    setOpen(false)
    button.current?.focus()
  }
  return (
    <>
      <Button
        ref={button}
        aria-label={t('newNetwork')}
        aria-expanded={isOpen}
        leftSection={!isPhone && <Icon name="plus" size={14} />}
        onClick={() => setOpen(!isOpen)}
      >
        {isPhone ? <Icon name="plus" /> : t('newNetwork')}
      </Button>
      {isOpen && (
        <FormPopover anchor={anchor} label={t('newNetwork')} onClose={close}>
          <NewNetworkForm onDone={close} onCancel={close} />
        </FormPopover>
      )}
    </>
  )
}
