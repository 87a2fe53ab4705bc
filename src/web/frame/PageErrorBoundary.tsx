import { Button } from '@mantine/core'
import { Component, type ReactNode } from 'react'
import { call } from '../api/call'
import { t } from '../ui/i18n'

const STORAGE_KEY = 'ipam.reloaded'
/** Minimum time between automatic reloads, to avoid a reload loop. */
const RELOAD_GAP_MS = 10_000

type Props = {
  /** The current location. Navigating away clears the error. */
  readonly path: string
  readonly children: ReactNode
}
type State = { readonly error: Error | null }

/**
 * Shown when a page fails. Usually its code could not be fetched because the node was down or upgraded, so the page
 * reloads once the node responds.
 */
export class PageErrorBoundary extends Component<Props, State> {
  override state: State = { error: null }

  static getDerivedStateFromError(error: Error): State {
    return { error }
  }

  override componentDidCatch(error: Error): void {
    const lastReloadMs = Number(sessionStorage.getItem(STORAGE_KEY))
    // Browsers mention one of these words when a dynamic import fails.
    if (/import|module/i.test(error.message) && Date.now() - lastReloadMs > RELOAD_GAP_MS)
      void reload()
  }

  override componentDidUpdate(previousProps: Props): void {
    if (previousProps.path !== this.props.path && this.state.error !== null)
      this.setState({ error: null })
  }

  override render(): ReactNode {
    if (this.state.error === null) return this.props.children
    return (
      <p className="nothing" role="alert">
        {t('pageLoadFailed')}{' '}
        <Button variant="subtle" onClick={() => void reload()}>
          {t('reload')}
        </Button>
      </p>
    )
  }
}

async function reload(): Promise<void> {
  // `call` retries until the node responds.
  await call({ method: 'GET', path: '/api/v1/session' }, { isSessionRequest: true })
  sessionStorage.setItem(STORAGE_KEY, String(Date.now()))
  location.reload()
}
