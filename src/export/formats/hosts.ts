// Exports named addresses in the format of /etc/hosts.
import type { Format } from '../format.js'

export const hosts: Format = {
  mediaType: 'text/plain; charset=utf-8',
  extension: 'hosts',
  kinds: ['address'],
  isSingleVrf: true,
  open: ({ domain }) => ({
    head: '',
    write: entries =>
      entries
        .filter(({ hostname }) => hostname !== undefined)
        .map(({ address, hostname }) => `${address}\t${namesOf(String(hostname), domain)}\n`)
        .join(''),
    end: '',
  }),
}

/** The fully qualified name comes first, as resolvers expect. */
function namesOf(hostname: string, domain: string | null): string {
  const name = hostname.replace(/\.$/, '')
  return domain === null || name.includes('.') ? name : `${name}.${domain}\t${name}`
}
