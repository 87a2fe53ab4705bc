// Tests `ipam cluster init` with real processes: a new cluster, and a single node that keeps its data.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, rmSync, watch, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { Test } from 'tap'
import { create } from '../dns/nodes.js'
import { addKey } from '../dns/update/update-client.js'
import { atFullDepth } from '../support/depth.js'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { runPiped, Terminal } from '../support/terminal.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { call, createNetwork } from './http.js'
import { until } from './until.js'

const PASSWORD = 'a password for this test'

async function machine(t: Test) {
  const home = temporaryDirectory(t)
  const [dir, data] = [join(home, 'node'), join(home, 'node', 'data')]
  const config = join(dir, 'cluster.yaml')
  const [port, raftPort, otherPort] = (await freePorts(3)).map(String) as [string, string, string]
  const logFile = join(home, 'node.log')
  const single = new Daemon({
    url: `http://127.0.0.1:${port}`,
    args: ['--port', port, '--data-dir', data],
    logFile,
    environment: { IPAM_ADMIN_PASSWORD: PASSWORD },
  })
  const member = new Daemon({ url: '', args: ['--config', config], logFile })
  killOnTeardown(t, [single, member])
  const environment = { HOME: home, IPAM_CA: join(dir, 'ca.pem') }
  const ipam = (args: readonly string[], input: string | null = null) =>
    runPiped(args, environment, input)
  const init = ['cluster', 'init', '--dir', dir, '--address', '127.0.0.1']
  init.push('--port', port, '--raft-port', raftPort)
  const login = ['login', '--server', `https://127.0.0.1:${port}`, '--user', 'admin']
  const isReady = async (): Promise<boolean> => {
    const ca = readFileSync(environment.IPAM_CA)
    const [response] = await once(get(`https://127.0.0.1:${port}/readyz`, { ca }), 'response')
    return response.resume().statusCode === 200
  }
  const signIn = async (password: string): Promise<void> => {
    // Polling with the command line would start a process for each try.
    await until('the member is ready', isReady)
    await until('admin is signed in', async () => {
      const { code, err } = await ipam(login, password)
      if (code !== 0) throw new Error(err)
      return true
    })
  }
  const places = { home, dir, data, config, logFile, raftPort, otherPort }
  return { ...places, single, member, ipam, init, signIn }
}

t.test('init founds a cluster, once', async t => {
  const { single, member, ipam, init, signIn, data, config, logFile, ...ports } = await machine(t)
  single.start()
  await single.ready()
  t.match(await ipam(init), { code: 1, err: /a node is running on .* Stop it/ })
  t.notOk(existsSync(config))
  await single.end('SIGTERM')

  const child = spawn(process.execPath, [ipamProgram(), ...init], { env: {} })
  const ended = Promise.all([text(child.stdout), once(child, 'close')])
  // The folder for the unused node is the first thing that it writes.
  const watcher = watch(data, (_, name) => {
    if (!name?.startsWith('.unused-node-')) return
    watcher.close()
    child.kill('SIGINT')
  })
  const [out, [code]] = await ended
  watcher.close()
  t.same([child.killed, code], [true, 0], 'Ctrl-C in the middle leaves nothing half done')
  t.match(out, /Nobody had used the node that was here/)
  t.match(out, `ipam serve --config ${config}`)
  const password = /with the password (\w+)/.exec(out)?.[1] ?? ''
  const written = readFileSync(config, 'utf8')
  t.match(await ipam(init), { code: 1, err: /is node 1 of a cluster already/ })
  t.equal(readFileSync(config, 'utf8'), written)

  // It moves when its line is edited.
  writeFileSync(config, written.replace(`:${ports.raftPort}`, `:${ports.otherPort}`))
  member.start()
  await signIn(password)
  await until('the member list has the new address', async () =>
    (await ipam(['cluster', 'status'])).out.includes(`127.0.0.1:${ports.otherPort}`),
  )
  t.notMatch(readFileSync(logFile, 'utf8'), password)

  await member.end('SIGKILL')
  rmSync(data, { recursive: true })
  member.start()
  await until('the wiped node says what to do', () =>
    readFileSync(logFile, 'utf8').includes('ipam cluster invite --replace 1'),
  )
  await member.end('SIGTERM')
  t.match(await ipam(init), { code: 1, err: /would hand out the same addresses/ })
  t.notOk(readdirSync(data).includes('state'), 'no second cluster was founded')
})

atFullDepth(t)?.test('a single node keeps its data, its password and its webhook', async t => {
  const { single, member, ipam, init, signIn, home, dir, data, config, logFile } = await machine(t)
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  single.start()
  await single.ready()
  await createNetwork(single.url, '10.0.0.0/24')
  const body = { url: `${receiver.url}/hook` }
  const hook = await call(single.url, '/api/v1/webhooks', { method: 'POST', body })
  receiver.secrets.set('/hook', (hook.body as { secret_key: string }).secret_key)
  await create(single.url, 'zones', { name: 'lab.example' })
  await addKey(single.url, 'lab.example')
  // A node is ready while it still hashes the password.
  await until('admin exists', () =>
    readFileSync(logFile, 'utf8').includes('the first admin was created'),
  )
  await single.end('SIGTERM')

  const terminal = new Terminal(init, { environment: { HOME: home } })
  await terminal.answer('Go on?', 'no\n')
  t.match(await terminal.ended(), {
    code: 1,
    out: /Every request needs a token[\s\S]*\/hook[\s\S]*DNS key updater .* stops/,
  })
  t.same(readdirSync(dir), ['data'])

  t.match(await ipam(init), { code: 0, out: /keeps all its data/ })
  t.equal(
    readFileSync(join(dir, 'cluster.secret'), 'utf8'),
    readFileSync(join(data, 'secret'), 'utf8'),
  )
  member.start()
  await signIn(PASSWORD)
  t.match(await ipam(['allocate', '-n', '10.0.0.0/24', '-H', 'after-init']), { code: 0 })
  const delivery = await until(
    'the webhook is served',
    () => receiver.received.find(({ body }) => body.includes('after-init')) ?? null,
  )
  t.ok(delivery.signatureIsGood)

  const backup = join(home, 'backup')
  t.match(await ipam(['backup', backup, '--no-check']), { code: 0 })
  await member.end('SIGKILL')
  rmSync(data, { recursive: true })
  writeFileSync(config, readFileSync(config, 'utf8').replace(/(node|node_id): 1/g, '$1: 3'))
  t.match(await ipam(['restore', backup, '--config', config]), { code: 0, out: /node 3 is its/ })
  member.start()
  await until('the restored node serves', async () =>
    (await ipam(['list'])).out.includes('after-init'),
  )
})
