// Checks a signed question against its zone's key, and has its answers signed.
import type { Zone } from '../../ledger/index.js'
import type { Service } from '../../service/index.js'
import type { Asker } from '../asker.js'
import type { Query, Rcode } from '../wire.js'
import {
  answerSigner,
  errorSigner,
  hasImpossibleMac,
  type Sign,
  type TsigKey,
  tsigErrorOf,
} from './tsig.js'
import { readTsig } from './tsig-record.js'

/** With a `fault`, that is the answer. */
export type Authenticated = { readonly asker: Asker; readonly fault: Rcode | null }

/** A TSIG record without its two names: the fixed fields, the MAC and the time in a BADTIME. */
const SIGNATURE_BYTES = 64

export function isSigned({ packet }: Query): boolean {
  return packet?.additionals?.some(({ type }) => (type as string) === 'TSIG') === true
}

/** null if the zone has none, or this node cannot decrypt it. */
export function keyOf({ secrets }: Service, zone: Zone | null): TsigKey | null {
  if (!zone?.tsig) return null
  const secret = secrets.open(zone.tsig.secret, 'tsig')
  return secret === null ? null : { name: zone.tsig.name, secret: Buffer.from(secret, 'base64') }
}

/** @param query one that `isSigned` */
export function authenticate(query: Query, asker: Asker, key: TsigKey | null): Authenticated {
  const signed = readTsig(query.bytes)
  if (signed === null || signed === 'damaged' || hasImpossibleMac(signed))
    return { asker, fault: 'FORMERR' }
  const nowMs = Date.now()
  const error = tsigErrorOf(signed, key, nowMs)
  const sign: Sign =
    key !== null && error === null
      ? answerSigner(signed, key, Date.now)
      : errorSigner(signed, key, error ?? 'BADKEY', nowMs)
  const { address, stream } = asker
  const signing: Asker = {
    address,
    signatureBytes: signed.keyName.length + signed.algorithm.length + SIGNATURE_BYTES,
    stream: stream && (message => stream(sign(message))),
    finish: message => asker.finish(message && sign(message)),
  }
  return { asker: signing, fault: error === null ? null : 'NOTAUTH' }
}
