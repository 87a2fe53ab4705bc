// Reads and validates PEM certificate files, so that mistakes are reported before any client connects.
import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { authorityFault, type KeyedCertificate } from '../lib/index.js'
import { ConfigError } from './values.js'

/** Paths of PEM files. `ca` verifies client certificates; null means that none is required. */
export type CertificatePaths = {
  readonly cert: string
  readonly key: string
  readonly ca: string | null
}

/** Paths of the PEM files of the cluster's own CA. */
export type AuthorityPaths = { readonly cert: string; readonly key: string }

/** Contents of the PEM files. */
export type Certificates = {
  readonly cert: string
  readonly key: string
  readonly ca: string | null
  /** Expiry time of the certificate, in ms since 1970. */
  readonly expiresMs: number
}

/** @throws ConfigError that names the file and the cause */
export function readCertificates(paths: CertificatePaths): Certificates {
  const cert = readPem(paths.cert)
  const key = readPem(paths.key)
  const ca = paths.ca === null ? null : readPem(paths.ca)
  const leaf = parseCertificate(cert, paths.cert)
  if (ca !== null) parseCertificate(ca, paths.ca as string)
  try {
    createSecureContext({ cert })
  } catch (error) {
    throw new ConfigError(
      `cannot use the certificates in ${paths.cert}: ${(error as Error).message}`,
    )
  }
  try {
    createSecureContext({ cert, key, ...(ca === null ? {} : { ca }) })
  } catch (error) {
    const { message } = error as Error
    throw new ConfigError(
      /key values mismatch/i.test(message)
        ? `${paths.key} is not the key of the certificate in ${paths.cert}`
        : `cannot use the key in ${paths.key}: ${message}`,
    )
  }
  return { cert, key, ca, expiresMs: Date.parse(leaf.validTo) }
}

/**
 * The key belongs to the first certificate in the file. Those after it are trusted too.
 * @throws ConfigError that names the file and the cause
 */
export function readAuthority(paths: AuthorityPaths): KeyedCertificate {
  const { cert, key } = readCertificates({ ...paths, ca: null })
  const fault = authorityFault({ cert, key })
  if (fault?.kind === 'usage')
    throw new ConfigError(`cannot use ${paths.cert} as tls.ca_cert: ${fault.reason}`)
  return { cert, key }
}

/** @returns the PEM text @throws ConfigError */
export function readCaFile(path: string): string {
  const pem = readPem(path)
  parseCertificate(pem, path)
  return pem
}

function parseCertificate(pem: string, path: string): X509Certificate {
  try {
    return new X509Certificate(pem)
  } catch {
    throw new ConfigError(`${path} contains no PEM certificate (-----BEGIN CERTIFICATE-----)`)
  }
}

function readPem(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    throw new ConfigError(`cannot read ${path}: ${(error as Error).message}`)
  }
}
