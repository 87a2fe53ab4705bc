// For what changes without an event in the change feed, such as locks and the deliveries of webhooks.
import { useEffect } from 'react'
import { queryClient } from '../api/client'

const POLL_MS = 3_000

/** Reads the queries under `key` again every few seconds, while the component is shown in a visible tab. @param key a constant */
export function usePolling(key: readonly string[]): void {
  useEffect(() => {
    const refresh = (): void => {
      if (!document.hidden)
        void queryClient.invalidateQueries({ queryKey: key }, { cancelRefetch: false })
    }
    refresh()
    const timer = setInterval(refresh, POLL_MS)
    return () => clearInterval(timer)
  }, [key])
}
