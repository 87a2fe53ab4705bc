// The LDAP client against OpenLDAP: both kinds of TLS, nested groups, and a directory that is set up wrongly or fails.

import { LdapDirectory } from '../../src/auth/index.js'
import { type LdapOptions, subjectOf } from '../../src/auth/providers/ldap-directory.js'
import { loadConfig } from '../../src/config/index.js'
import { isFailure } from '../../src/lib/index.js'
import { newAuthority } from '../support/certificates.js'
import { noSlapd, passwordOf, personDn, startSlapd } from '../support/slapd.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

t.test("objectGUID is written as Active Directory's tools write it", async t => {
  const objectGUID = Buffer.from('33221100554477668899aabbccddeeff', 'hex')
  t.equal(
    subjectOf({ dn: 'cn=a', entryUUID: [], objectGUID }),
    '00112233-4455-6677-8899-aabbccddeeff',
  )
  t.throws(() => subjectOf({ dn: 'cn=a', entryUUID: [] }), /cn=a shows no entryUUID or objectGUID/)
})

t.test('a directory', { skip: noSlapd }, async t => {
  const slapd = await startSlapd(t, temporaryDirectory(t))
  const { ldap } = loadConfig({ file: null, environment: slapd.environment, flags: {} }).config
    .providers
  const open = (changes: Partial<LdapOptions>) =>
    LdapDirectory.open({ ...(ldap as LdapOptions), timeoutMs: 30_000, ...changes })
  const signIn = async (
    changes: Partial<LdapOptions>,
    name: string,
    password = passwordOf(name),
  ) => {
    const directory = await open(changes)
    const entry = await directory.find(name)
    const verified = entry && (await directory.verify(entry, password))
    return isFailure(verified) ? null : verified
  }

  for (const url of [slapd.environment.IPAM_AUTH_LDAP_URL, slapd.startTlsUrl]) {
    const lena = await signIn({ url }, 'lena')
    t.match(
      lena,
      {
        username: 'lena',
        email: 'lena@example.com',
        identity: { issuer: 'ldap', subject: /^[0-9a-f-]{36}$/ },
      },
      url,
    )
    t.same(lena?.groups, ['linux', 'unix (all)', 'servers'], 'nested groups, in a circle')
    for (const ca of [null, newAuthority('another')().ca])
      await t.rejects(signIn({ url, ca }, 'lena'), {
        code: 'provider-unreachable',
        message: /certificate/,
      })
  }
  t.same((await signIn({}, 'paul(ext)'))?.groups, ['network'], 'parentheses in a name and a DN')
  for (const password of ['', 'wrong', '\0'])
    t.equal(await signIn({}, 'lena', password), null, `the password ${JSON.stringify(password)}`)
  for (const name of ['', '*', 'len*', 'lena)(uid=*', '*)(uid=lena', '\\6cena', "$'", 'lena\0'])
    t.equal(await signIn({}, name, passwordOf('lena')), null, `the name ${JSON.stringify(name)}`)

  slapd.modify(`dn: ${personDn('mark')}\nchangetype: modify\nadd: mail\nmail: nora@corp.example\n`)
  const withDomain = await open({
    userFilter: '(|(uid={username})(mail={username}))',
    domains: ['corp.example'],
  })
  t.equal((await withDomain.find('lena@CORP.example'))?.username, 'lena')
  t.equal((await withDomain.find('nora@corp.example'))?.username, 'mark', 'the name as typed wins')

  const mistakes: [Partial<LdapOptions>, RegExp][] = [
    [{ userFilter: '(|(uid={username})(uid=mark))' }, /^both uid=\w+,.* match$/],
    [{ userBase: 'ou=nobody,dc=example,dc=com' }, /NoSuchObject/],
    [
      { searcher: { dn: 'cn=ipam,dc=example,dc=com', password: { value: 'old' } } },
      /password of cn=ipam/,
    ],
  ]
  for (const [changes, message] of mistakes)
    await t.rejects(signIn(changes, 'lena'), { code: 'provider-refused', message })

  slapd.signal('SIGSTOP')
  for (const url of [slapd.environment.IPAM_AUTH_LDAP_URL, slapd.startTlsUrl])
    await t.rejects(signIn({ url, timeoutMs: 100 }, 'lena'), {
      code: 'provider-unreachable',
      message: /timeout/,
    })
  slapd.signal('SIGKILL')
  await t.rejects(signIn({}, 'lena'), { code: 'provider-unreachable' })
})
