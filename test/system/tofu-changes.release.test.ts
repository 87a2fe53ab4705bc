// OpenTofu's `restapi` and `dns` providers can change and destroy what they created, with the examples of the manual.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { dig, needs } from '../dns/dig.js'
import { create, startDnsNodes } from '../dns/nodes.js'
import { addKey, KEY_BODY } from '../dns/update/update-client.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { codeBlocks } from './doc-code-blocks.js'
import { call } from './http.js'
import { startSignedInNode } from './signed-in-node.js'
import { copyProvider } from './tofu-providers.js'

const ZONE = 'lab.example'
const [basicExample = '', cidrExample = '', dnsExample = ''] = codeBlocks(
  'docs/integrate/terraform.md',
  'hcl',
)

t.setTimeout(300_000)

function openProject(t: Test, provider: string, variables: object) {
  const cwd = temporaryDirectory(t)
  const mirror = copyProvider(cwd, provider)
  const env = { ...process.env, HOME: cwd, ...variables }
  const tofu = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)('tofu', [...args, '-no-color'], { cwd, env })).stdout
  const apply = async (configuration: string): Promise<string> => {
    writeFileSync(join(cwd, 'main.tf'), configuration)
    await tofu('init', `-plugin-dir=${mirror}`)
    return tofu('apply', '-auto-approve')
  }
  return { tofu, apply }
}

t.test('restapi edits a host and a subnet that it placed by CIDR', needs('tofu'), async t => {
  const { url, run, token } = await startSignedInNode(t)
  await run('network add 10.8.0.0/16')
  const variables = { TF_VAR_ipam_url: url, TF_VAR_ipam_token: await token('-d tofu') }
  const { tofu, apply } = openProject(t, 'mastercard/restapi', variables)
  const example = basicExample.slice(0, basicExample.indexOf('resource ')) + cidrExample
  t.match(await apply(example), '2 added, 0 changed, 0 destroyed')
  t.match(await tofu('plan'), 'No changes.')
  const [{ id, ip }] = JSON.parse(await run('list --json'))

  t.match(await apply(example.replaceAll('Office', 'Lobby')), '0 added, 2 changed, 0 destroyed')
  t.match(JSON.parse(await run('list --json')), [{ id, ip, description: 'Lobby' }])
  t.match(await run('network list --json'), 'Lobby')
  t.match(await tofu('plan'), 'No changes.')
  t.match(await tofu('destroy', '-auto-approve'), '2 destroyed')
})

t.test('dns applies, plans without changes, and destroys', needs('tofu', 'dig'), async t => {
  const [node] = await startDnsNodes(t, 1)
  await create(node.url, 'networks', { cidr: '10.7.0.0/24' })
  await create(node.url, 'zones', { name: ZONE, networks: ['10.7.0.0/24'], ttl: 300 })
  await create(node.url, 'allocations', { ip: '10.7.0.1', hostname: 'web-1' })
  await addKey(node.url, ZONE, { name: 'terraform' })
  const { tofu, apply } = openProject(t, 'hashicorp/dns', {
    TF_VAR_dns_server: node.host,
    TF_VAR_dns_port: String(node.port),
    TF_VAR_dns_secret: KEY_BODY.secret,
  })
  const answer = async (question: string) => (await dig(node, `${question} +short`)).text.trim()
  const example = `${dnsExample}
    resource "dns_a_record_set" "host" {
      zone      = "${ZONE}."
      name      = "web-1"
      addresses = ["10.7.0.1"]
      ttl       = 300
    }`
  t.match(await apply(example), '4 added, 0 changed, 0 destroyed')
  t.equal(await answer(`${ZONE} MX`), '10 aspmx.mail.example.')
  t.match(await tofu('plan'), 'No changes.')

  const edited = example.replace('10.7.0.80', '10.7.0.81').replace('= 300', '= 30')
  t.match(await apply(edited), '1 added, 1 changed, 1 destroyed')
  t.equal(await answer(`shop.apps.${ZONE}`), '10.7.0.81')
  t.match(await tofu('plan'), 'dns_a_record_set.host must be replaced', 'the host keeps its TTL')

  t.match(await tofu('destroy', '-auto-approve'), '4 destroyed')
  t.same((await call(node.url, `/api/v1/zones/${ZONE}/records`)).body, [])
  t.equal(await answer(`web-1.${ZONE}`), '10.7.0.1')
})
