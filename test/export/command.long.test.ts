// Tests `ipam export`: writing a file once, and keeping one up to date with --watch.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'

async function setUp(t: Test) {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('network', 'add', '10.0.0.0/24')
  await cli('allocate', '-n', 'net-1', '-H', 'web-1')
  const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  return { harness, cli, directory }
}

t.test(
  'the file extension selects the format, and an existing file is not overwritten',
  async t => {
    const { harness, cli, directory } = await setUp(t)
    const [json, xlsx] = [join(directory, 'plan.json'), join(directory, 'plan.xlsx')]
    t.equal((await cli('export', json)).code, 0)
    t.match(JSON.parse(readFileSync(json, 'utf8')).entries, [{}, { network: '10.0.0.0/24' }, {}])
    const again = await cli('export', json)
    t.equal(again.code, 2)
    t.match(again.err, /already exists; --force replaces it/)
    t.equal((await cli('export', json, '--force')).code, 0)
    t.equal((await cli('export', xlsx)).code, 0)
    t.equal(readFileSync(xlsx).subarray(0, 2).toString(), 'PK')
    t.match((await cli('export', '--format', 'hosts')).out, '10.0.0.1\tweb-1\n')
    t.match((await cli('export')).out, /^\u00ef\u00bb\u00bfentry,/, 'with a byte order mark')
    const guests = { cidr: '10.0.0.0/24', vrf: 'guests' }
    await harness.call('POST', '/api/v1/vrfs', { name: 'guests' })
    const { json: network } = await harness.call('POST', '/api/v1/networks', guests)
    await cli('allocate', '-n', network.id, '-H', 'kiosk')
    const oneNetwork = await cli('export', '--format', 'hosts', '--network', network.id)
    t.equal(oneNetwork.out, '10.0.0.1\tkiosk\n', '--network also accepts an id')
    t.equal((await cli('export', join(directory, 'no'), '--format', 'zone')).code, 1)
    t.same(
      readdirSync(directory).sort(),
      ['plan.json', 'plan.xlsx'],
      'a failed export leaves no file',
    )
  },
)

t.test('--watch rewrites the file after each change, and runs the --run command', async t => {
  const { harness, cli, directory } = await setUp(t)
  const [file, runs] = [join(directory, 'ipam.hosts'), join(directory, 'runs')]
  const args = ['export', '--watch', directory, '--format', 'hosts', '--run', `echo >> ${runs}`]
  const watcher = spawn(process.execPath, [...process.execArgv, ipamProgram(), ...args], {
    env: { ...process.env, IPAM_SERVER: harness.url },
    stdio: 'ignore',
  })
  const ended = once(watcher, 'exit')
  t.teardown(async () => {
    watcher.kill()
    await ended
  })
  const fileText = () => (existsSync(file) ? readFileSync(file, 'utf8') : '')
  // Each run appends one newline.
  const runCount = () => (existsSync(runs) ? readFileSync(runs, 'utf8').length : 0)
  await until('the first export is written', async () => runCount() === 1)
  t.equal(fileText(), '10.0.0.1\tweb-1\n')
  await cli('allocate', '-n', 'net-1', '-H', 'web-2')
  await until(
    'the file has the new address',
    async () => fileText() === '10.0.0.1\tweb-1\n10.0.0.2\tweb-2\n',
  )
  await until('the command has run again', async () => runCount() === 2)
  // An address without a host name does not change a hosts file.
  await cli('allocate', '-n', 'net-1')
  await cli('release', '10.0.0.1')
  await until(
    'the released address is gone from the file',
    async () => fileText() === '10.0.0.2\tweb-2\n',
  )
  await until('the command has run a third time', async () => runCount() === 3)
})
