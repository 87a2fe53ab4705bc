// A private certificate authority for one test run. The DER is encoded by hand, so no tool or key file is needed.
import { generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PeerTls } from '../../src/raft/ws-transport/link-context.js'

const SEQUENCE = 0x30
const SET = 0x31
/** Context-specific, constructed: version and extensions of a TBSCertificate (RFC 5280, 4.1). */
const VERSION = 0xa0
const EXTENSIONS = 0xa3
const VALIDITY_MS = 24 * 3_600_000
const CA_VALIDITY_MS = 3650 * VALIDITY_MS

/** One DER element: tag, length, content. A length of 128 or more is written as 0x82 and two bytes. */
function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts)
  if (body.length < 0x80) return Buffer.concat([Buffer.of(tag, body.length), body])
  return Buffer.concat([Buffer.of(tag, 0x82, body.length >> 8, body.length & 0xff), body])
}

const oid = (...bytes: readonly number[]) => der(0x06, Buffer.from(bytes))
const COMMON_NAME = oid(0x55, 0x04, 0x03)
const ECDSA_WITH_SHA256 = der(SEQUENCE, oid(0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02))
const BASIC_CONSTRAINTS = oid(0x55, 0x1d, 0x13)
const SUBJECT_ALT_NAME = oid(0x55, 0x1d, 0x11)
const KEY_USAGE = oid(0x55, 0x1d, 0x0f)
const EXTENDED_KEY_USAGE = oid(0x55, 0x1d, 0x25)
const SERVER_AUTH = oid(0x2b, 6, 1, 5, 5, 7, 3, 1)
const CLIENT_AUTH = oid(0x2b, 6, 1, 5, 5, 7, 3, 2)
const TRUE = Buffer.of(0x01, 0x01, 0xff)

function encodeName(commonName: string): Buffer {
  const attribute = der(SEQUENCE, COMMON_NAME, der(0x0c, Buffer.from(commonName)))
  return der(SEQUENCE, der(SET, attribute))
}

/** An ASN.1 UTCTime: YYMMDDhhmmssZ. */
function encodeTime(ms: number): Buffer {
  const text = new Date(ms).toISOString().replace(/[-:T]/g, '').slice(2, 14)
  return der(0x17, Buffer.from(`${text}Z`))
}

const extendedKeyUsage = (...purposes: readonly Buffer[]) =>
  der(SEQUENCE, EXTENDED_KEY_USAGE, der(0x04, der(SEQUENCE, ...purposes)))

/** Extensions that limit what a certificate may be used for. */
export const usages = {
  servers: extendedKeyUsage(SERVER_AUTH),
  clients: extendedKeyUsage(CLIENT_AUTH),
  serversAndClients: extendedKeyUsage(SERVER_AUTH, CLIENT_AUTH),
  signingCrls: der(SEQUENCE, KEY_USAGE, der(0x04, der(0x03, Buffer.of(1, 0b10)))),
}

type Authority = { readonly name: string; readonly privateKey: KeyObject }

function issueCertificate(
  subject: { readonly name: string; readonly publicKey: KeyObject; readonly isCa: boolean },
  issuer: Authority,
  expiresMs = Date.now() + VALIDITY_MS,
  usage: Buffer = Buffer.of(),
): string {
  const extension = subject.isCa
    ? der(SEQUENCE, BASIC_CONSTRAINTS, TRUE, der(0x04, der(SEQUENCE, TRUE)))
    : der(SEQUENCE, SUBJECT_ALT_NAME, der(0x04, der(SEQUENCE, der(0x87, Buffer.of(127, 0, 0, 1)))))
  const body = der(
    SEQUENCE,
    der(VERSION, der(0x02, Buffer.of(2))),
    der(0x02, Buffer.concat([Buffer.of(1), randomBytes(8)])),
    ECDSA_WITH_SHA256,
    encodeName(issuer.name),
    der(SEQUENCE, encodeTime(Date.now() - VALIDITY_MS), encodeTime(expiresMs)),
    encodeName(subject.name),
    subject.publicKey.export({ type: 'spki', format: 'der' }),
    der(EXTENSIONS, der(SEQUENCE, extension, usage)),
  )
  const signature = sign('sha256', body, issuer.privateKey)
  const certificate = der(SEQUENCE, body, ECDSA_WITH_SHA256, der(0x03, Buffer.of(0), signature))
  const lines = certificate.toString('base64').match(/.{1,64}/g) ?? []
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n')
}

function newKeys() {
  return generateKeyPairSync('ec', { namedCurve: 'prime256v1' })
}

/** Creates a CA. @returns a function that issues certificates for 127.0.0.1, valid for a day by default */
export function newAuthority(name: string): (expiresMs?: number, usage?: Buffer) => PeerTls {
  const keys = newKeys()
  const authority = { name, privateKey: keys.privateKey }
  const ca = issueCertificate(
    { name, publicKey: keys.publicKey, isCa: true },
    authority,
    Date.now() + CA_VALIDITY_MS,
  )
  return (expiresMs, usage) => {
    const { publicKey, privateKey } = newKeys()
    const cert = issueCertificate(
      { name: 'a node', publicKey, isCa: false },
      authority,
      expiresMs,
      usage,
    )
    return { cert, key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(), ca }
  }
}

/** A name with its keys, which may get several certificates. */
export class Party {
  readonly name: string
  readonly #keys = newKeys()

  constructor(name: string) {
    this.name = name
  }

  get key(): string {
    return this.#keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  }

  /** @returns the subject's certificate: that of a CA, or one for 127.0.0.1 */
  sign(subject: Party, as: 'ca' | 'node', expiresMs: number): string {
    return issueCertificate(
      { name: subject.name, publicKey: subject.#keys.publicKey, isCa: as === 'ca' },
      { name: this.name, privateKey: this.#keys.privateKey },
      expiresMs,
    )
  }
}

/** Writes the files one at a time, as renewal tools do. @returns their paths */
export function writeCertificates(directory: string, { cert, key, ca }: PeerTls) {
  const paths = {
    cert: join(directory, 'tls.pem'),
    key: join(directory, 'tls.key'),
    ca: join(directory, 'ca.pem'),
  }
  writeFileSync(paths.cert, cert)
  writeFileSync(paths.key, key)
  writeFileSync(paths.ca, ca)
  return paths
}
