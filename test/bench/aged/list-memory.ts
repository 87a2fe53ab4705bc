// The peak memory of the commands that print whole lists. With an older program, their outputs are compared too.
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { FULL_SITE } from '../../support/company.js'
import { type Build, builds, thisBuild } from '../builds.js'
import { copyCompany, killNodes, startNode } from '../company/company-copies.js'
import type { CompanyNode } from '../company/company-node.js'
import { megabytesOf } from '../memory.js'
import { print } from '../statistics.js'

const HOSTS = 100_000
const HOSTS_PER_TRANSACTION = 400
const TARGET_MB = 120
const POLL_MS = 20
const COMMANDS = [
  'list -o json',
  'list -o csv',
  'list -o yaml',
  'list',
  'list -o wide --sort hostname',
  'network list --all-vrfs',
  'record list 10.in-addr.arpa --all -o csv',
  'history --limit 100000 -o json',
]

type Result = { readonly peakMb: number; readonly digest: string }

export async function measureListMemory(sites: number): Promise<void> {
  const node = await startNode(await copyCompany(sites), thisBuild)
  await addHosts(node, HOSTS - sites * FULL_SITE.hosts)
  print(`\nPeak RSS of whole lists, against a target of ${TARGET_MB} MB`)
  for (const command of COMMANDS) {
    const results: Result[] = []
    for (const build of builds) results.push(await run(node, build, command))
    const [own, older] = results as [Result, Result?]
    const sameness = own.digest === older?.digest ? 'the same output' : 'ANOTHER OUTPUT'
    const comparison = older ? `; older program: ${older.peakMb} MB, ${sameness}` : ''
    print(`${command.padEnd(40)} ${own.peakMb} MB${comparison}`)
  }
  await killNodes()
}

async function addHosts(node: CompanyNode, count: number): Promise<void> {
  const network = await node.api('POST', '/api/v1/networks', { cidr: '100.64.0.0/15' })
  const { id } = network as { id: string }
  for (let first = 0; first < count; first += HOSTS_PER_TRANSACTION) {
    const steps = Array.from({ length: HOSTS_PER_TRANSACTION }, (_, n) => ({
      allocate: { network_id: id, hostname: `host-${first + n}`, tags: ['web', 'prod'] },
    }))
    await node.api('POST', '/api/v1/transactions', { steps })
  }
  await node.indexed()
}

async function run(node: CompanyNode, build: Build, command: string): Promise<Result> {
  const env = { IPAM_SERVER: node.daemon.url, IPAM_API_TOKEN: await node.tokenOf('admin') }
  const args = [build.program, ...command.split(' ')]
  const child = spawn(build.node, args, { env, stdio: ['ignore', 'pipe', 'ignore'] })
  const hash = createHash('sha256')
  let peakMb = 0
  const look = (): void => {
    peakMb = Math.max(peakMb, megabytesOf(child.pid as number, 'VmHWM'))
  }
  const timer = setInterval(look, POLL_MS)
  child.stdout.on('data', (chunk: Buffer) => hash.update(chunk))
  const [code] = await once(child, 'close')
  clearInterval(timer)
  if (code !== 0) throw new Error(`ipam ${command} ended with ${code}`)
  return { peakMb, digest: hash.digest('hex') }
}
