// Runs a node with the manual's settings for Active Directory against Samba as a domain controller.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { needsLab } from '../dhcp/lab.js'
import { type Daemon, makeCluster, projectRoot } from '../support/processes.js'
import { DOMAIN_DN, noSamba, passwordLine, startSamba } from '../support/samba.js'
import { t } from '../support/tap.js'
import {
  checkLogged,
  killOnTeardown,
  logOf,
  temporaryDirectory,
} from '../system/cluster-of-three.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'

const PASSWORD = 'Pässword-of-people-1'
const NORMAL_ACCOUNT = 'userAccountControl: 512'
const skip = noSamba || needsLab('ldapmodify').skip

const userDn = (name: string): string => `cn=${name},cn=Users,${DOMAIN_DN}`
const groupDn = (name: string): string => `cn=${name},ou=groups,${DOMAIN_DN}`
const user = (name: string, ...lines: string[]): string =>
  [
    `dn: ${userDn(name)}`,
    'objectClass: user',
    `sAMAccountName: ${name}`,
    passwordLine(PASSWORD),
    ...lines,
  ].join('\n')
const group = (name: string, member: string, ...lines: string[]): string =>
  [`dn: ${groupDn(name)}`, 'objectClass: group', `member: ${member}`, ...lines].join('\n')

const ENTRIES = [
  `dn: ou=groups,${DOMAIN_DN}\nobjectClass: organizationalUnit`,
  user('ipam', NORMAL_ACCOUNT),
  user('anna', NORMAL_ACCOUNT, 'userPrincipalName: anna.berg@example.com'),
  user('ben', NORMAL_ACCOUNT, 'userPrincipalName: ben@corp.example'),
  user('carl', NORMAL_ACCOUNT, 'userPrincipalName: carl@example.com'),
  user('disabled', 'userAccountControl: 514'),
  user('expired', NORMAL_ACCOUNT, 'accountExpires: 130000000000000000'),
  user('newcomer', NORMAL_ACCOUNT, 'pwdLastSet: 0'),
  `dn: cn=pc,cn=Computers,${DOMAIN_DN}\nobjectClass: computer\nsAMAccountName: pc$\nuserAccountControl: 4096\n${passwordLine(PASSWORD)}`,
  group('operators', userDn('anna')),
  group('network-team', groupDn('operators')),
  // A distribution list, and a name that a replication conflict leaves behind.
  group('ipam-admins', userDn('anna'), 'groupType: 2'),
  group('Printers\\0ACNF:0b7c5a52-6a0e-4b53-9d0c-3f1f6f1d2e44', userDn('anna')),
]

function settingsOfManual(): string {
  const page = readFileSync(join(projectRoot(), 'docs/operate/ldap.md'), 'utf8')
  const [, settings] = /## Connect Active Directory\n.*?```yaml\n(.*?)```/s.exec(page) ?? []
  if (settings === undefined) throw new Error('the manual has no settings for Active Directory')
  return settings
}

t.test("the manual's settings for Active Directory", { skip, timeout: 300_000 }, async t => {
  const directory = temporaryDirectory(t)
  const { host, url, ca, modify } = await startSamba(t, directory)
  await modify(...ENTRIES)
  const passwordFile = join(directory, 'ldap.password')
  writeFileSync(passwordFile, `${PASSWORD}\n`)
  const environment = {
    IPAM_AUTH_LDAP_URL: url,
    IPAM_AUTH_LDAP_CA_FILE: ca,
    IPAM_AUTH_LDAP_BIND_PASSWORD_FILE: passwordFile,
    IPAM_AUTH_ROLES_ADMIN: 'ipam-admins',
    IPAM_AUTH_ROLES_MANAGER: 'network-team',
    IPAM_AUTH_DEFAULT_ROLE: 'user',
    IPAM_AUTH_PROVIDER_TIMEOUT: '60s',
    IPAM_LIMITS_ENABLED: 'false',
  }
  const site = { address: '127.0.0.1', wrapper: host.wrapper, forward: host.forward.bind(host) }
  const daemons = await makeCluster({ directory, nodes: 1, environment, sites: [site] })
  appendFileSync(join(directory, 'cluster.yaml'), settingsOfManual())
  killOnTeardown(t, daemons)
  const daemon = daemons[0] as Daemon
  daemon.start()
  await daemon.ready()
  const signIn = async (username: string, password = PASSWORD) => {
    const request = { method: 'POST', body: { username, password } }
    const { status, body } = await call(daemon.url, '/api/v1/session', request)
    const { user } = body as { user?: { username: string; role: string } }
    return { status, body, name: user?.username, role: user?.role }
  }
  await until('the node accepts sign-ins', async () => (await signIn('ben')).status === 200)

  await t.test('every form of a name reaches the same user', async t => {
    for (const name of [
      'CORP\\anna',
      'anna',
      'corp\\ANNA',
      'anna@corp.example',
      'Anna.Berg@example.com',
    ])
      t.match(await signIn(name), { status: 200, name: /^anna$/ }, name)
    t.equal((await signIn('ben@corp.example')).name, 'ben')
    for (const name of ['OTHER\\anna', 'anna@other.example', 'CORP\\', 'CORP\\*', '@corp.example'])
      t.equal((await signIn(name)).status, 401, name)
  })

  await t.test('only people sign in, and only security groups count', async t => {
    t.equal((await signIn('anna')).role, 'manager', 'through a nested group')
    await checkLogged(t, daemon, /"unusable":\{"count":1,"first":\["Printers\\nCNF:/)
    t.equal((await signIn('pc$')).status, 401)
  })

  await t.test("the log has the directory's reason, and the client does not", async t => {
    const wrongPassword = await signIn('ben', 'wrong')
    t.equal(wrongPassword.status, 401)
    const reasons = {
      disabled: 'the account is disabled',
      expired: 'the account has expired',
      newcomer: 'the password must be changed',
    }
    for (const [name, reason] of Object.entries(reasons)) {
      t.same(await signIn(name), wrongPassword, name)
      await checkLogged(t, daemon, new RegExp(`CN=${name},.*${reason}`))
    }
  })

  await t.test('all forms of a name share one limit on failures', async t => {
    const names = ['carl', 'CORP\\carl', 'carl@corp.example', 'carl@example.com', 'corp\\Carl']
    for (const name of names) t.equal((await signIn(name, 'wrong')).status, 401, name)
    for (const name of names) t.equal((await signIn(name)).status, 429, name)
  })

  await t.test('the bind password is rotated without a restart', async t => {
    const next = 'The-next-password-2'
    await modify(
      `dn: ${userDn('ipam')}\nchangetype: modify\nreplace: unicodePwd\n${passwordLine(next)}`,
    )
    t.equal((await signIn('anna')).status, 424)
    writeFileSync(passwordFile, `${next}\n`)
    daemon.signal('SIGHUP')
    await checkLogged(t, daemon, /new secret of the identity provider in use/)
    t.equal((await signIn('anna')).status, 200)
    for (const secret of [PASSWORD, next]) t.notMatch(logOf(daemon), secret)
  })
})
