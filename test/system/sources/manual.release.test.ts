// The scripts, files and systemd units of docs/use/sync.md, run as the page prints them.
import { execFile, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { needs } from '../../dns/dig.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../cluster-of-three.js'
import { bashBlocks, codeBlocks } from '../doc-code-blocks.js'
import { startSignedInNode } from '../signed-in-node.js'
import { noMoto, startMoto } from './moto.js'
import { PlanClient } from './plan.js'

const PAGE = 'docs/use/sync.md'
const [awsScript = '', azureLines = '', gitLines = ''] = codeBlocks(PAGE, 'sh')

function saveScript(directory: string, name: string, text: string): string {
  writeFileSync(join(directory, name), text, { mode: 0o755 })
  return join(directory, name)
}

/** Starts a node, and creates the page's service account. */
async function start(t: Test) {
  const { url, run, token } = await startSignedInNode(t)
  const directory = temporaryDirectory(t)
  let printed = ''
  for (const line of bashBlocks(PAGE)[0]?.trim().split('\n') ?? [])
    printed = await run(line.replace(/^ipam /, ''))
  const serviceAccount = new PlanClient(url, directory, /ipam_\w{30,}/.exec(printed)?.[0])
  const admin = new PlanClient(url, directory, await token('-d manual'))
  saveScript(directory, 'ipam', `#!/bin/sh\nexec '${process.execPath}' '${ipamProgram()}' "$@"\n`)
  /** @param commandDirectory has the stand-in for the vendor's CLI */
  const sync = async (script: string, flag: string, commandDirectory: string): Promise<string> => {
    const path = [commandDirectory, directory, process.env.PATH].join(':')
    const env = { ...serviceAccount.environment, PATH: path }
    const file = saveScript(directory, 'ipam-sync', script)
    return (await promisify(execFile)(file, [flag], { env })).stdout
  }
  return { directory, admin, sync }
}

t.test('the script for AWS', { skip: noMoto }, async t => {
  const [cloud, { admin, sync }] = await Promise.all([startMoto(t), start(t)])
  const vpc = await cloud.createVpc('10.64.0.0/20')
  const subnet = await cloud.createSubnet(vpc, '10.64.1.0/24')
  t.match(await sync(awsScript, '--dry-run', cloud.commandDirectory), /add +network +10\.64\.1\.0/)
  t.same(await admin.networks(), [])
  await sync(awsScript, '--yes', cloud.commandDirectory)
  await cloud.aws(`ec2 delete-subnet --subnet-id ${subnet}`)
  await sync(awsScript, '--yes', cloud.commandDirectory)
  t.same(await admin.networks(), ['10.64.0.0/20 aws-prod-eu', '10.64.1.0/24 aws-prod-eu missing'])

  t.match(await admin.run('source list'), 'aws-prod-eu')
  t.match(await admin.run('source show aws-prod-eu'), '10.64.1.0/24')
  await admin.run('source forget aws-prod-eu --yes')
  t.same(await admin.networks(), ['10.64.0.0/20', '10.64.1.0/24'])
})

t.test('the script for Azure, with a file in place of its CLI', async t => {
  const { directory, admin, sync } = await start(t)
  const id =
    '/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Network/virtualNetworks/hub'
  const vnet = {
    id,
    name: 'hub',
    addressSpace: { addressPrefixes: ['10.65.0.0/16'] },
    subnets: [{ id: `${id}/subnets/web`, name: 'web', addressPrefix: '10.65.1.0/24' }],
  }
  saveScript(directory, 'az', `#!/bin/sh\necho '${JSON.stringify([vnet])}'\n`)
  const firstLines = awsScript.trimEnd().split('\n').slice(0, -4)
  await sync([...firstLines, azureLines].join('\n'), '--yes', directory)
  t.same(await admin.networks(), ['10.65.0.0/16 azure-prod', '10.65.1.0/24 azure-prod'])
})

t.test('the plan in Git', async t => {
  const { directory, admin } = await start(t)
  const file = join(directory, 'plan.yaml')
  const [plan = ''] = codeBlocks(PAGE, 'yaml')
  const [check = '', apply = ''] = gitLines
    .split('\n')
    .map(line => line.replace('ipam import plan.yaml', `import ${file}`))
  const merge = async (text: string): Promise<void> => {
    writeFileSync(file, text)
    const before = await admin.plan()
    t.equal((await admin.attempt(check)).code, 5)
    t.same(await admin.plan(), before, '--check changes nothing')
    await admin.run(apply)
    t.equal((await admin.attempt(check)).code, 0)
  }
  await merge(plan)
  t.same(await admin.networks(), ['10.30.1.0/24 git'])
  t.same(await admin.hosts(), ['10.30.1.10 web-1 git', '10.30.1.11 db-1 git'])
  await merge(plan.replace('10.30.1.10', '10.30.1.20'))
  t.same(await admin.hosts(), ['10.30.1.11 db-1 git', '10.30.1.20 web-1 git'])

  writeFileSync(file, plan.replace('10.30.1.10', '10.30.1.300'))
  t.equal((await admin.attempt(check)).code, 1)
  await admin.attempt(apply)
  t.same(await admin.hosts(), ['10.30.1.11 db-1 git', '10.30.1.20 web-1 git'], 'after a typo')
})

t.test('systemd accepts the units', needs('systemd-analyze'), async t => {
  const directory = temporaryDirectory(t)
  const script = saveScript(directory, 'ipam-sync', awsScript)
  const units = codeBlocks(PAGE, 'ini').map(text => {
    const file = join(directory, /^# (\S+)/.exec(text)?.[1] ?? '')
    writeFileSync(file, text.replace('/usr/local/bin/ipam-sync', script))
    return file
  })
  t.equal(units.length, 2)
  const { status, stderr } = spawnSync('systemd-analyze', ['verify', ...units], {
    encoding: 'utf8',
  })
  t.equal(status, 0, stderr)
  t.notMatch(stderr, 'ipam-sync', 'there is no warning about them')
})
