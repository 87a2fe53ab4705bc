// An intermediate CA below a root, as a company gives one to a cluster.
import 'reflect-metadata'
import { KeyObject, webcrypto } from 'node:crypto'
import * as x509 from '@peculiar/x509'
import type { KeyedCertificate } from '../../src/lib/index.js'

const P256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

const der = (tag: number, ...parts: readonly Buffer[]): Buffer =>
  Buffer.concat([Buffer.of(tag, Buffer.concat(parts).length), ...parts])
const subtrees = [
  der(0x30, der(0x82, Buffer.from('example.com'))),
  der(0x30, der(0x87, Buffer.of(127, 0, 0, 1, 255, 255, 255, 255))),
]

export const caLimits = {
  /** Permits only example.com and 127.0.0.1 (RFC 5280, 4.2.1.10). */
  names: new x509.Extension('2.5.29.30', true, Uint8Array.from(der(0x30, der(0xa0, ...subtrees)))),
  servers: new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
}

/** @returns in `cert` the intermediate CA, then the root */
export async function companyAuthority(limits: {
  readonly root?: x509.Extension
  readonly intermediate?: x509.Extension
}): Promise<KeyedCertificate> {
  const rootKeys = await webcrypto.subtle.generateKey(P256, true, ['sign'])
  const keys = await webcrypto.subtle.generateKey(P256, true, ['sign'])
  const sign = async (
    subject: string,
    publicKey: webcrypto.CryptoKey,
    limit?: x509.Extension,
  ): Promise<string> => {
    const cert = await x509.X509CertificateGenerator.create({
      subject,
      issuer: 'CN=Root',
      notBefore: new Date(0),
      notAfter: new Date('9999-01-01'),
      signingAlgorithm: P256,
      publicKey,
      signingKey: rootKeys.privateKey,
      extensions: [new x509.BasicConstraintsExtension(true), ...(limit ? [limit] : [])],
    })
    return `${cert.toString('pem')}\n`
  }
  const root = await sign('CN=Root', rootKeys.publicKey, limits.root)
  return {
    cert: (await sign('CN=IPAM', keys.publicKey, limits.intermediate)) + root,
    key: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }) as string,
  }
}
