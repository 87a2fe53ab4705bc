// Mistakes in the options of identity providers are reported at the start, and their secrets are never printed.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatEffectiveConfig, loadConfig } from '../../src/config/index.js'
import { t } from '../support/tap.js'

type Environment = { readonly [name: string]: string | undefined }
const load = (environment: Environment) => loadConfig({ file: null, environment, flags: {} })

const directory = t.testdir({
  secret: 'from the file \n',
  empty: '\n',
  'claims.yaml':
    'auth: {oidc: {required_claims: {hd: [a.example, b.example], "https://a.example/x": {paid: true}}}}',
  'blank.yaml': 'auth: {oidc: {required_claims: {hd: }}}',
})
const both = {
  IPAM_HTTP_PUBLIC_URL: 'https://ipam.example.com',
  IPAM_AUTH_OIDC_ISSUER: 'https://login.example.com/staff',
  IPAM_AUTH_OIDC_CLIENT_ID: 'ipam',
  IPAM_AUTH_OIDC_CLIENT_SECRET_FILE: join(directory, 'secret'),
  IPAM_AUTH_LDAP_URL: 'ldaps://ldap.example.com',
  IPAM_AUTH_LDAP_BIND_DN: 'cn=ipam',
  IPAM_LDAP_BIND_PASSWORD: 'from the variable',
  IPAM_AUTH_LDAP_USER_BASE: 'ou=people',
  IPAM_AUTH_ROLES_ADMIN: 'Domain Admins, ipam-admins',
}

t.test('without options there is no provider', async t => {
  t.match(load({}).config.providers, { oidc: null, ldap: null, rules: { passwordUsers: null } })
})

t.test('secrets come from a file or a variable, and --check prints neither', async t => {
  const { config, values } = load(both)
  t.equal(config.providers.oidc?.clientSecret.value, 'from the file ')
  t.equal(config.providers.oidc?.label, 'login.example.com')
  t.equal(config.providers.ldap?.searcher?.password.value, 'from the variable')
  t.same(config.providers.rules.roleGroups.admin, ['Domain Admins', 'ipam-admins'])
  t.notMatch(formatEffectiveConfig(values), /from the/)
})

t.test('required claims are one mapping, in the file or in a variable', async t => {
  const fromFile = (name: string) =>
    loadConfig({ file: join(directory, name), environment: both, flags: {} })
  const { config, values } = fromFile('claims.yaml')
  const expected = { hd: ['a.example', 'b.example'], 'https://a.example/x': { paid: ['true'] } }
  t.same(config.providers.oidc?.requiredClaims, expected)
  writeFileSync(join(directory, 'printed.yaml'), formatEffectiveConfig(values))
  t.same(fromFile('printed.yaml').config.providers.oidc?.requiredClaims, expected)
  t.throws(() => fromFile('blank.yaml'), /required_claims.hd needs exact values/)
  const { oidc } = load({ ...both, IPAM_AUTH_OIDC_REQUIRED_CLAIMS: '[{hd: a.example}]' }).config
    .providers
  t.same(oidc?.requiredClaims, { hd: ['a.example'] })
})

t.test('a mistake is refused with the name of the option', async t => {
  const mistakes: [Environment, RegExp][] = [
    [{ IPAM_AUTH_OIDC_ISSUER: undefined }, /auth.oidc.issuer is needed/],
    [{ IPAM_AUTH_OIDC_ISSUER: 'http://login.example.com' }, /issuer must be an https URL/],
    [{ IPAM_AUTH_OIDC_CLIENT_ID: '' }, /auth.oidc.client_id is needed/],
    [{ IPAM_AUTH_OIDC_SCOPES: 'profile' }, /auth.oidc.scopes must contain openid/],
    [{ IPAM_HTTP_PUBLIC_URL: undefined }, /http.public_url is needed for OpenID Connect/],
    [{ IPAM_AUTH_OIDC_CLIENT_SECRET_FILE: undefined }, /or IPAM_OIDC_CLIENT_SECRET is needed/],
    [{ IPAM_AUTH_OIDC_CLIENT_SECRET_FILE: join(directory, 'empty') }, /secret_file .* is empty/],
    [{ IPAM_AUTH_OIDC_CLIENT_SECRET_FILE: join(directory, 'none') }, /cannot read auth.oidc/],
    [{ IPAM_AUTH_OIDC_SUBJECT_CLAIM: '' }, /auth.oidc.subject_claim is needed/],
    [{ IPAM_AUTH_OIDC_REQUIRED_CLAIMS: '[{}]' }, /required_claims needs exact values/],
    [{ IPAM_AUTH_OIDC_REQUIRED_CLAIMS: '[{hd: []}]' }, /required_claims.hd needs exact values/],
    [{ IPAM_AUTH_OIDC_REQUIRED_CLAIMS: '[{a: b}, {c: d}]' }, /required_claims must be one mapping/],
    [{ IPAM_AUTH_LDAP_DOMAINS: 'CORP\\' }, /auth.ldap.domains must list names such as CORP/],
    [{ IPAM_AUTH_LDAP_URL: 'ldap.example.com' }, /auth.ldap.url must be like/],
    [{ IPAM_AUTH_LDAP_USER_BASE: undefined }, /auth.ldap.user_base is needed/],
    [{ IPAM_LDAP_BIND_PASSWORD: '' }, /or IPAM_LDAP_BIND_PASSWORD is needed/],
    [{ IPAM_AUTH_LDAP_USER_FILTER: '(uid=anna)' }, /user_filter must .* contains {username}/],
    [{ IPAM_AUTH_LDAP_GROUP_FILTER: '(&(member={dn})' }, /group_filter must be a filter/],
    [{ IPAM_AUTH_LDAP_CA_FILE: join(directory, 'secret') }, /contains no PEM certificate/],
    [{ IPAM_AUTH_DEFAULT_ROLE: 'admin' }, /must be member or user or manager/],
  ]
  for (const [changes, message] of mistakes) t.throws(() => load({ ...both, ...changes }), message)
})
