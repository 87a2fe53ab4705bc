// Signs and verifies messages with a shared key: TSIG (RFC 8945).
import { createHmac, timingSafeEqual } from 'node:crypto'
import {
  appendTsig,
  bytesOf,
  CLASS_AND_TTL,
  type Signed,
  sized,
  type Tsig,
  timersOf,
  wireName,
} from './tsig-record.js'

/** A zone's key for transfers is of HMAC-SHA256 alone. */
export type TsigKey = {
  readonly name: string
  readonly secret: Buffer
  readonly takesAnyAlgorithm?: boolean
}
/** Gives the message with its TSIG record. Call it for each message of an answer, in order. */
export type Sign = (message: Buffer) => Buffer

/** The codes in the record. The header says NOTAUTH for all of them. */
const errors = { BADSIG: 16, BADKEY: 17, BADTIME: 18, BADTRUNC: 22 } as const
export type TsigError = keyof typeof errors

const USUAL_ALGORITHM = wireName('hmac-sha256')
/** MD5 is left out, as the RFC says that it must not be used. */
const hashes = Object.entries({ sha1: 20, sha224: 28, sha256: 32, sha384: 48, sha512: 64 }).map(
  ([name, macBytes]) => ({ algorithm: wireName(`hmac-${name}`), name, macBytes }),
)
const hashOf = (algorithm: Buffer) => hashes.find(hash => hash.algorithm.equals(algorithm))
/** The push signs with whatever key its server has, so it alone can still use MD5. */
const MD5_ALGORITHM = wireName('hmac-md5.sig-alg.reg.int')
/** How far the two clocks may differ. */
const FUDGE_SECONDS = 300
const NOTHING = Buffer.alloc(0)

/** Whether the MAC has a size that its algorithm cannot have, which is a FORMERR (§5.2.2.1). */
export function hasImpossibleMac({ algorithm, mac }: Tsig): boolean {
  const { macBytes } = hashOf(algorithm) ?? {}
  return macBytes !== undefined && (mac.length > macBytes || mac.length < macBytes / 2)
}

export function hasKnownAlgorithm({ algorithm }: Tsig): boolean {
  return hashOf(algorithm) !== undefined
}

/** @param name as in a key statement of BIND, such as `hmac-sha256` @returns null if `signRequest` cannot use it */
export function signingAlgorithmOf(name: string): Buffer | null {
  // A suffix such as -128 allows a truncated MAC, and a whole one is always accepted.
  const [, hash] = /^hmac-(\w+)(-\d+|\.sig-alg\.reg\.int\.?)?$/.exec(name.toLowerCase()) ?? []
  if (hash === 'md5') return MD5_ALGORITHM
  return hashes.find(known => known.name === hash)?.algorithm ?? null
}

/** The error that a server reports in the record of its answer; null if there is none. */
export function tsigErrorNameOf({ error }: Tsig): string | null {
  if (error === 0) return null
  return Object.entries(errors).find(([, code]) => code === error)?.[0] ?? `error ${error}`
}

/**
 * Checks in the order of §5.2.
 * @param requestMac if the message is an answer, the MAC of its request
 */
export function tsigErrorOf(
  signed: Signed,
  key: TsigKey | null,
  nowMs: number,
  requestMac: Buffer | null = null,
): TsigError | null {
  const { keyName, algorithm, mac, unsigned } = signed
  const isTaken = key?.takesAnyAlgorithm
    ? hasKnownAlgorithm(signed)
    : algorithm.equals(USUAL_ALGORITHM)
  if (key === null || !keyName.equals(wireName(key.name)) || !isTaken) return 'BADKEY'
  const expected = macOf(key, signed, requestMac, unsigned, variablesOf(signed))
  if (hasImpossibleMac(signed) || !timingSafeEqual(mac, expected.subarray(0, mac.length)))
    return 'BADSIG'
  const differenceSeconds = Math.abs(secondsOf(nowMs) - signed.signedSeconds)
  if (differenceSeconds > Math.min(signed.fudgeSeconds, FUDGE_SECONDS)) return 'BADTIME'
  return mac.length < expected.length ? 'BADTRUNC' : null
}

/** `mac` is needed to verify the answer. */
export function signRequest(
  message: Buffer,
  key: TsigKey,
  nowMs: number,
  algorithm = USUAL_ALGORITHM,
): { readonly message: Buffer; readonly mac: Buffer } {
  const tsig = newTsig(key, algorithm, nowMs)
  const mac = macOf(key, tsig, null, message, variablesOf(tsig))
  return { message: appendTsig(message, { ...tsig, mac }), mac }
}

/** Each MAC covers the one before it, so that no message of a transfer can be left out (§5.3.1). */
export function answerSigner(request: Signed, key: TsigKey, nowMs: () => number): Sign {
  let mac = request.mac
  return message => {
    const tsig = newTsig(key, request.algorithm, nowMs())
    mac = macOf(key, tsig, mac, message, mac === request.mac ? variablesOf(tsig) : timersOf(tsig))
    return appendTsig(message, { ...tsig, mac })
  }
}

/** Adds the record that names the error. It is signed only if the request's MAC was right (§5.3.2). */
export function errorSigner(
  request: Signed,
  key: TsigKey | null,
  error: TsigError,
  nowMs: number,
): Sign {
  // The time stays the asker's, so that it can verify the answer whatever its clock says.
  const other = error === 'BADTIME' ? bytesOf(secondsOf(nowMs), 6) : NOTHING
  const tsig = { ...request, error: errors[error], other }
  const isSigned = key !== null && error !== 'BADKEY' && error !== 'BADSIG'
  return message => {
    const mac = isSigned ? macOf(key, tsig, request.mac, message, variablesOf(tsig)) : NOTHING
    return appendTsig(message, { ...tsig, mac })
  }
}

function newTsig({ name }: TsigKey, algorithm: Buffer, nowMs: number): Tsig {
  const timers = { signedSeconds: secondsOf(nowMs), fudgeSeconds: FUDGE_SECONDS }
  const empty = { mac: NOTHING, error: 0, other: NOTHING }
  return { keyName: wireName(name), algorithm, ...timers, ...empty }
}

function variablesOf(tsig: Tsig): Buffer {
  const { keyName, algorithm, error, other } = tsig
  const rest = [timersOf(tsig), bytesOf(error, 2), sized(other)]
  return Buffer.concat([keyName, CLASS_AND_TTL, algorithm, ...rest])
}

function macOf(
  key: TsigKey,
  { algorithm }: Tsig,
  previous: Buffer | null,
  message: Buffer,
  variables: Buffer,
): Buffer {
  const hash = algorithm.equals(MD5_ALGORITHM) ? 'md5' : hashOf(algorithm)?.name
  const hmac = createHmac(hash ?? '', key.secret)
  if (previous !== null) hmac.update(sized(previous))
  return hmac.update(message).update(variables).digest()
}

function secondsOf(timeMs: number): number {
  return Math.floor(timeMs / 1000)
}
