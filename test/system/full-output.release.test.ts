// A node whose standard error or standard output is on a full disk, for which /dev/full stands.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { until } from './until.js'

async function startWith(t: Test, redirection: string): Promise<Daemon> {
  const directory = temporaryDirectory(t)
  const [port] = await freePorts(1)
  const daemon = new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--port', `${port}`],
    environment: { IPAM_ADMIN_PASSWORD: '' },
    wrapper: ['sh', '-c', `exec "$@" ${redirection}`, 'sh'],
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  return daemon
}

t.test('a node that can write no line serves, counts them, and stops in order', async t => {
  const daemon = await startWith(t, '> /dev/full 2>&1')
  const metrics = await (await fetch(`${daemon.url}/metrics`)).text()
  t.match(metrics, /^ipam_log_lines_dropped_total\{stream="stderr"\} [1-9]/m)
  t.match(metrics, /^ipam_log_lines_dropped_total\{stream="stdout"\} 4$/m)
  t.equal(await daemon.end('SIGTERM'), 0)
})

t.test('the log says that the first password could not be printed, and what to do', async t => {
  const daemon = await startWith(t, '> /dev/full')
  const log = (): string => readFileSync(daemon.options.logFile, 'utf8')
  await until('the log says so', () => log().includes('in its data directory'))
  t.match(log(), /"level":"error".*first password of admin.*admin-password/)
  t.notMatch(log(), /sign in as/)
  t.equal(await daemon.end('SIGTERM'), 0)
})
