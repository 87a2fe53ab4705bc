// A real Docker engine with the driver that asks for no MAC.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { readEndpoints } from '../../src/drivers/docker/engine.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { Engine, whyNoEngine } from './docker-engine.js'
import { startWorld } from './docker-world.js'

const LINKS =
  'ip link add name one type veth peer name two && ip link add link one name three type ipvlan'
const hasIpvlan = spawnSync('unshare', ['--net', 'sh', '-c', LINKS]).status === 0

t.setTimeout(300_000)
t.test(
  'containers get addresses without a MAC',
  { skip: whyNoEngine() ?? false, timeout: 300_000 },
  async t => {
    const world = await startWorld(1)
    const [host, peer] = [
      new Engine(join(world.directory, 'a')),
      new Engine(join(world.directory, 'b')),
    ]
    const args = ['--host-name', 'a', '--socket', host.pluginSocket, '--engine-socket', host.socket]
    const env = { IPAM_SERVER: world.servers.join(), IPAM_API_TOKEN_FILE: world.tokenFile }
    const plugin = spawn(process.execPath, [ipamProgram(), 'docker-plugin', ...args], { env })
    t.teardown(async () => {
      await Promise.all([host.close(), peer.close()])
      plugin.kill()
      await world.close()
    })
    await once(plugin.stderr, 'data')
    await host.wireTo(peer)
    await host.start()
    await host.importBusybox()
    const create = (flags: string) =>
      host.docker(`network create -o parent=eth0 --subnet 10.66.0.0/24 ${flags} lan`)
    const run = (name: string, flags = '') =>
      host.docker(`run -d --network lan${flags} --name ${name} busybox /busybox sleep 999`)
    const held = async () =>
      (await world.holders('docker/a/')).map(({ hostname, value }) => `${hostname} ${value}`).sort()

    await create('-d ipvlan --ipam-driver ipam')
    await t.rejects(run('with-mac'), /do not support custom mac address/)
    await host.docker('network rm lan')
    if (!hasIpvlan) {
      t.comment(
        'this kernel has no ipvlan: Docker takes the endpoint, and the rest runs on macvlan',
      )
      await create('-d ipvlan --ipam-driver ipam-ipvlan')
      await t.rejects(run('no-kernel'), /failed to create the ipvlan port/)
      await host.docker('network rm lan')
    }
    const others = '--ipv6 --subnet fd66::/64 --aux-address printer=10.66.0.200'
    await create(`-d ${hasIpvlan ? 'ipvlan' : 'macvlan'} --ipam-driver ipam-ipvlan ${others}`)
    await run('web')
    await run('fixed', ' --ip 10.66.0.9')
    await until('all are named', async () => !`${await held()}`.includes('null'))
    const staying = ['printer 10.66.0.200', 'web 10.66.0.2', 'web fd66::2']
    t.same(await held(), ['fixed 10.66.0.9', 'fixed fd66::3', ...staying])
    t.match(await host.docker('exec web /busybox ping -c 1 -w 60 10.66.0.9'), /1 packets received/)
    await t.rejects(run('twin', ' --ip 10.66.0.9'), /fixed has the address 10\.66\.0\.9/)
    await host.docker('rm -f fixed')
    t.same(await held(), staying)
    const listed = await readEndpoints(host.socket, AbortSignal.timeout(60_000))
    t.same(
      listed.map(({ Name }) => Name),
      ['web', 'printer'],
      'what a clean-up keeps',
    )
  },
)
