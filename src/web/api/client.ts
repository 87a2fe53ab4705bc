import { QueryClient } from '@tanstack/react-query'

/** The change feed invalidates cached queries. Retries are off because `call` does its own. */
export const client = new QueryClient({
  defaultOptions: { queries: { staleTime: 30_000, retry: false, networkMode: 'always' } },
})
