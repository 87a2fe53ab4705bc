// Two real Docker engines on one wire, each with `ipam docker-plugin`, and three nodes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { pollPause } from '../support/poll-pause.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { Engine, whyNoEngine } from './docker-engine.js'
import { startWorld } from './docker-world.js'

const reason = whyNoEngine()
const skip =
  reason !== null && `${reason}: the calls of Docker are only replayed, in docker.long.test.ts`
const NETWORK = `network create -d macvlan --ipam-driver ipam -o parent=eth0 --subnet 10.66.0.0/24`
const WAIT_MS_MAX = 180_000

async function until(isDone: () => Promise<boolean>): Promise<void> {
  for (const startedMs = Date.now(); !(await isDone()); await pollPause(startedMs))
    if (Date.now() > startedMs + WAIT_MS_MAX) throw new Error(`it never held that ${isDone}`)
}

t.setTimeout(600_000)
t.test('two Docker engines share a network', { skip, timeout: 600_000 }, async t => {
  const world = await startWorld(3)
  const [a, b] = [new Engine(join(world.directory, 'a')), new Engine(join(world.directory, 'b'))]
  const plugins: ReturnType<typeof spawn>[] = []
  t.teardown(async () => {
    await Promise.all([a.close(), b.close()])
    for (const plugin of plugins) plugin.kill()
    await world.close()
  })
  /** @returns its first line */
  const startPlugin = async ({ socket, pluginSocket }: Engine, hostName: string) => {
    const args = [
      ...[ipamProgram(), 'docker-plugin', '--host-name', hostName],
      ...['--socket', pluginSocket, '--engine-socket', socket],
    ]
    const env = { IPAM_SERVER: world.servers.join(), IPAM_API_TOKEN_FILE: world.tokenFile }
    const plugin = spawn(process.execPath, args, { env })
    plugins.push(plugin)
    return String(await once(plugin.stderr, 'data'))
  }
  const run = (host: Engine, name: string, flags = '') =>
    host.docker(
      `run -d --stop-timeout 0 --network lan${flags} --name ${name} busybox /busybox sleep 999`,
    )
  const held = async (prefix = 'docker/') =>
    (await world.holders(prefix)).map(({ hostname, value }) => `${hostname} ${value}`).sort()
  const holds = (expected: string[]) => until(async () => `${await held()}` === `${expected}`)

  await a.wireTo(b)
  await startPlugin(a, 'a')
  await startPlugin(b, 'b')
  t.match(await startPlugin(a, 'a'), /another program serves/)
  for (const host of [a, b]) {
    await host.start()
    await host.importBusybox()
    await host.docker(`${NETWORK} --gateway 10.66.0.1 --ipv6 --subnet fd66::/64 lan`)
  }

  await run(a, 'web-a')
  await run(b, 'web-b')
  const ofA = ['web-a 10.66.0.2', 'web-a fd66::2']
  await t.resolves(
    holds([...ofA, 'web-b 10.66.0.3', 'web-b fd66::3']),
    'different addresses, named',
  )
  for (const ip of ['10.66.0.3', 'fd66::3'])
    t.match(await a.docker(`exec web-a /busybox ping -c 1 -w 60 ${ip}`), /1 packets received/, ip)
  await t.rejects(run(b, 'thief', ' --ip 10.66.0.50'), /Address 10\.66\.0\.50 is taken.*db-1/)
  await t.rejects(run(b, 'twin', ' --ip 10.66.0.2'), /Address 10\.66\.0\.2 is taken.*web-a/)

  await run(b, 'fixed', ' --mac-address 02:00:00:00:00:01 --ip 10.66.0.9')
  await t.rejects(run(b, 'same-mac', ' --mac-address 02:00:00:00:00:01'), /fixed has the MAC/)
  await b.docker('restart fixed')
  t.match((await held()).join(), /10\.66\.0\.9/, 'a restart gets its --ip again')
  await b.docker('rm -f fixed')
  t.equal((await held('docker/b/')).length, 2, 'a removed container has given back its addresses')

  // Both plugins are killed, one with an answer under way, the other with its whole host.
  await Promise.all(plugins.map(plugin => plugin.kill('SIGKILL') && once(plugin, 'exit')))
  await world.make('allocations', {
    network_id: world.lan.id,
    holder: 'docker/a/02:00:00:00:00:99',
  })
  await b.crash()
  t.match(await startPlugin(a, 'a'), /^serving/, 'over the socket that was left')
  await startPlugin(b, 'b')
  await b.start()
  await t.resolves(holds(ofA), 'what a reboot or a lost answer left is freed, and no more')

  await world.make('networks', { cidr: '10.70.0.0/16' })
  await world.useToken('manage', ['10.66.0.0/24', '10.70.0.0/16'])
  const options = ['parent=10.70.0.0/16', 'prefix_length=24', 'name=shop'].join(' --ipam-opt ')
  const nextFree = `network create --ipam-driver ipam --ipam-opt ${options}`
  await a.docker(`${nextFree} shop`)
  t.match(await a.docker('run --rm --network shop busybox /busybox ip route'), /via 10\.70\.0\.1 /)
  await t.rejects(a.docker(`${nextFree} again`), /10\.70\.0\.0\/24: it overlaps a route/)

  for (const node of world.nodes.slice(1)) node.signal('SIGSTOP')
  const startedMs = Date.now()
  await t.rejects(run(b, 'late'), /the IPAM cluster did not decide in 8 seconds/)
  t.comment(`without a majority, docker run failed after ${Date.now() - startedMs} ms`)
})
