// The cluster's own CA, and CAs that an administrator brings, judged by OpenSSL.
import { execFileSync, spawnSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkCertificates } from '../../../src/cli/local/check-certificates.js'
import { loadConfig } from '../../../src/config/index.js'
import {
  fingerprintOf,
  issueCertificate,
  type KeyedCertificate,
  makeAuthority,
} from '../../../src/lib/index.js'
import { writeAuthority } from '../../support/own-authority.js'
import { t } from '../../support/tap.js'

const skip = spawnSync('openssl', ['version']).status !== 0 && 'openssl is not installed'
const P256 = 'ec -pkeyopt ec_paramgen_curve:P-256'
const request = {
  commonName: 'a node',
  hosts: ['node1.example.com'],
  notBefore: new Date(0),
  notAfter: new Date(Date.now() + 3_600_000),
}

function openssl(directory: string, line: string): string {
  return execFileSync('openssl', line.split(' '), { cwd: directory, stdio: 'pipe' }).toString()
}

function opensslAuthority(directory: string, name: string, key: string): KeyedCertificate {
  const files = `-keyout ${name}.key -out ${name}.pem`
  const usage = '-addext keyUsage=critical,keyCertSign'
  openssl(
    directory,
    `req -x509 -nodes -utf8 -subj /O=Büro/CN=${name} ${usage} ${files} -newkey ${key}`,
  )
  const read = (ending: string) => readFileSync(join(directory, `${name}.${ending}`), 'utf8')
  return { cert: read('pem'), key: read('key') }
}

/** As `ipam serve --check` does. */
async function check(directory: string, authority: KeyedCertificate): Promise<void> {
  const { cert, key } = writeAuthority(directory, authority)
  const flags = { 'tls.ca_cert': cert, 'tls.ca_key': key }
  const { config } = loadConfig({ file: null, environment: {}, flags })
  await checkCertificates(config, { isStrict: true, warn: () => {} })
}

t.test(
  'a new CA is valid from 2000 to 9999, and has a name and fingerprint of its own',
  async t => {
    const [{ cert }, other] = [await makeAuthority(), await makeAuthority()]
    const { validFrom, validTo, subject, fingerprint256 } = new X509Certificate(cert)
    t.match([validFrom, validTo], [/ 2000 GMT$/, / 9999 GMT$/])
    t.not(subject, new X509Certificate(other.cert).subject)
    const hex = fingerprint256.replaceAll(':', '').toLowerCase()
    t.equal(fingerprintOf(cert + other.cert).toString('hex'), hex, 'of the first in the file')
  },
)

t.test('what a CA signs passes the strict checks, for servers and clients', { skip }, async t => {
  const directory = t.testdir()
  const root = opensslAuthority(directory, 'root', P256)
  const below = opensslAuthority(directory, 'below', `${P256} -CA root.pem -CAkey root.key`)
  for (const [name, authority] of Object.entries({
    "the cluster's": await makeAuthority(),
    RSA: opensslAuthority(directory, 'rsa', 'rsa:2048'),
    'P-384': opensslAuthority(directory, 'p384', 'ec -pkeyopt ec_paramgen_curve:P-384'),
    intermediate: { ...below, cert: below.cert + root.cert },
  })) {
    await check(directory, authority)
    writeFileSync(join(directory, 'node.pem'), (await issueCertificate(authority, request)).cert)
    for (const purpose of ['sslserver', 'sslclient']) {
      const line = `verify -x509_strict -purpose ${purpose} -verify_hostname node1.example.com -CAfile ca.pem node.pem`
      t.equal(openssl(directory, line), 'node.pem: OK\n', `${name}, ${purpose}`)
    }
  }
})

t.test('a CA that cannot serve is refused, with the cause', { skip }, async t => {
  const directory = t.testdir()
  const root = opensslAuthority(directory, 'root', P256)
  const damaged = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'
  for (const [authority, message] of [
    [{ ...root, key: (await makeAuthority()).key }, /ca\.key is not the key of .*ca\.pem/],
    [{ cert: root.key, key: root.cert }, /ca\.pem contains no PEM certificate/],
    [{ ...root, cert: root.cert + damaged }, /ca\.pem/],
    [
      await issueCertificate(root, request),
      /ca\.pem as tls\.ca_cert: .*not the certificate of a CA/,
    ],
    [opensslAuthority(directory, 'ed', 'ed25519'), /must be RSA, or ECDSA/],
    [
      opensslAuthority(directory, 'below', `${P256} -CA root.pem -CAkey root.key`),
      /up to the root/,
    ],
  ] as const)
    await t.rejects(check(directory, authority), message)
})
