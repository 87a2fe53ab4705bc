// Machines that are cloned while they run, and a node that moves while its old process hangs.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Daemon, dataDirectoryOf, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { kill, named, textOf } from './two-clusters.js'
import { until } from './until.js'

const configFileOf = ({ options }: Daemon): string => options.args[1] ?? ''
const raftAddresses = (node: Daemon): string[] =>
  [...readFileSync(configFileOf(node), 'utf8').matchAll(/raft_addr: "(.*?)"/g)].map(
    ([, address = '']) => address,
  )

/** Leaves the process paused, with all its connections open. */
async function pauseAndCopy(from: Daemon, to: Daemon): Promise<void> {
  from.signal('SIGSTOP')
  const isPaused = (): boolean =>
    /^State:\s+T/m.test(readFileSync(`/proc/${from.pid}/status`, 'utf8'))
  if (process.platform === 'linux') await until('it is paused', isPaused)
  rmSync(dataDirectoryOf(to), { recursive: true, force: true })
  cpSync(dataDirectoryOf(from), dataDirectoryOf(to), { recursive: true })
}

t.test('copies serve nothing and harm nobody, and a real move still works', async t => {
  const { daemons, directory } = await startCluster(t)
  const [one] = daemons as [Daemon]
  const request = { network_id: (await createNetwork(one.url, '10.0.0.0/24')).id }
  const copies = await makeCluster({ directory: join(directory, 'copies'), nodes: 3 })
  killOnTeardown(t, copies)
  for (const [position, original] of daemons.entries()) {
    await pauseAndCopy(original, copies[position] as Daemon)
    original.signal('SIGCONT')
  }
  const breaks = (): number => daemons.map(logOf).join().split('peer disconnected').length
  const breaksBefore = breaks()
  for (const copy of copies) copy.start()
  for (const copy of copies)
    await until('the copy serves nothing', async () =>
      /is taken for a copy\. This process serves nothing/.test(await textOf(copy, '/readyz')),
    )
  const items = await named(one, 'copy', [1, 2, 3])
  const addresses = [raftAddresses(one), raftAddresses(copies[0] as Daemon)]
  for (const [position, { message }] of items.entries())
    for (const list of addresses) t.match(message, list[position], 'both addresses are named')
  for (const { url } of daemons) await allocate(url, request)
  t.equal(breaks(), breaksBefore, 'no link of the originals has broken')
  await kill(...copies)

  const leader = await leaderAmong(daemons)
  const position = daemons.findIndex(node => node !== leader)
  const moved = copies[position] as Daemon
  const [oldAddress = '', newAddress = ''] = addresses.map(list => list[position])
  const lines = readFileSync(configFileOf(one), 'utf8').replace(oldAddress, newAddress)
  const oldUrl = daemons[position]?.url ?? ''
  writeFileSync(configFileOf(moved), lines.replace(new URL(oldUrl).host, new URL(moved.url).host))
  await pauseAndCopy(daemons[position] as Daemon, moved)
  moved.start()
  await moved.ready()
  t.match(await allocate(moved.url, request), { ip: '10.0.0.4' })
  await until('the member list has the new address', async () => {
    const { body } = await call(leader.url, '/api/v1/cluster/status')
    return JSON.stringify((body as { members: unknown }).members).includes(newAddress)
  })
})
