// external-dns records the owner of a wildcard in a TXT record whose name contains a literal asterisk.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ipam } from '../support/command-line.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { dig, needs } from './dig.js'
import { create, type DnsAddress, type DnsNode, startDnsNodes } from './nodes.js'
import { missing, startSecondary } from './secondaries.js'
import { editZone } from './transfer/transfer-client.js'
import { addKey, sendUpdate, signed, updateOf } from './update/update-client.js'

const ZONE = 'lab.example'
const OWNER = '"heritage=external-dns,external-dns/owner=k8s"'
/** The default name, and names that result from `--txt-suffix` and `--txt-prefix`. */
const NAMES = ['a-*', '*-owner', 'owner.a-*', 'a.*'].map(start => `${start}.preview.apps`)
const ADDITIONS = NAMES.map(name => `add ${name} 60 TXT ${OWNER}`)

t.setTimeout(300_000)
const [node] = await startDnsNodes(t, 1)
await create(node.url, 'zones', { name: ZONE })
await addKey(node.url, ZONE, { names: ['*.apps'] })
const update = (lines: string[]) => sendUpdate(node, signed(updateOf(ZONE, lines)))

async function countOwners(server: DnsAddress): Promise<number> {
  const questions = NAMES.map(name => `${name}.${ZONE} TXT`).join(' ')
  return (await dig(server, `+short ${questions}`)).text.split(OWNER).length - 1
}

async function run({ url }: DnsNode, ...args: string[]): Promise<string> {
  const { code, out, err } = await ipam(args, { IPAM_SERVER: url })
  if (code !== 0) throw new Error(out + err)
  return out
}

t.test('they are answered, and match no other name', needs('dig'), async t => {
  t.equal(await update(['add *.preview.apps 60 A 10.1.0.80', ...ADDITIONS]), 'NOERROR')
  t.equal(await countOwners(node), NAMES.length)
  t.same((await dig(node, `a-b.preview.apps.${ZONE} TXT`)).answers, [])
  t.match((await dig(node, `a-b.preview.apps.${ZONE} A`)).answers, [/10\.1\.0\.80/])
})

for (const program of ['BIND', 'Knot', 'NSD'] as const)
  t.test(`${program} transfers them`, { skip: missing(program) || needs('dig').skip }, async t => {
    const [port = 0] = await freePorts(1)
    const listen = { host: '127.0.0.1', port }
    await editZone(node.url, ZONE, { secondaries: [`${listen.host}:${port}`] })
    startSecondary(t, program, { listen, primaries: [node], zones: [{ name: ZONE, key: null }] })
    const hasOwners = (count: number) =>
      until(`${program} has ${count} owners`, async () => (await countOwners(listen)) === count)
    await hasOwners(NAMES.length)
    t.equal(await update(NAMES.map(name => `delete ${name} TXT ${OWNER}`)), 'NOERROR')
    await hasOwners(0)
    t.equal(await update(ADDITIONS), 'NOERROR')
    await hasOwners(NAMES.length)
  })

t.test('they survive export and import', needs('dig'), async t => {
  const [target] = await startDnsNodes(t, 1)
  const directory = temporaryDirectory(t)
  const zoneFile = await run(node, 'export', '--format', 'zone', '--domain', ZONE)
  const files = {
    'plan.json': await run(node, 'export', '--format', 'json'),
    'bind.zone': zoneFile,
    'route53.zone': zoneFile.replaceAll('*', '\\052'),
  }
  for (const [name, text] of Object.entries(files)) {
    const path = join(directory, name)
    writeFileSync(path, text)
    await run(target, 'import', path, '--yes', ...(name.endsWith('.zone') ? ['--zones'] : []))
    t.equal(await countOwners(target), NAMES.length, name)
    for (const owner of NAMES) await run(target, 'record', 'delete', ZONE, owner)
    t.equal(await countOwners(target), 0)
  }
})
