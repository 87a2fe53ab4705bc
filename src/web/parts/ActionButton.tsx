import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { showError } from '../ui/Notice'
import { useFocusBack } from '../ui/useFocusBack'

type Props = {
  /** The action to run on click. */
  readonly work: () => Promise<unknown>
  readonly variant?: 'filled' | 'default' | 'subtle'
  /** Disables the button while something it depends on is in progress. */
  readonly isWaiting?: boolean
  readonly children: ReactNode
}

/** A button that acts without confirmation and shows the node's error message on failure. */
export function ActionButton({
  work,
  variant = 'default',
  isWaiting = false,
  children,
}: Props): ReactNode {
  const [isBusy, setBusy] = useState(false)
  useFocusBack(isBusy)
  const act = (): void => {
    setBusy(true)
    work()
      .catch(error => showError((error as Error).message))
      .finally(() => setBusy(false))
  }
  return (
    <Button variant={variant} disabled={isBusy || isWaiting} onClick={act}>
      {children}
    </Button>
  )
}
