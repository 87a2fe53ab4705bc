// The word that `ipam cluster invite` prints and `ipam cluster join` reads: whom to ask, how to recognise the
// cluster, and the proof of the invitation. People carry it through terminals, mail and chat, hence the checksum.
import { createHash } from 'node:crypto'

export type JoinToken = {
  /** host:port of the members' HTTP listeners, in the order in which to try them. At least one. */
  readonly addresses: readonly string[]
  /** SHA-256 of the CA certificate's DER. */
  readonly caFingerprint: Buffer
  /** JOIN_SECRET_BYTES random bytes; the ledger keeps their hash. */
  readonly secret: Buffer
}

/** `problem` is a sentence with the cause and the cure. It never repeats the text. */
export type UnreadableToken = { readonly ok: false; readonly problem: string }

export const JOIN_SECRET_BYTES = 32

const PREFIX = 'ipamjoin1_'
const FINGERPRINT_BYTES = 32
const CHECKSUM_BYTES = 4
const ADDRESSES_OFFSET = FINGERPRINT_BYTES + JOIN_SECRET_BYTES
/** What a paste adds: line breaks and their backslashes, quotes, the `>` of a reply, invisible characters. */
const PASTE_MARKS = /[\s\\"'`\u201c\u201d\u2018\u2019<>\u00ad\u200b]/g

export function encodeJoinToken({ addresses, caFingerprint, secret }: JoinToken): string {
  const content = Buffer.concat([caFingerprint, secret, Buffer.from(addresses.join(' '))])
  return PREFIX + Buffer.concat([content, checksumOf(content)]).toString('base64url')
}

/** Reads a token as it was pasted: wrapped, quoted, or after the words `ipam cluster join`. */
export function decodeJoinToken(text: string): JoinToken | UnreadableToken {
  const found = [...text.replace(PASTE_MARKS, '').matchAll(/ipamjoin(\d+)_/g)]
  const [start] = found
  if (start === undefined)
    return unreadable(
      `that is not an invitation, which begins with ${PREFIX}: get one with \`ipam cluster invite\` on a member`,
    )
  if (found.length > 1)
    return unreadable(`these are ${found.length} invitations: give each machine one of them`)
  if (start[0] !== PREFIX)
    return unreadable(
      "this invitation was made by a newer ipam: install the cluster's version on this machine",
    )
  const bytes = Buffer.from(start.input.slice(start.index + PREFIX.length), 'base64url')
  const content = bytes.subarray(0, -CHECKSUM_BYTES)
  if (
    content.length <= ADDRESSES_OFFSET ||
    !checksumOf(content).equals(bytes.subarray(-CHECKSUM_BYTES))
  )
    return unreadable(
      'the invitation is cut short or altered: copy it again, whole and with nothing after it',
    )
  return {
    addresses: content.subarray(ADDRESSES_OFFSET).toString().split(' '),
    caFingerprint: content.subarray(0, FINGERPRINT_BYTES),
    secret: content.subarray(FINGERPRINT_BYTES, ADDRESSES_OFFSET),
  }
}

function checksumOf(content: Buffer): Buffer {
  return createHash('sha256').update(content).digest().subarray(0, CHECKSUM_BYTES)
}

function unreadable(problem: string): UnreadableToken {
  return { ok: false, problem }
}
