// Runs Debian's OpenLDAP server on loopback, with TLS, a few people and nested groups.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { until } from '../system/until.js'
import { newAuthority, writeCertificates } from './certificates.js'
import { freePorts } from './processes.js'

const SLAPD = '/usr/sbin/slapd'
const BASE = 'dc=example,dc=com'
const SEARCHER = { dn: `cn=ipam,${BASE}`, password: 'password of the searcher' }

/** The reason to skip, or false. */
export const noSlapd =
  !(existsSync(SLAPD) && spawnSync('ldapmodify', ['-VV']).status === 0) &&
  'no OpenLDAP is installed (Debian: apt install slapd ldap-utils)'

export const passwordOf = (uid: string): string => `pässword of ${uid}`
export const personDn = (uid: string): string => `uid=${uid},ou=people,${BASE}`
export const groupDn = (name: string): string => `cn=${name},ou=groups,${BASE}`

const person = (uid: string) =>
  `dn: ${personDn(uid)}\nobjectClass: inetOrgPerson\ncn: ${uid}\nsn: ${uid}\nmail: ${uid}@example.com\n` +
  `userPassword:: ${Buffer.from(passwordOf(uid)).toString('base64')}`
const group = (name: string, ...members: string[]) =>
  [`dn: ${groupDn(name)}\nobjectClass: groupOfNames`, ...members.map(dn => `member: ${dn}`)].join(
    '\n',
  )

/** `lena` is in `servers` through two other groups, which also form a circle with it. */
const ENTRIES = [
  `dn: ${BASE}\nobjectClass: domain`,
  ...['people', 'groups'].map(name => `dn: ou=${name},${BASE}\nobjectClass: organizationalUnit`),
  ...['lena', 'mark', 'nora', 'admin', 'otto', 'paul(ext)'].map(person),
  group('linux', personDn('lena'), groupDn('servers')),
  group('unix (all)', groupDn('linux')),
  group('servers', groupDn('unix (all)')),
  group('network', ...['mark', 'admin', 'otto', 'paul(ext)'].map(personDn)),
]

export type Slapd = Awaited<ReturnType<typeof startSlapd>>

/** It is stopped when the test ends. */
export async function startSlapd(t: Test, directory: string) {
  const data = join(directory, 'ldap')
  mkdirSync(data)
  const { cert, key, ca } = writeCertificates(data, newAuthority('directory')())
  const configuration = join(data, 'slapd.conf')
  const lines = [
    ...['core', 'cosine', 'inetorgperson'].map(name => `include /etc/ldap/schema/${name}.schema`),
    ...['modulepath /usr/lib/ldap', 'moduleload back_mdb'],
    ...[`TLSCertificateFile ${cert}`, `TLSCertificateKeyFile ${key}`, 'security tls=1'],
    // As Active Directory does, it reports success for a name with an empty password.
    'allow bind_anon_dn',
    ...['database mdb', `suffix ${BASE}`, `directory ${data}`, 'dbnosync'],
    ...[`rootdn ${SEARCHER.dn}`, `rootpw "${SEARCHER.password}"`, 'access to * by * auth'],
  ]
  writeFileSync(configuration, `${lines.join('\n')}\n`)
  execFileSync(SLAPD, ['-T', 'add', '-f', configuration], { input: `${ENTRIES.join('\n\n')}\n` })
  const [tlsPort, plainPort] = await freePorts(2)
  const [url, startTlsUrl] = [`ldaps://127.0.0.1:${tlsPort}`, `ldap://127.0.0.1:${plainPort}`]
  const child = spawn(SLAPD, ['-d', '0', '-f', configuration, '-h', `${url} ${startTlsUrl}`], {
    stdio: 'ignore',
  })
  t.teardown(() => void child.kill('SIGKILL'))
  const modify = (ldif: string) =>
    execFileSync('ldapmodify', ['-x', '-H', url, '-D', SEARCHER.dn, '-w', SEARCHER.password], {
      input: ldif,
      stdio: 'pipe',
      env: { ...process.env, LDAPTLS_CACERT: ca },
    })
  await until('slapd answers', async () => modify(''))
  /** The options of a node that trusts it. */
  const environment = {
    IPAM_AUTH_LDAP_URL: url,
    IPAM_AUTH_LDAP_CA_FILE: ca,
    IPAM_AUTH_LDAP_BIND_DN: SEARCHER.dn,
    IPAM_LDAP_BIND_PASSWORD: SEARCHER.password,
    IPAM_AUTH_LDAP_USER_BASE: `ou=people,${BASE}`,
    IPAM_AUTH_LDAP_GROUP_BASE: `ou=groups,${BASE}`,
  }
  return { environment, startTlsUrl, modify, signal: (name: NodeJS.Signals) => child.kill(name) }
}
