// Two clusters with one plan: lost nodes that come back after a recovery, a recovery by mistake, and a restore.
import { Resolver } from 'node:dns/promises'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { atFullDepth } from '../support/depth.js'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { kill, named, start, textOf } from './two-clusters.js'
import { until } from './until.js'

type Three = [Daemon, Daemon, Daemon]

const STOP = /recovered without it, and goes on with node 3 at .*ipam cluster resume --data-dir/

const offline = (command: string, node: Daemon, ...flags: string[]): ReturnType<typeof runIpam> =>
  runIpam('cluster', command, '--data-dir', dataDirectoryOf(node), ...flags)
const hasNotedRecovery = (node: Daemon): boolean =>
  readFileSync(join(dataDirectoryOf(node), 'identity.json'), 'utf8').includes('ignoredRecoveries')
const untilStopped = (node: Daemon): Promise<unknown> =>
  until('the node has stopped itself', async () => STOP.test(await textOf(node, '/readyz')))

async function bothSidesSay(t: Test, [one, two, three]: Three, origin: RegExp): Promise<void> {
  for (const node of [one, two])
    t.match(await named(node, 'two-clusters', [3]), [{ message: origin }])
  t.match(await named(three, 'two-clusters', [1, 2]), [{ message: /from which this one was/ }])
  for (const node of [one, three])
    t.match(await runIpam('cluster', 'status', '--check', '--server', node.url), {
      code: 1,
      text: /needs attention: two-clusters/,
    })
  t.match(await textOf(three, '/metrics'), /^ipam_other_cluster_nodes 2$/m)
}

t.test('lost nodes that come back after a recovery serve nothing, until it is lifted', async t => {
  const dnsAddress = `127.0.0.1:${await freePorts(1)}`
  const { daemons } = await startCluster(t, (daemon, position) =>
    position > 0
      ? daemon
      : new Daemon({
          ...daemon.options,
          environment: { IPAM_DNS_LISTEN: dnsAddress, IPAM_AUTH_CORE: 'open' },
        }),
  )
  const [one, two, three] = daemons as Three
  t.match(await named(two, 'sign-in', [null]), [
    { message: 'auth.core (open on 1; unset on 2, 3).' },
  ])
  const resolver = new Resolver()
  resolver.setServers([dnsAddress])
  await t.rejects(resolver.resolve4('a.example.com'), { code: 'EREFUSED' }, 'DNS reads the state')
  const request = { network_id: (await createNetwork(three.url, '10.0.0.0/24')).id }
  await kill(three)
  const onlyInOld = await allocate(one.url, request)
  await kill(one, two)
  t.match(await offline('recover', three, '--yes', '--confirm-data', '--config', 'missing.yaml'), {
    code: 0,
    text: /warning: .*missing\.yaml.*recorded addresses/,
  })

  // Node 2 is back before the recovered node, and learns of it only while it waits for a leader.
  two.start()
  await until('node 2 waits', async () => /no leader yet/.test(await textOf(two, '/readyz')))
  await start(three)
  t.equal(await two.exited(), 1)
  await until('its log says why', () => STOP.test(logOf(two)))

  for (const node of [one, two]) node.start()
  await Promise.all([one, two].map(untilStopped))
  const refusal = await fetch(`${one.url}/api/v1/allocations`, { method: 'POST' })
  t.match([refusal.status, await refusal.text()], [503, STOP])
  await t.rejects(resolver.resolve4('a.example.com'), { code: 'ESERVFAIL' })
  t.match(await named(three, 'former-member', [1, 2]), [{ message: /Keep its data.*resume/ }])
  t.match(await textOf(three, '/metrics'), /^ipam_other_cluster_nodes 0$/m)
  t.match(await offline('resume', one), { code: 1, text: /in use/ })

  await kill(one, two, three)
  one.start()
  await untilStopped(one)
  t.equal(await one.end('SIGTERM'), 1, 'the stop holds with nobody to ask')
  t.match(await runIpam('check', '--data-dir', dataDirectoryOf(one)), { code: 0, text: STOP })

  for (const node of [one, two])
    t.match(await offline('resume', node), { code: 0, text: /serves again/ })
  t.match(await offline('resume', one), { code: 0, text: /nothing was changed/ })
  await start(three)
  // Without a write, the recovered node would yield to the resumed cluster.
  await allocate(three.url, request)
  await start(one, two)
  t.match(await call(two.url, `/api/v1/allocations/${onlyInOld.id}`), {
    body: { ip: onlyInOld.ip },
  })
  await named(one, 'two-clusters', [3])
})

atFullDepth(t)?.test(
  'neither a recovery by mistake nor a restore stops the old cluster',
  async t => {
    const { daemons, directory } = await startCluster(t)
    const nodes = daemons as Three
    const [one, two, three] = nodes
    const request = { network_id: (await createNetwork(three.url, '10.0.0.0/24')).id }
    await three.end('SIGTERM')
    t.match(await offline('recover', three, '--yes'), {
      code: 1,
      text: /node 1 at \S+ and node 2 at \S+ still answer, so nothing was changed.*--force/,
    })
    t.match(await offline('recover', three, '--yes', '--force', '--confirm-data'), { code: 0 })
    await start(three)
    await bothSidesSay(t, nodes, /was recovered from this one/)
    await until('node 1 has met it', async () =>
      /^ipam_other_cluster_nodes 1$/m.test(await textOf(one, '/metrics')),
    )

    await kill(two)
    await until('node 1 has no leader', async () => {
      const { headers } = await fetch(`${one.url}/livez`)
      return headers.get('ipam-leader') === '0'
    })
    await start(two)
    t.match(await allocate(two.url, request), { ip: '10.0.0.1' }, 'a restart does not stop them')

    await until('both have noted the recovered cluster', () => [one, two].every(hasNotedRecovery))
    await kill(...nodes)
    await start(three)
    await start(one, two)
    await named(one, 'two-clusters', [3])
    t.match(await call(one.url, '/api/v1/allocations'), { status: 200 }, 'nor does a power cut')

    const backup = join(directory, 'the.backup')
    t.match(await runIpam('backup', backup, '--no-check', '--server', one.url), { code: 0 })
    await kill(...nodes)
    rmSync(dataDirectoryOf(three), { recursive: true })
    const flags = ['--data-dir', dataDirectoryOf(three), '--node-id', '3']
    t.match(await runIpam('restore', backup, '--confirm-data', ...flags), { code: 0 })
    await start(three)
    // Without a write, the restored node would yield to the old cluster.
    await allocate(three.url, request)
    await start(one, two)
    t.match(await allocate(one.url, request), { ip: '10.0.0.2' })
    await bothSidesSay(t, nodes, /as after a restore/)
  },
)
