// Runs the real ansible-inventory with NetBox's plugin. No listed host is contacted.
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startScoped } from '../http/access/scoped.js'
import { t } from '../support/tap.js'

/** Installed by Debian's package `ansible`. */
const COLLECTION = '/usr/lib/python3/dist-packages/ansible_collections/netbox/netbox'
const skip = !existsSync(COLLECTION) && 'ansible is missing'
const TIMEOUT_MS = 300_000

t.setTimeout(TIMEOUT_MS)
t.test('ansible-inventory honours filters and options', { skip, timeout: TIMEOUT_MS }, async t => {
  const { office, make, anna } = await startScoped(t)
  const home = mkdtempSync(join(tmpdir(), 'inventory-'))
  t.teardown(() => rmSync(home, { recursive: true, force: true }))
  const env = {
    ...process.env,
    HOME: home,
    LC_ALL: 'C.UTF-8',
    no_proxy: '127.0.0.1',
    NETBOX_API: office.harness.url,
    NETBOX_TOKEN: await office.token('admin'),
    ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true',
  }
  const hostsWith = async (settings: object) => {
    const file = join(home, 'netbox.yml')
    writeFileSync(file, JSON.stringify({ plugin: 'netbox.netbox.nb_inventory', ...settings }))
    const { stdout, stderr } = await promisify(execFile)(
      'ansible-inventory',
      ['-i', file, '--list'],
      { env },
    )
    t.notMatch(stderr, /WARNING/)
    return JSON.parse(stdout)._meta.hostvars
  }
  await make('networks', { cidr: '2001:db8::/64' })
  await make('zones', { name: 'corp.example', networks: ['10.2.0.0/24', '2001:db8::/64'] })
  const tags = ['prod']
  await make('allocations', { ip: '10.2.0.1', hostname: 'db-1', tags })
  await make('allocations', { ip: '10.2.0.2', hostname: 'db-2', tags: ['prod', 'frozen'] })
  await make('allocations', { ip: '10.2.0.3', hostname: 'db-3', tags })
  await make('allocations', { ip: '2001:db8::3', hostname: 'db-3', tags: ['frozen'] })
  await make('allocations', { ip: '10.2.0.4', hostname: 'web', tags })
  await anna('POST allocations', {
    ip: '10.1.2.1',
    hostname: 'db-1',
    tags,
    description: '{{ 6*7 }}',
  })

  const filtered = await hostsWith({
    query_filters: [
      { tag: 'prod' },
      { tag__n: 'frozen' },
      { name__isw: 'DB' },
      { parent: '10.2.0.0/24' },
    ],
  })
  t.strictSame(Object.keys(filtered), ['db-1.corp.example'])
  t.equal(filtered['db-1.corp.example'].status.value, 'active')
  await t.rejects(
    hostsWith({ query_filters: [{ tag: 'prod' }, { name__regex: '^db' }] }),
    /name__regex/,
  )
  await t.rejects(
    hostsWith({ query_filters: [{ tag__n: ['frozen', 'old'] }] }),
    /repeat\s+the\s+filter/,
  )

  for (const fetch_all of [true, false]) {
    const hosts = await hostsWith({
      fetch_all,
      dns_name: true,
      ansible_host_dns_name: true,
      interfaces: true,
    })
    t.equal(Object.keys(hosts).length, 5)
    t.match(hosts['db-3.corp.example'], {
      ansible_host: 'db-3.corp.example',
      dns_name: 'db-3.corp.example',
      interfaces: [{ ip_addresses: [{ address: '10.2.0.3/24' }, { address: '2001:db8::3/64' }] }],
    })
    t.equal(hosts['db-1'].ansible_host, '10.1.2.1', "a member's unpublished name is not resolved")
    t.notMatch(JSON.stringify(hosts), '{{')
  }
})
