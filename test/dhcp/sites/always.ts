// What differs from an old server whatever its file says. The manual lists the same, so no import has to.
import { numberOf } from '../messages.js'
import type { Server, Visitor } from './site.js'
import type { Fields } from './visit.js'

export type Comparison = {
  readonly field: string
  readonly old: Fields
  readonly ours: Fields
  readonly visitor: Visitor
}

type Rule = {
  readonly reason: string
  /** All by default. */
  readonly servers?: readonly Server[]
  /** Numbers are options. */
  readonly fields: readonly (string | number)[]
  readonly holds: (comparison: Comparison) => boolean
}

const numberIn = (hex = ''): number => Number.parseInt(hex, 16)
const textIn = (hex = ''): string => Buffer.from(hex, 'hex').toString('latin1').replace(/\0$/, '')

const ALWAYS: readonly Rule[] = [
  { reason: "The server identifier is the node's address.", fields: [54], holds: () => true },
  {
    reason:
      'Unless the file sets them, clients renew after 1/2 of the lease and rebind after 3/4, not 7/8.',
    fields: [58, 59],
    holds: ({ field, old, ours }) => {
      const isShare = (fields: Fields, share: number): boolean =>
        Math.abs(numberIn(fields[field]) - numberIn(fields['option-51']) * share) < 8
      const [before, now] = field === 'option-58' ? [1 / 2, 1 / 2] : [7 / 8, 3 / 4]
      return (old[field] === undefined || isShare(old, before)) && isShare(ours, now)
    },
  },
  {
    reason: "A client that asks for a lease time of its own gets the scope's.",
    fields: [51],
    holds: ({ visitor }) => visitor.options?.[51] !== undefined,
  },
  {
    reason: "A client's own host name is not sent back. Its identifiers and architecture may be.",
    fields: [12, 61, 82, 93, 94, 97],
    holds: ({ field, old, ours, visitor }) => {
      const sent = visitor.options?.[Number(field.replace('option-', ''))]
      const echo = Buffer.from(sent ?? '').toString('hex')
      return [old[field], ours[field]].every(value => value === undefined || value === echo)
    },
  },
  {
    reason: "A host's, router's or server's address is leased to nobody else, even inside a range.",
    fields: ['address'],
    holds: ({ old, visitor }) => visitor.isWishTaken === true && old.address === visitor.wish,
  },
  {
    reason: 'Without a boot file, no boot server is named.',
    fields: ['siaddr'],
    holds: ({ old, ours }) => !old.file && !old['option-67'] && !ours.siaddr,
  },
  {
    reason: "UEFI's HTTP boot gets option 60 with a URL, which it would otherwise ignore.",
    fields: [60],
    holds: ({ field, old, ours }) =>
      old[field] === undefined &&
      textIn(ours[field]) === 'HTTPClient' &&
      /^https?:/.test(ours.file ?? ''),
  },
  {
    reason: 'Domain names are in lower case, without a last dot, and compressed.',
    fields: [15, 119],
    holds: ({ field, old, ours }) => {
      const read = field === 'option-15' ? textIn : namesIn
      return read(old[field]).toLowerCase().replace(/\.$/, '') === read(ours[field])
    },
  },
  {
    reason: 'Option 15 has single spaces, and none at its ends.',
    fields: [15],
    holds: ({ field, old, ours }) =>
      textIn(old[field]).trim().replace(/\s+/g, ' ') === textIn(ours[field]),
  },
  {
    reason:
      'The broadcast address follows from the mask, and is sent only if it is set and asked for.',
    servers: ['dnsmasq'],
    fields: [28],
    holds: ({ field, old, ours }) => {
      // On a shared wire, that need not be the network from which the client asks.
      const broadcast = (numberOf(old.address ?? '0.0.0.0') | ~numberIn(old['option-1'])) >>> 0
      return ours[field] === undefined && numberIn(old[field]) === broadcast
    },
  },
  {
    reason: 'The boot file stays in its field, also for a client that asks for option 67.',
    servers: ['dnsmasq'],
    fields: ['file', 67],
    holds: ({ old, ours }) =>
      !old.file &&
      textIn(old['option-67']) === ours.file &&
      [ours.file, ''].includes(textIn(ours['option-67'])),
  },
  {
    reason: 'No zero byte follows the names of boot server and file.',
    servers: ['dnsmasq'],
    fields: [66, 67],
    holds: ({ field, old, ours }) => old[field] === `${ours[field]}00`,
  },
]

export function alwaysDiffers(server: Server, comparison: Comparison): boolean {
  return ALWAYS.some(
    ({ servers = [server], fields, holds }) =>
      servers.includes(server) &&
      fields.some(field => [field, `option-${field}`].includes(comparison.field)) &&
      holds(comparison),
  )
}

/** RFC 1035, 4.1.4. */
function namesIn(hex = ''): string {
  const bytes = Buffer.from(hex, 'hex')
  const nameAt = (at: number): { labels: string[]; end: number } => {
    const length = bytes[at] ?? 0
    if (length === 0) return { labels: [], end: at + 1 }
    if (length >= 0xc0) return { ...nameAt(bytes.readUInt16BE(at) & 0x3fff), end: at + 2 }
    const { labels, end } = nameAt(at + 1 + length)
    return { labels: [bytes.toString('latin1', at + 1, at + 1 + length), ...labels], end }
  }
  const names: string[] = []
  for (let at = 0; at < bytes.length; at = nameAt(at).end) names.push(nameAt(at).labels.join('.'))
  return names.join(' ')
}
