// One call of the system's resolver (getaddrinfo), with a question and an answer that can be sent to another process.
import type { LookupAddress, LookupOptions } from 'node:dns'
import { lookup } from 'node:dns/promises'

export type LookupQuestion = {
  readonly hostname: string
  readonly options: Omit<LookupOptions, 'all'>
}

/** The message and the fields of Node's error, such as `code`. */
export type LookupFailure = { readonly message: string; readonly code?: string }

export type LookupAnswer =
  { readonly addresses: readonly LookupAddress[] } | { readonly failure: LookupFailure }

/** Never rejects. It cannot be cancelled, and occupies a thread of this process until the resolver gives up. */
export async function askSystem({ hostname, options }: LookupQuestion): Promise<LookupAnswer> {
  try {
    return { addresses: await lookup(hostname, { ...options, all: true }) }
  } catch (thrown) {
    const error = thrown as Error
    return { failure: { ...error, message: error.message } }
  }
}
