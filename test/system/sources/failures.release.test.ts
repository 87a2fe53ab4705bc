// A source's entries survive the loss of the leader during a prune, and a backup and restore.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Answer } from '../../../src/client/types/index.js'
import { Daemon } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, leaderAmong, startCluster } from '../cluster-of-three.js'
import { stateHashes } from '../cluster-queries.js'
import { runIpam } from '../run-ipam.js'
import { until } from '../until.js'
import { importIdIn, PlanClient } from './plan.js'

type Import = Answer<'GET', '/api/v1/imports/{id}'>

/** Removing most of these takes many Raft entries, so that the leader can be killed between two. */
const NETWORK_COUNT = 60
const HOSTS_PER_NETWORK = 100
const KEPT_NETWORK_COUNT = 5

/** Saves a listing of the networks 10.1.0.0/24, 10.1.1.0/24 and so on, and returns its path. */
function saveListing(directory: string, networkCount: number, hostsPerNetwork: number): string {
  const lines = ['network,address,hostname']
  for (let network = 0; network < networkCount; network++)
    for (let host = 1; host <= hostsPerNetwork; host++)
      lines.push(`10.1.${network}.0/24,10.1.${network}.${host},host-${network}-${host}`)
  const file = join(directory, `listing-${networkCount}.csv`)
  writeFileSync(file, `${lines.join('\n')}\n`)
  return file
}

async function startWithSource(t: Test) {
  const { directory, daemons, urls } = await startCluster(t)
  const client = new PlanClient(urls.join(), directory)
  const listing = saveListing(directory, NETWORK_COUNT, HOSTS_PER_NETWORK)
  await client.run(`import ${listing} --source git --yes`)
  await client.run('allocate -n 10.1.30.0/24 --hostname by-hand')
  const shorter = saveListing(directory, KEPT_NETWORK_COUNT, HOSTS_PER_NETWORK)
  const pruneLine = `import ${shorter} --source git --prune-after 0s --force --yes`
  return { directory, daemons, client, pruneLine }
}

const contentsOf = async (client: PlanClient): Promise<string[]> => [
  ...(await client.networks()),
  ...(await client.hosts()),
]

t.test('a prune ends the same way if the leader is killed during it', async t => {
  let expected: string[] = []
  await t.test('undisturbed', async t => {
    const { client, pruneLine } = await startWithSource(t)
    await client.run(pruneLine)
    expected = await contentsOf(client)
    t.equal(expected.length, KEPT_NETWORK_COUNT * (1 + HOSTS_PER_NETWORK) + 2)
    t.ok(expected.includes('10.1.30.0/24 git missing'))
    t.ok(expected.includes('10.1.30.101 by-hand'))
  })

  const { directory, daemons, client, pruneLine } = await startWithSource(t)
  const before = await contentsOf(client)
  const leader = await leaderAmong(daemons)
  const survivors = daemons.filter(daemon => daemon !== leader)
  const survivor = new PlanClient(survivors.map(({ url }) => url).join(), directory)
  const pruning = survivor.attempt(pruneLine)
  const { id } = await until('the prune has begun', async () => {
    const imports = await client.get<Import[]>('imports')
    return imports.find(({ state, done }) => state === 'applying' && done > 0) ?? null
  })
  await leader.end('SIGKILL')
  const { done, steps } = await survivor.get<Import>(`imports/${id}?level=none`)
  t.ok(done < steps, `the leader died after ${done} of ${steps} steps`)

  const { code, out, err } = await pruning
  t.equal(code, 0, err)
  t.same(await contentsOf(survivor), expected)
  leader.start()
  await leader.ready()
  t.equal(new Set(await stateHashes(daemons.map(({ url }) => url))).size, 1)

  await survivor.run(`import --undo ${importIdIn(out)}`)
  t.same(await contentsOf(survivor), before, 'the whole prune can be undone')
})

t.test('a restored cluster knows what its sources own, and what is missing', async t => {
  const { directory, daemons, urls } = await startCluster(t)
  const client = new PlanClient(urls[0] ?? '', directory)
  await client.run(`import ${saveListing(directory, 3, 2)} --source git --yes`)
  const shorter = saveListing(directory, 2, 2)
  await client.run(`import ${shorter} --source git --expect-every 1h --yes`)
  const before = await client.plan()
  const sources = await client.get('sources')
  t.ok((await client.networks()).includes('10.1.2.0/24 git missing'))

  const backup = join(directory, 'plan.backup')
  const restoredDirectory = join(directory, 'restored')
  await client.run(`backup ${backup}`)
  for (const daemon of daemons) await daemon.end('SIGTERM')
  const restore = await runIpam(
    'restore',
    backup,
    '--data-dir',
    restoredDirectory,
    '--node-id',
    '1',
  )
  t.equal(restore.code, 0, restore.text)
  const { options } = daemons[0] as Daemon
  const args = options.args.with(options.args.indexOf('--data-dir') + 1, restoredDirectory)
  const restored = new Daemon({ ...options, args, logFile: `${restoredDirectory}.log` })
  killOnTeardown(t, [restored])
  restored.start()
  await restored.ready()

  t.same(await client.plan(), before)
  t.same(await client.get('sources'), sources)
  await client.run(`import ${shorter} --source git --prune-after 0s --yes`)
  t.same(await client.networks(), ['10.1.0.0/24 git', '10.1.1.0/24 git'])
})
