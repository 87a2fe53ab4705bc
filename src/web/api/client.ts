import { QueryClient } from '@tanstack/react-query'

/** The query cache, which live updates invalidate. Retries are off because the HTTP client (call.ts) does its own. */
export const queryClient = new QueryClient({
  defaultOptions: { queries: { staleTime: 30_000, retry: false, networkMode: 'always' } },
})
