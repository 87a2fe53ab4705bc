// What differs from BIND whatever the file says. The manual lists the same, so no import has to.
// Names in data are compared in lower case, and ANY is not asked.
import type { Question } from './questions.js'
import type { Entry } from './records.js'
import type { Reply } from './replies.js'
import type { Zone } from './zone.js'

const CNAME_STEPS_MAX = 8
const ABOVE_ADDRESSES = /^(?:(?:\d+\.){1,3}in-addr|(?:[\da-f]\.){1,31}ip6)\.arpa\.$/

/** Of an SOA record only the mailbox counts, and the first name if that is an NS of the zone. */
export function comparable(entry: Entry, zones: readonly Zone[]): Entry {
  if (entry.type !== 'SOA') return entry
  const top = zones.find(({ name }) => name === entry.owner)?.entries ?? []
  const [named] = top.find(({ type }) => type === 'SOA')?.data.split(' ') ?? []
  const isServer = top.some(
    ({ owner, type, data }) => owner === entry.owner && type === 'NS' && data === named,
  )
  const [server, mailbox] = entry.data.split(' ')
  return { ...entry, ttl: 0, data: `${isServer ? server : '-'} ${mailbox}` }
}

/** There is no additional section but a referral's glue. */
export function entriesOf({ answer, authority, additional }: Reply): Entry[] {
  const isReferral = authority.some(({ type }) => type === 'NS')
  return [...answer, ...authority, ...(isReferral ? additional : [])]
}

export function alwaysDiffers({ name }: Question, old: Reply, ours: Reply): boolean {
  const stepsOf = ({ answer }: Reply): number => answer.filter(one => one.type === 'CNAME').length
  if (stepsOf(old) >= CNAME_STEPS_MAX && stepsOf(ours) >= CNAME_STEPS_MAX) return true
  // In a reverse zone, the names between the top and the addresses exist.
  const isEmpty = ours.status === 'NOERROR aa' && ours.answer.length === 0
  return ABOVE_ADDRESSES.test(name) && old.status === 'NXDOMAIN aa' && isEmpty
}
