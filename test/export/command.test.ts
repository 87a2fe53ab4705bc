// ipam export: a file once, and one that stays true.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { ipamProgram } from '../support/processes.js'
import { until } from '../system/until.js'

async function begin(t: Test) {
  const harness = await startHarness(t)
  const on = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await on('network', 'add', '10.0.0.0/24')
  await on('allocate', '-n', 'net-1', '-H', 'web-1')
  const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  return { harness, on, directory }
}

t.test('the name of the file says the format, and a file that is there stays', async t => {
  const { harness, on, directory } = await begin(t)
  const [json, xlsx] = [join(directory, 'plan.json'), join(directory, 'plan.xlsx')]
  t.equal((await on('export', json)).code, 0)
  t.match(JSON.parse(readFileSync(json, 'utf8')).entries, [{}, { network: '10.0.0.0/24' }, {}])
  const again = await on('export', json)
  t.equal(again.code, 2)
  t.match(again.err, /already exists; --force replaces it/)
  t.equal((await on('export', json, '--force')).code, 0)
  t.equal((await on('export', xlsx)).code, 0)
  t.equal(readFileSync(xlsx).subarray(0, 2).toString(), 'PK')
  t.match((await on('export', '--format', 'hosts')).out, '10.0.0.1\tweb-1\n')
  t.match((await on('export')).out, /^\u00ef\u00bb\u00bfentry,/, 'with a byte order mark')
  const guests = { cidr: '10.0.0.0/24', vrf: 'guests' }
  await harness.call('POST', '/api/v1/vrfs', { name: 'guests' })
  const { json: network } = await harness.call('POST', '/api/v1/networks', guests)
  await on('allocate', '-n', network.id, '-H', 'kiosk')
  const part = await on('export', '--format', 'hosts', '--network', network.id)
  t.equal(part.out, '10.0.0.1\tkiosk\n', 'a network is named by its id, too')
  t.equal((await on('export', join(directory, 'no'), '--format', 'zone')).code, 1)
  t.same(readdirSync(directory).sort(), ['plan.json', 'plan.xlsx'], 'a failure leaves nothing')
})

t.test('a watched file follows each change, and a command is told of it', async t => {
  const { harness, on, directory } = await begin(t)
  const [file, runs] = [join(directory, 'ipam.hosts'), join(directory, 'runs')]
  const args = ['export', '--watch', directory, '--format', 'hosts', '--run', `echo >> ${runs}`]
  const watching = spawn(process.execPath, [...process.execArgv, ipamProgram(), ...args], {
    env: { ...process.env, IPAM_SERVER: harness.url },
    stdio: 'ignore',
  })
  const ended = once(watching, 'exit')
  t.teardown(async () => {
    watching.kill()
    await ended
  })
  const lines = () => (existsSync(file) ? readFileSync(file, 'utf8') : '')
  const ran = () => (existsSync(runs) ? readFileSync(runs, 'utf8').length : 0)
  await until('the first version is there', async () => ran() === 1)
  t.equal(lines(), '10.0.0.1\tweb-1\n')
  await on('allocate', '-n', 'net-1', '-H', 'web-2')
  await until('the next one is', async () => lines() === '10.0.0.1\tweb-1\n10.0.0.2\tweb-2\n')
  await until('and the command ran', async () => ran() === 2)
  // An address without a name changes nothing here.
  await on('allocate', '-n', 'net-1')
  await on('release', '10.0.0.1')
  await until('what is released is gone', async () => lines() === '10.0.0.2\tweb-2\n')
  await until('and the command ran again', async () => ran() === 3)
})
