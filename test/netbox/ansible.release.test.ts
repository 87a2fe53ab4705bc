// Runs Ansible's netbox.netbox modules against the NetBox-compatible API. Each must create its object, change nothing
// on a second run, and delete the object. With --check it must only report what it would do.
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type NetBoxHarness, startNetBox } from '../http/netbox/netbox.js'
import { t } from '../support/tap.js'

/** Installed by Debian's package `ansible`. */
const COLLECTION = '/usr/lib/python3/dist-packages/ansible_collections/netbox/netbox'
const skipReason = !existsSync(COLLECTION) && 'ansible is missing'

type Task = readonly [module: string, data: object, extraOptions?: object]

const tags = ['Blue']
const tenant = 'Acme'

/** In dependency order: an object may refer to those before it. */
const objects: readonly Task[] = [
  ['tag', { name: 'Blue', color: '2196f3', description: 'Ours' }],
  ['tenant', { name: tenant, description: 'Anvils', tags }],
  ['site', { name: 'HQ', status: 'Planned', tenant, physical_address: '1 Main St', tags }],
  ['ipam_role', { name: 'Servers', weight: 10 }],
  ['rir', { name: 'RFC 1918', is_private: true }],
  ['custom_field', { name: 'floor', content_types: ['ipam.prefix'], type: 'integer' }],
  ['route_target', { name: '65000:100', tenant }],
  ['vrf', { name: 'Mgmt', rd: '65000:1', tenant, tags, import_targets: ['65000:100'] }],
  ['asn', { asn: 65001, rir: 'RFC 1918', tenant, description: 'Berlin' }],
  ['aggregate', { prefix: '10.0.0.0/8', rir: 'RFC 1918', date_added: '2026-03-01', tags }],
  [
    'vlan_group',
    { name: 'Campus LAN', min_vid: 10, max_vid: 99, scope_type: 'dcim.site', scope: 'HQ' },
  ],
  [
    'vlan',
    {
      ...{ vid: 30, name: 'web', vlan_group: 'Campus LAN', site: 'HQ', tenant, tags },
      ...{ status: 'Reserved', vlan_role: 'Servers' },
    },
  ],
  [
    'prefix',
    {
      ...{ prefix: '10.20.0.0/24', vrf: 'Mgmt', site: 'HQ', tenant, tags, status: 'Reserved' },
      ...{ prefix_role: 'Servers', vlan: { name: 'web', site: 'HQ' }, is_pool: true },
      ...{ description: 'Web servers', comments: 'Ask first', custom_fields: { floor: 3 } },
    },
  ],
  [
    'ip_address',
    {
      ...{ address: '10.20.0.7/24', vrf: 'Mgmt', tenant, tags, status: 'Reserved', role: 'VIP' },
      ...{ dns_name: 'web-1.example.com', description: 'Front' },
    },
  ],
]

/** Tasks that take the next free address or prefix, so every run creates a new one. */
const nextAvailable: readonly Task[] = [
  ['ip_address', { prefix: '10.20.0.0/24', vrf: 'Mgmt', dns_name: 'new-1' }, { state: 'new' }],
  ['prefix', { parent: '10.0.0.0/8', prefix_length: 24 }, { first_available: true }],
]
const createdByNextAvailable: readonly Task[] = [
  // With is_pool, the prefix hands out its first address too.
  ['ip_address', { address: '10.20.0.0/24', vrf: 'Mgmt' }],
  ['prefix', { prefix: '10.0.0.0/24' }],
]

/** Ansible's result for one task. If it failed, `msg` says why. */
type TaskResult = { readonly changed: boolean; readonly failed?: boolean; readonly msg: string }
type PlayResult = { readonly tasks: readonly { hosts: { localhost: TaskResult } }[] }

type Step = { readonly task: Task; readonly state: 'present' | 'absent'; readonly check?: boolean }

/**
 * Runs one playbook with a play for each list of steps. Ansible packs each module once per playbook, which is slow.
 * @returns for each play, the messages of the tasks that report a change
 * @throws Error if a task fails
 */
async function runPlays(
  { url, token }: NetBoxHarness,
  plays: readonly (readonly Step[])[],
): Promise<string[][]> {
  const taskOf = ({ task: [module, data, extraOptions], state, check = false }: Step) => ({
    name: module,
    check_mode: check,
    [`netbox.netbox.netbox_${module}`]: {
      ...{ netbox_url: url, netbox_token: token, state, data, ...extraOptions },
    },
  })
  const playOptions = { hosts: 'localhost', connection: 'local', gather_facts: false }
  const playbook = plays.map(steps => ({ ...playOptions, tasks: steps.map(taskOf) }))
  const directory = mkdtempSync(join(tmpdir(), 'playbook-'))
  const file = join(directory, 'playbook.json')
  writeFileSync(file, JSON.stringify(playbook))
  try {
    const output = await run(file, directory)
    return JSON.parse(output.slice(output.indexOf('{'))).plays.map(changesIn)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

function run(playbook: string, home: string): Promise<string> {
  const env = {
    ...process.env,
    HOME: home,
    ANSIBLE_STDOUT_CALLBACK: 'json',
    // These only make Ansible faster.
    ANSIBLE_PIPELINING: 'true',
    ANSIBLE_MODULE_COMPRESSION: 'ZIP_STORED',
  }
  return new Promise(resolve => {
    const options = ['-i', 'localhost,', playbook]
    // Ignore the exit code: the output says which task failed and why.
    execFile('ansible-playbook', options, { env }, (_, stdout, stderr) => resolve(stdout || stderr))
  })
}

function changesIn({ tasks }: PlayResult): string[] {
  const all = tasks.map(({ hosts }) => hosts.localhost)
  const failed = all.find(result => result.failed)
  if (failed !== undefined) throw new Error(JSON.stringify(failed.msg))
  return all.filter(({ changed }) => changed).map(({ msg }) => msg)
}

t.test('a playbook creates, reruns, dry-runs and deletes', { skip: skipReason }, async t => {
  const netbox = await startNetBox(t)
  const present = (task: Task): Step => ({ task, state: 'present' })
  const absent = (task: Task): Step => ({ task, state: 'absent' })
  const backwards = [...objects].reverse()
  const dryRunDeletes = backwards.map(task => ({ ...absent(task), check: true }))
  const [created = [], rerun, deleted = []] = await runPlays(netbox, [
    [...objects, ...nextAvailable].map(present),
    [...dryRunDeletes, ...objects.map(present)],
    [...createdByNextAvailable, ...backwards].map(absent),
  ])

  t.equal(created.length, objects.length + nextAvailable.length, created.join(', '))
  t.strictSame(created.slice(-2), ['ip_address 10.20.0.0/24 created', 'prefix 10.0.0.0/24 created'])

  const removable = created.slice(0, objects.length).reverse()
  t.strictSame(
    rerun,
    removable.map(message => message.replace('created', 'deleted')),
    'existing objects are unchanged, and --check only reports what it would delete',
  )

  t.equal(deleted.length, objects.length + createdByNextAvailable.length, deleted.join(', '))
})
