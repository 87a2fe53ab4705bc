// For what changes without an event in the change feed, such as locks and the deliveries of webhooks.
import { useEffect } from 'react'
import { queryClient } from '../api/client'

const POLL_MS = 3_000

/** Reads the queries under `key` again and again, while the component is shown in a visible tab. */
export function usePolling(key: readonly string[], everyMs = POLL_MS): void {
  const keyText = JSON.stringify(key)
  useEffect(() => {
    const queryKey = JSON.parse(keyText)
    const refresh = (): void => {
      if (!document.hidden)
        void queryClient.invalidateQueries({ queryKey }, { cancelRefetch: false })
    }
    refresh()
    const timer = setInterval(refresh, everyMs)
    return () => clearInterval(timer)
  }, [keyText, everyMs])
}
