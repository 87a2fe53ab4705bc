// Checks a signed message against its zone's key for transfers and the keys for updates, and has its answers signed.
import type { Zone, ZoneKey, ZoneView } from '../../ledger/index.js'
import type { Service } from '../../service/index.js'
import type { Asker } from '../asker.js'
import {
  answerSigner,
  errorSigner,
  hasImpossibleMac,
  nameOfWire,
  readTsig,
  type Sign,
  type Signed,
  type TsigError,
  type TsigKey,
  tsigErrorOf,
} from '../messages/index.js'
import type { Query, Rcode } from '../wire.js'

export type Authenticated = {
  readonly asker: Asker
  /** If there is one, that is the answer. */
  readonly fault: Rcode | null
  /** null if the message has no signature that can be read. */
  readonly signature: Signed | null
  readonly error: TsigError | null
}

/** A TSIG record without its two names: the fixed fields, the longest MAC and the time in a BADTIME. */
const SIGNATURE_BYTES = 96

/** Opened once, as each update needs it. A key that is sealed anew is another object. */
const openedKeys = new WeakMap<ZoneKey, TsigKey>()

export function isSigned({ records }: Query): boolean {
  return records?.hasTsig === true
}

/** null if the zone has none, or this node cannot decrypt it. */
export function keyOf({ secrets }: Service, zone: Zone | null): TsigKey | null {
  if (!zone?.tsig) return null
  const secret = secrets.open(zone.tsig.secret, 'tsig')
  return secret === null ? null : { name: zone.tsig.name, secret: Buffer.from(secret, 'base64') }
}

/** null if this node cannot decrypt it. */
export function openUpdateKey({ secrets }: Service, key: ZoneKey): TsigKey | null {
  const known = openedKeys.get(key)
  if (known !== undefined) return known
  const secret = secrets.open(key.secret, 'tsig')
  if (secret === null) return null
  const opened = { name: key.name, secret: Buffer.from(secret, 'base64'), takesAnyAlgorithm: true }
  openedKeys.set(key, opened)
  return opened
}

/** A zone's key for transfers and a key for updates may have one name, and even one secret. Then it counts as both. */
export function authenticate(
  { bytes, name }: Pick<Query, 'bytes' | 'name'>,
  asker: Asker,
  { service, zones }: { readonly service: Service; readonly zones: ZoneView },
): Authenticated {
  const signature = readTsig(bytes)
  if (signature === null) return { asker, fault: null, signature, error: null }
  if (signature === 'damaged' || hasImpossibleMac(signature))
    return { asker, fault: 'FORMERR', signature: null, error: null }
  const nowMs = Date.now()
  const zone = zones.longestFor(name)
  const keys = zones.keysNamed(nameOfWire(signature.keyName))
  // If the key does not serve this zone, any of its rows has the secret with which to sign the refusal.
  const updateKey = keys.find(({ zoneId }) => zoneId === zone?.id) ?? keys[0] ?? null
  const verdictOf = (key: TsigKey | null) => ({ key, error: tsigErrorOf(signature, key, nowMs) })
  const forTransfers = verdictOf(keyOf(service, zone))
  const forUpdates = verdictOf(updateKey && openUpdateKey(service, updateKey))
  const { key, error } =
    rankOf(forUpdates.error) > rankOf(forTransfers.error) ? forUpdates : forTransfers
  const sign: Sign =
    key !== null && error === null
      ? answerSigner(signature, key, Date.now)
      : errorSigner(signature, key, error ?? 'BADKEY', nowMs)
  const { address, stream } = asker
  const signing: Asker = {
    address,
    signatureBytes: signature.keyName.length + signature.algorithm.length + SIGNATURE_BYTES,
    hasTransferKey: forTransfers.error === null,
    updateKey: forUpdates.error === null ? updateKey : null,
    stream: stream && (message => stream(sign(message))),
    finish: message => asker.finish(message && sign(message)),
  }
  return { asker: signing, fault: error === null ? null : 'NOTAUTH', signature, error }
}

/** How far the check got. */
function rankOf(error: TsigError | null): number {
  return ['BADKEY', 'BADSIG', 'BADTIME', 'BADTRUNC', null].indexOf(error)
}
