// The manual's examples for OpenTofu, Ansible and Prometheus, run by those programs against a real node.
import { execFile, spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { needs } from '../dns/dig.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { codeBlocks } from './doc-code-blocks.js'
import { startSignedInNode } from './signed-in-node.js'
import { copyProvider } from './tofu-providers.js'
import { until } from './until.js'

const { url, run, token } = await startSignedInNode(t)
const adminToken = await token('-d tools')

async function output(line: string[], cwd: string, variables: object): Promise<string> {
  const [program = '', ...args] = line
  const env = { ...process.env, HOME: cwd, LC_ALL: 'C.UTF-8', ...variables }
  const { stdout, stderr } = await promisify(execFile)(program, args, { cwd, env })
  return stdout + stderr
}

t.test('OpenTofu makes, changes, repairs and destroys a network', needs('tofu'), async t => {
  const directory = temporaryDirectory(t)
  const [example = ''] = codeBlocks('docs/integrate/terraform.md', 'hcl')
  writeFileSync(join(directory, 'main.tf'), example)
  const variables = { TF_VAR_ipam_url: url, TF_VAR_ipam_token: adminToken }
  const tofu = (...args: string[]) => output(['tofu', ...args, '-no-color'], directory, variables)
  const hosts = async (): Promise<{ [name: string]: { ip: string; description: string } }> => {
    const rows: { hostname: string }[] = JSON.parse(await run('list --json'))
    return Object.assign({}, ...rows.map(row => ({ [row.hostname]: row })))
  }
  await tofu('init', `-plugin-dir=${copyProvider(directory, 'mastercard/restapi')}`)
  t.match(await tofu('apply', '-auto-approve'), '3 added, 0 changed, 0 destroyed')
  const { ip } = (await hosts())['web-1'] ?? {}
  t.match(await tofu('output'), `"web-1" = "${ip}"`)
  t.match(await tofu('plan'), 'No changes.')

  writeFileSync(join(directory, 'main.tf'), example.replace('web-1 = "Shop"', 'web-1 = "Blog"'))
  t.match(await tofu('apply', '-auto-approve'), '0 added, 1 changed, 0 destroyed')
  t.match(await hosts(), { 'web-1': { ip, description: 'Blog' } })
  t.match(await tofu('plan'), 'No changes.')

  await run('release web-1')
  t.match(await tofu('plan'), 'Released by hand, and to be replaced: web-1')
  const replace = '-replace=restapi_object.host["web-1"]'
  t.match(await tofu('apply', '-auto-approve', replace), '1 added, 0 changed, 1 destroyed')
  t.same(Object.keys(await hosts()).sort(), ['db-1', 'web-1'])
  t.notMatch(await tofu('plan'), 'Released by hand')

  await run('release db-1')
  t.match(await tofu('destroy', '-auto-approve'), '3 destroyed')
  t.same(JSON.parse(await run('network list --json')), [])
})

t.test('a company has two sites', async () => {
  for (const line of [
    'network add 10.1.0.0/16 --site berlin --tenant acme --status container',
    'network add 10.1.1.0/24 --role servers',
    'network add 2001:db8:1::/64 --site berlin',
    'network add 10.2.0.0/24 --site munich',
    'zone add corp.example --networks 10.0.0.0/8,2001:db8::/32',
    'allocate -n 10.1.1.0/24 --hostname web-1 --tags prod',
    'allocate -n 2001:db8:1::/64 --hostname web-1 --tags prod',
    'allocate -n 10.2.0.0/24 --hostname db-1 --tags prod',
    'allocate -n 10.2.0.0/24 --hostname test-1',
  ])
    await run(line)
})

t.test('Ansible groups and filters the hosts', needs('ansible-inventory'), async t => {
  const directory = temporaryDirectory(t)
  const [example = ''] = codeBlocks('docs/integrate/inventory.md', 'yaml')
  const inventory = async (form: string, key = adminToken, filter = 'tag: prod') => {
    writeFileSync(join(directory, 'netbox.yml'), example.replace('tag: prod', filter))
    const line = ['ansible-inventory', '-i', 'netbox.yml', form]
    const printed = await output(line, directory, { NETBOX_API: url, NETBOX_TOKEN: key })
    t.notMatch(printed, 'WARNING')
    return printed
  }
  const namesIn = (graph: string) =>
    [...new Set(graph.match(/\w[\w-]*(?=\.corp\.example)/g))].sort()
  const graph = await inventory('--graph')
  t.same(namesIn(graph), ['db-1', 'web-1'])
  for (const group of ['sites_berlin', 'device_roles_servers', 'tenants_acme'])
    t.match(graph, `@${group}:\n  |  |--web-1.corp.example\n`)
  t.match(graph, '@tags_prod:')
  t.match(JSON.parse(await inventory('--list'))._meta.hostvars['web-1.corp.example'], {
    ansible_host: '10.1.1.1',
    primary_ip4: '10.1.1.1',
    primary_ip6: '2001:db8:1::1',
  })
  for (const [filter, names] of [
    ['site: munich', ['db-1', 'test-1']],
    ['role: servers', ['web-1']],
    ['tenant: acme', ['web-1']],
  ] as const)
    t.same(namesIn(await inventory('--graph', adminToken, filter)), names, filter)
  const narrowed = await token('--scope 10.2.0.0/24 --level view')
  t.same(namesIn(await inventory('--graph', narrowed)), ['db-1'])
})

t.test('Prometheus discovers the hosts, and contacts none', needs('prometheus'), async t => {
  const directory = temporaryDirectory(t)
  const [, example = ''] = codeBlocks('docs/integrate/inventory.md', 'yaml')
  const config = example.replace('http://ipam-1:8080', url).replace('/etc/prometheus', directory)
  writeFileSync(join(directory, 'ipam-token'), adminToken)
  const configFile = join(directory, 'prometheus.yml')
  writeFileSync(configFile, `${config}      - { action: drop, source_labels: [job], regex: .* }\n`)
  const [port] = await freePorts(1)
  const args = [`--config.file=${configFile}`, `--storage.tsdb.path=${directory}/data`]
  const child = spawn('prometheus', [...args, `--web.listen-address=127.0.0.1:${port}`], {
    stdio: 'ignore',
  })
  const ended = new Promise(resolve => child.once('exit', resolve))
  type Targets = { activeTargets: object[]; droppedTargets: { discoveredLabels: object }[] }
  let targets: Targets = { activeTargets: [], droppedTargets: [] }
  try {
    await until('Prometheus has asked', async () => {
      const response = await fetch(`http://127.0.0.1:${port}/api/v1/targets`).catch(() => null)
      if (response?.ok) targets = ((await response.json()) as { data: Targets }).data
      return targets.droppedTargets.length > 0
    })
  } finally {
    child.kill('SIGKILL')
    await ended
  }
  t.same(targets.activeTargets, [])
  const labels = targets.droppedTargets.map(target => target.discoveredLabels)
  t.equal(labels.length, 3)
  t.match(
    labels.find(one => Object.values(one).includes('10.1.1.1')),
    {
      __meta_netbox_site_slug: 'berlin',
      __meta_netbox_role_slug: 'servers',
      __meta_netbox_family: '4',
      __meta_netbox_full_name: 'web-1.corp.example',
    },
  )
})
