// What a newcomer is given of a member's options.
import t from 'tap'
import { type ConfigSources, loadConfig } from '../../src/config/index.js'

const load = (flags: ConfigSources['flags']) => loadConfig({ file: null, environment: {}, flags })

t.test(
  'shared options give the same values again, and those of one machine stay behind',
  async t => {
    const shared = {
      cluster_id: 7,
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
      'auth.core': 'open',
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
  t.notOk('http.hosts' in sharedOptions)
})
