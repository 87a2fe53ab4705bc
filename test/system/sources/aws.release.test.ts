// An AWS account as an import source: the real AWS CLI lists the networks of the emulator moto for a real node.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import type { Api } from '../../../src/client/types/index.js'
import { needs } from '../../dns/dig.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../cluster-of-three.js'
import { codeBlocks } from '../doc-code-blocks.js'
import { startSignedInNode } from '../signed-in-node.js'
import { copyProvider } from '../tofu-providers.js'
import { until } from '../until.js'
import { inAccount, noMoto, startMoto } from './moto.js'
import { importIdIn, PlanClient } from './plan.js'

async function start(t: Test) {
  const [cloud, node] = await Promise.all([startMoto(t), startSignedInNode(t)])
  const directory = temporaryDirectory(t)
  const client = new PlanClient(node.url, directory, await node.token('-d sync'))
  /** The command that imports the cloud's current listing. */
  const syncLine = async (flags = ''): Promise<string> =>
    `import ${(await cloud.saveListing()).join(' ')} --source aws --yes ${flags}`.trim()
  return { cloud, client, directory, syncLine }
}

const RESOURCES = `
resource "restapi_object" "vpc" {
  path                    = "/api/v1/networks"
  data                    = jsonencode({ parent = "10.64.0.0/12", prefix_length = 20 })
  ignore_server_additions = true
}

resource "restapi_object" "subnet" {
  path                    = "/api/v1/networks"
  data                    = jsonencode({ parent = restapi_object.vpc.id, prefix_length = 24 })
  ignore_server_additions = true
}
`

/** Prepares OpenTofu with the manual's provider settings and these resources. */
async function prepareTofu(directory: string, { environment }: PlanClient) {
  const [example = ''] = codeBlocks('docs/integrate/terraform.md', 'hcl')
  const settings = example.slice(0, example.indexOf('resource "'))
  writeFileSync(join(directory, 'main.tf'), settings + RESOURCES)
  const env = {
    PATH: process.env.PATH,
    HOME: directory,
    TF_VAR_ipam_url: environment.IPAM_SERVER,
    TF_VAR_ipam_token: environment.IPAM_API_TOKEN,
  }
  const tofu = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)('tofu', [...args, '-no-color'], { cwd: directory, env })).stdout
  await tofu('init', `-plugin-dir=${copyProvider(directory, 'mastercard/restapi')}`)
  return tofu
}

const withTofu = { skip: noMoto || needs('tofu').skip }

t.test('a VPC that OpenTofu allocated is imported, and can be destroyed', withTofu, async t => {
  const { cloud, client, directory, syncLine } = await start(t)
  await client.run('network add 10.64.0.0/12 --status container')
  const tofu = await prepareTofu(directory, client)
  t.match(await tofu('apply', '-auto-approve'), '2 added')
  const vpc = await cloud.createVpc('10.64.0.0/20')
  await cloud.createSubnet(vpc, '10.64.0.0/24')
  const second = await cloud.createSubnet(vpc, '10.64.1.0/24')

  await client.run(await syncLine())
  const expected = ['10.64.0.0/12', '10.64.0.0/20', '10.64.0.0/24', '10.64.1.0/24 aws']
  t.same(await client.networks(), expected, 'the source owns only what it created')
  const imported = await client.plan()
  t.ok(
    imported.reservations.some(({ ip }) => ip === '10.64.0.2'),
    "AWS's own addresses are reserved in OpenTofu's subnet",
  )
  t.match(await tofu('plan'), 'No changes.')

  const history = await client.run('history --json')
  t.notMatch(await client.run(await syncLine()), '--undo')
  t.same(await client.plan(), imported, 'a second run changes nothing')
  t.equal(await client.run('history --json'), history)
  t.equal((await client.get<unknown[]>('imports')).length, 1)

  await cloud.aws(`ec2 delete-subnet --subnet-id ${second}`)
  await client.run(await syncLine('--prune-after 0s'))
  t.match(await tofu('destroy', '-auto-approve'), '2 destroyed')
  t.same(await client.networks(), ['10.64.0.0/12'])
  t.same((await client.plan()).reservations, [])
})

t.test('no new subnet overlaps a VPC, even a refused one', { skip: noMoto }, async t => {
  const { cloud, client, syncLine } = await start(t)
  await client.run('network add 10.20.0.0/14 --status container')
  await client.run('network add 10.20.4.0/24 --site hamburg')
  await cloud.createVpc('10.20.0.0/16')
  await cloud.createVpc('10.21.0.0/16')

  const { code, out } = await client.attempt(await syncLine())
  t.equal(code, 1)
  t.match(out, /refused +network +10\.20\.0\.0\/16 .*10\.20\.4\.0\/24/)
  t.match(out, /left-out +network +172\.31\.0\.0\/16/)
  t.same(await client.networks(), ['10.20.0.0/14', '10.20.4.0/24', '10.21.0.0/16 aws'])

  // The reservations must also survive a run that prunes.
  await client.attempt(await syncLine('--prune-after 0s'))
  for (const length of [28, 24, 20, 16]) {
    const line = `network add --parent 10.20.0.0/14 --prefix-length ${length} --json`
    const { cidr }: Api.Network = JSON.parse(await client.run(line))
    t.match(cidr, /^10\.2[23]\./)
  }
})

t.test('a deleted subnet is missing, then removed, then restored', { skip: noMoto }, async t => {
  const { cloud, client, syncLine } = await start(t)
  const vpc = await cloud.createVpc('10.64.0.0/20')
  await cloud.createSubnet(vpc, '10.64.0.0/24')
  const empty = await cloud.createSubnet(vpc, '10.64.1.0/24')
  const inhabited = await cloud.createSubnet(vpc, '10.64.2.0/24')
  await client.run(await syncLine())
  await client.run('allocate -n 10.64.2.0/24 --hostname by-hand')
  for (const id of [empty, inhabited]) await cloud.aws(`ec2 delete-subnet --subnet-id ${id}`)

  t.match(await client.run(await syncLine('--prune-after 7d')), /missing +network +10\.64\.1\.0/)
  const listed = ['10.64.0.0/20 aws', '10.64.0.0/24 aws']
  const bothMissing = [...listed, '10.64.1.0/24 aws missing', '10.64.2.0/24 aws missing']
  t.same(await client.networks(), bothMissing)
  await client.run(await syncLine('--prune-after 7d'))
  t.same(await client.networks(), bothMissing, 'nothing is removed before the delay has passed')
  const before = await client.plan()

  const pruneLine = await syncLine('--prune-after 2s')
  const output = await until('the delay has passed', async () => {
    const { out } = await client.attempt(pruneLine)
    return /remove +network +10\.64\.1\.0\/24/.test(out) && out
  })
  t.same(await client.networks(), [...listed, '10.64.2.0/24 aws missing'])
  t.same(await client.hosts(), ['10.64.2.4 by-hand'])
  const reservedIn = async (prefix: string): Promise<string[]> =>
    (await client.plan()).reservations.flatMap(({ ip }) => (ip.startsWith(prefix) ? ip : [])).sort()
  t.same(await reservedIn('10.64.1.'), [])
  t.same(await reservedIn('10.64.2.'), ['10.64.2.1', '10.64.2.2', '10.64.2.3'])

  await client.run(`import --undo ${importIdIn(output)}`)
  t.same(await client.networks(), bothMissing)
  const identities = (networks: readonly Api.Network[]): string[] =>
    networks.map(({ id, cidr, description }) => `${id} ${cidr} ${description}`).sort()
  t.same(identities((await client.plan()).networks), identities(before.networks))
  t.same(await reservedIn('10.64.1.'), ['10.64.1.1', '10.64.1.2', '10.64.1.3'])
})

t.test('an incomplete or foreign listing changes nothing', { skip: noMoto }, async t => {
  const { cloud, client, directory, syncLine } = await start(t)
  const vpc = await cloud.createVpc('10.64.0.0/20')
  for (const cidr of ['10.64.0.0/24', '10.64.1.0/24']) await cloud.createSubnet(vpc, cidr)
  await client.run(await syncLine())
  const before = await client.plan()

  const [vpcs, subnets] = await cloud.saveListing()
  const saved = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text)
    return join(directory, name)
  }
  const whole = readFileSync(subnets, 'utf8')
  const firstPage = await cloud.aws('ec2 describe-subnets --max-items 4')
  const noVpcs = await cloud.aws('ec2 describe-vpcs --filters Name=cidr,Values=192.0.2.0/24')
  const otherAccount = await inAccount(cloud, '222222222222')
  await cloud.createVpc('10.64.0.0/20', otherAccount)
  const otherRegion = { MOTO_REGION: 'us-west-2' }
  const unusedRegion = await cloud.saveListing(otherRegion)
  await cloud.createVpc('10.99.0.0/16', otherRegion)

  const check = async (what: string, files: string[], flags: string, why: RegExp) => {
    const line = `import ${files.join(' ')} --source aws --prune-after 0s ${flags}`
    t.match(await client.attempt(line), { code: 1, err: why }, what)
    t.same(await client.plan(), before, `${what} changes nothing`)
  }
  const forced = '--yes --force'
  await check('an empty file', [saved('empty.json', '')], forced, /empty/)
  await check('an empty second file', [vpcs, saved('empty.json', '')], forced, /empty/)
  await check('a listing of no VPCs', [saved('none.json', noVpcs)], forced, /list is empty/)
  const cut = saved('cut.json', whole.slice(0, whole.lastIndexOf('"CidrBlock"')))
  await check('a truncated file', [vpcs, cut], forced, /cut\.json/)
  await check('a first page', [vpcs, saved('page.json', firstPage)], forced, /page|pagina/)
  await check('another account', await cloud.saveListing(otherAccount), forced, /222222222222/)
  await check('an unused region', unusedRegion, '--yes', /none of/)
  await check('another region', await cloud.saveListing(otherRegion), '--yes', /none of/)
})
