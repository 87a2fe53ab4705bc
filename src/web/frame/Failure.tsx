import { Button } from '@mantine/core'
import { Component, type ReactNode } from 'react'
import { call } from '../api/call'
import { t } from '../look/words'

const KEPT_AS = 'ipam.reloaded'
/** Whoever comes back so soon is not helped by another try. */
const AGAIN_MS = 10_000

type Props = {
  /** The current location. Navigating away clears the error. */
  readonly at: string
  readonly children: ReactNode
}
type State = { readonly error: Error | null }

/**
 * In place of a page that cannot be shown. Mostly its code is missing, because the node was silent when it was fetched, or has a
 * newer version by now: the page is loaded again as soon as the node answers.
 */
export class Failure extends Component<Props, State> {
  override state: State = { error: null }

  static getDerivedStateFromError(error: Error): State {
    return { error }
  }

  override componentDidCatch(error: Error): void {
    const last = Number(sessionStorage.getItem(KEPT_AS))
    if (/import|module/i.test(error.message) && Date.now() - last > AGAIN_MS) void reload()
  }

  override componentDidUpdate(before: Props): void {
    if (before.at !== this.props.at && this.state.error !== null) this.setState({ error: null })
  }

  override render(): ReactNode {
    if (this.state.error === null) return this.props.children
    return (
      <p className="nothing" role="alert">
        {t('notShown')}{' '}
        <Button variant="subtle" onClick={() => void reload()}>
          {t('reload')}
        </Button>
      </p>
    )
  }
}

async function reload(): Promise<void> {
  await call('GET', 'api/v1/session', undefined, { isSignIn: true })
  sessionStorage.setItem(KEPT_AS, String(Date.now()))
  location.reload()
}
