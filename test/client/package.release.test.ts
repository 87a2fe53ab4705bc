// Tests `ipam/client` as a user gets it: from the packed package, with the manual's example, against a real node.
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { transformSync } from 'esbuild'
import { Daemon, freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const root = projectRoot()
const project = mkdtempSync(join(tmpdir(), 'ipam-client-'))
const installed = join(project, 'node_modules', 'ipam')
t.teardown(() => rmSync(project, { recursive: true, force: true }))

const manual = readFileSync(join(root, 'docs/integrate/client.md'), 'utf8')
const [, example = '', printed] = /```ts\n(.*?)```\n\n```text\n(.*?)```/s.exec(manual) ?? []

/** @returns what the program printed @throws if it fails */
function run(program: string, args: readonly string[], environment: object = {}): string {
  const env = { ...process.env, NODE_OPTIONS: '', IPAM_API_TOKEN: undefined, ...environment }
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: project,
    env,
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`${program} ended with ${status}:\n${stdout}${stderr}`)
  return stdout
}

t.before(() => {
  const packed = run('npm', ['pack', '--silent', '--ignore-scripts', root])
  mkdirSync(installed, { recursive: true })
  run('tar', [
    'xzf',
    packed.trim().split('\n').at(-1) ?? '',
    '-C',
    installed,
    '--strip-components=1',
  ])
  for (const name of ['lossless-json', '@types'])
    symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name))
})

t.test('the example prints what the manual says, although its first server is down', async t => {
  const [port, unusedPort] = await freePorts(2)
  const node = new Daemon({
    args: ['--port', String(port), '--data-dir', join(project, 'data')],
    url: `http://127.0.0.1:${port}`,
    logFile: join(project, 'node.log'),
  })
  node.start()
  t.teardown(() => node.end('SIGKILL'))
  await node.ready()
  const IPAM_SERVER = `http://127.0.0.1:${unusedPort},${node.url}`
  const runModule = (code: string) =>
    run(process.execPath, ['--input-type=module', '-e', code], { IPAM_SERVER })
  t.equal(runModule(transformSync(example, { loader: 'ts' }).code), printed)

  const countPool = `
    import { Client } from 'ipam/client'
    const body = { name: 'six', pool_type: 'ipv6', cidr: '2001:db8::/64' }
    const client = new Client({ servers: ['${node.url}'] })
    const pool = await client.call({ method: 'POST', path: '/api/v1/ip-pools', body })
    console.log(typeof pool.available_count, String(pool.available_count))`
  t.equal(runModule(countPool), `bigint ${2n ** 64n}\n`, 'a large count is exact')
})

/** Each marked line fails the check unless the compiler refuses the line after it. */
const mistakes = `
// @ts-expect-error
await client.call({ method: 'GET', path: '/api/v1/nowhere' })
// @ts-expect-error
await client.call({ method: 'PUT', path: '/api/v1/networks' })
// @ts-expect-error
await client.call({ method: 'GET', path: '/api/v1/networks/{id}' })
// @ts-expect-error
await client.call({ method: 'POST', path: '/api/v1/vrfs', body: { description: 'a' } })
// @ts-expect-error
await client.call({ method: 'GET', path: '/api/v1/networks', query: { cdir: '10.0.0.0/8' } })
// @ts-expect-error
allocation.address
// @ts-expect-error
;(await client.fetchAllPages('/api/v1/networks'))[0]?.hostname
// @ts-expect-error
;(await client.call({ method: 'GET', path: '/api/v1/ip-pools' }))[0]!.available_count satisfies number
`

t.test('the example type-checks, and mistakes do not', async t => {
  writeFileSync(join(project, 'example.mts'), example + mistakes)
  const tsc = join(root, 'node_modules', 'typescript-7', 'bin', 'tsc')
  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--types', 'node']
  t.equal(run(process.execPath, [tsc, ...options, 'example.mts']), '')
})

t.test("the package's other files can still be required", async t => {
  t.equal(createRequire(join(project, 'user.js'))('ipam/package.json').name, 'ipam')
})
