// The owner of every promise that no code awaits, so that a failure in the background is never lost.

import { Refusal } from '../api/refusal'
import { t } from '../ui/i18n'
import { showError } from '../ui/Notice'

export function showUnhandledRejections(): void {
  addEventListener('unhandledrejection', ({ reason }) => {
    // A request that was withdrawn has not failed.
    if (reason instanceof DOMException && reason.name === 'AbortError') return
    const message = reason instanceof Error ? reason.message : String(reason)
    showError(reason instanceof Refusal ? message : t('unexpectedError', { message }))
  })
}
