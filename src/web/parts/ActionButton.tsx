import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { previewOf, withinPatience } from '../api/preview'
import type { Write } from '../api/request'
import { noteShownWarnings, type Warning } from '../api/warnings'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { showError } from '../ui/Notice'
import { useFocusBack } from '../ui/useFocusBack'
import { PreviewWarnings } from '../ui/Warnings'
import { Form } from './Form'

type Props = {
  /** The action to run on click. */
  readonly work: () => Promise<unknown>
  /** What `work` sends. If the node would warn of it, the button shows the warnings and asks first. */
  readonly preview?: () => Write | readonly Write[]
  readonly variant?: 'filled' | 'default' | 'subtle'
  /** Disables the button while something it depends on is in progress. */
  readonly isWaiting?: boolean
  readonly children: ReactNode
}

/** A button that acts at a click unless its preview warns, and shows the node's error message on failure. */
export function ActionButton({
  work,
  preview,
  variant = 'default',
  isWaiting = false,
  children,
}: Props): ReactNode {
  const [isBusy, setBusy] = useState(false)
  const [warnings, setWarnings] = useState<readonly Warning[]>([])
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  useFocusBack(isBusy)
  const workUnlessWarned = async (): Promise<void> => {
    const found = preview ? (await withinPatience(previewOf([preview()].flat()))).warnings : []
    setWarnings(found)
    if (found.length === 0) await work()
  }
  const act = (): void => {
    setBusy(true)
    workUnlessWarned()
      .catch(error => showError((error as Error).message))
      .finally(() => setBusy(false))
  }
  const close = (): void => {
    setWarnings([])
    button.current?.focus()
  }
  const confirm = async (): Promise<void> => {
    noteShownWarnings(warnings)
    await work()
    close()
  }
  return (
    <>
      <Button ref={button} variant={variant} disabled={isBusy || isWaiting} onClick={act}>
        {children}
      </Button>
      {warnings.length > 0 && (
        <FormPopover anchor={anchor} label={t('warnings')} onClose={close}>
          <Form className="give-out" button={children} onCancel={close} send={confirm}>
            <div ref={focus} tabIndex={-1} className="question">
              <PreviewWarnings warnings={warnings} />
            </div>
          </Form>
        </FormPopover>
      )}
    </>
  )
}

/** The warnings take the focus, so that a second Enter confirms nothing. */
const focus = (element: HTMLElement | null): void => element?.focus()
