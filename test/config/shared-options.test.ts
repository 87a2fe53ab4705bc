// What a newcomer is given of a member's options.
import { join } from 'node:path'
import { type ConfigSources, loadConfig } from '../../src/config/index.js'
import { makeAuthority } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

const load = (flags: ConfigSources['flags']) => loadConfig({ file: null, environment: {}, flags })

t.test(
  'shared options give the same values again, and those of one machine stay behind',
  async t => {
    const shared = {
      cluster_id: 7,
      'auth.core': 'open',
      'auth.access_ttl': '90m',
      'auth.password_users': 'admin, ann',
      'http.body_bytes_max': '2MiB',
      'http.hosts': 'ipam.example.com',
      'limits.enabled': false,
      'webhooks.deny': '10.9.0.0/16',
    }
    const own = {
      data_dir: '/srv/ipam',
      listen: '127.0.0.1:9',
      'log.level': 'warn',
    }
    const { sharedOptions } = load({ ...shared, ...own }).config
    const set = Object.entries(sharedOptions).filter(([, value]) => value !== null)
    t.strictSame(set.map(([key]) => key).sort(), Object.keys(shared).sort())
    t.strictSame(
      load(JSON.parse(JSON.stringify(Object.fromEntries(set)))).values,
      load(shared).values,
    )
  },
)

t.test("a default overrides the newcomer's value, but not its own host names", async t => {
  const { sharedOptions } = load({}).config
  t.equal(sharedOptions['history.retention'], null)
  t.equal(sharedOptions['auth.core'], null, 'open by default is not open by choice')
  t.notOk('http.hosts' in sharedOptions)
})

t.test('a newcomer asks for client certificates if the members do', async t => {
  const { cert, key } = await makeAuthority()
  const folder = t.testdir({ 'ca.pem': cert, 'ca.key': key, 'clients.pem': cert })
  const own = { 'tls.ca_cert': join(folder, 'ca.pem'), 'tls.ca_key': join(folder, 'ca.key') }
  const clients = join(folder, 'clients.pem')
  const { sharedOptions } = load({ ...own, 'http.tls.client_ca': clients }).config
  t.equal(sharedOptions['http.tls.client_ca'], clients)
  t.notOk('http.tls.client_ca' in load(own).config.sharedOptions, 'else it keeps its own')
  t.throws(
    () => load({ ...own, 'http.tls.client_ca': join(folder, 'absent.pem') }),
    /absent\.pem/,
    'and is refused without the file',
  )
})
