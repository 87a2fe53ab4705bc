// Checks which nodes `ipam-rolling-restart` and `update-nodes` restart when some have failed. `ssh` and `docker` are stand-ins.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

const SLOW_DISK = 'writes to the log keep stalling, and node'
const HUNG_DISK = 'a write to the log has waited 12 s for the disk'

const UNITS = {
  ready: 'ActiveState=active\nStatusText=Ready',
  olderRelease: 'ActiveState=active\nStatusText=',
  slow: `ActiveState=active\nStatusText=Not ready: ${SLOW_DISK} 2 is ready with a healthy disk`,
  hung: `ActiveState=active\nStatusText=Not ready: ${HUNG_DISK}`,
  down: 'ActiveState=inactive\nStatusText=Stopped',
  frozen: 'ActiveState=active\nStatusText=Ready\nState:\tD (disk sleep)',
  unreachable: '',
}
const READINESS = {
  ready: 'ready',
  slow: `not ready: disk-speed: ${SLOW_DISK} 2 is ready with a healthy disk`,
  hung: `not ready: disk: ${HUNG_DISK}`,
}

type Result = { readonly restarted: string; readonly error: string }

t.test('the scripts recognise a slow disk by the words that the node uses', async t => {
  const source = readFileSync(join(projectRoot(), 'src/node/health/readiness.ts'), 'utf8')
  t.match(source, SLOW_DISK)
  t.match(source, "'disk-speed'")
})

t.test('ipam-rolling-restart', async t => {
  const restart = (states: readonly (keyof typeof UNITS)[], order = '1 2 3') => {
    const directory = temporaryDirectory(t)
    for (const [at, state] of states.entries())
      writeFileSync(join(directory, `node${at + 1}`), UNITS[state])
    const ssh = `[ -s "$1" ] || exit 255
      [ "$2" = sudo ] || exec cat "$1"
      echo "$1" >> restarted
      echo '${UNITS.ready}' > "$1"`
    return run(directory, 'ipam-rolling-restart', order, { ssh, sleep: '' })
  }
  const all = { restarted: 'node1 node2 node3', error: '' }
  t.same(await restart(['ready', 'olderRelease', 'slow']), all, 'all nodes can store entries')
  for (const state of ['hung', 'down', 'frozen', 'unreachable'] as const)
    assertRefused(t, await restart(['ready', 'ready', state]), `node3 is ${state}`)
  t.match((await restart(['ready', 'ready', 'hung'])).error, HUNG_DISK, 'the reason is given')
  assertRefused(t, await restart(['slow', 'ready', 'down']), 'the quorum needs the slow node')
  const repair = await restart(['ready', 'down', 'hung'], '3 2 1')
  t.same(repair, { restarted: 'node3 node2 node1', error: '' }, 'failed nodes can be repaired')
  const outage = await restart(['hung', 'down', 'down'])
  t.same(outage.restarted.split(' ').sort(), ['node1', 'node2', 'node3'], 'no node is ready')
})

t.test('update-nodes', async t => {
  const update = async (states: readonly (keyof typeof READINESS)[], order = '1 2 3') => {
    const directory = temporaryDirectory(t)
    for (const [at, state] of states.entries())
      writeFileSync(join(directory, `node${at + 1}`), READINESS[state])
    const server = createServer((request, response) => {
      const body = readFileSync(join(directory, dirname(request.url ?? '')), 'utf8')
      response.writeHead(body.startsWith('ready') ? 200 : 503).end(body)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    t.teardown(() => void server.close())
    const { port } = server.address() as AddressInfo
    const docker = `[ "$2" = up ] || exec '${process.execPath}' -e "$(echo "$7" | sed "s|:8080|:${port}/$4|")"
      echo "$5" >> restarted
      echo ready > "$5"`
    return run(directory, 'docker/update-nodes', order, { docker })
  }
  assertRefused(t, await update(['ready', 'ready', 'hung']), 'node3 cannot store entries')
  assertRefused(t, await update(['slow', 'ready', 'hung']), 'the quorum needs the slow node')
  t.same(await update(['ready', 'ready', 'slow'], '1'), { restarted: 'node1', error: '' })
  t.same(await update(['hung', 'hung', 'hung'], '3'), { restarted: 'node3', error: '' })
})

function assertRefused(t: Test, { restarted, error }: Result, message: string): void {
  t.equal(restarted, '', message)
  t.match(error, /node1 was not \w+, because node3 is not/)
}

/** @param programs shell scripts that replace the programs of the same name */
async function run(
  directory: string,
  script: string,
  order: string,
  programs: { readonly [name: string]: string },
): Promise<Result> {
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(directory, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  const log = join(directory, 'restarted')
  writeFileSync(log, '')
  const nodes = order.split(' ').map(id => `node${id}`)
  const options = { cwd: directory, env: { PATH: `${directory}:/usr/bin:/bin` } }
  const error = await new Promise<string>(resolve =>
    execFile(
      'sh',
      [join(projectRoot(), 'deploy', script), ...nodes],
      options,
      (failure, _, stderr) => resolve(failure === null ? '' : `failed: ${stderr}`),
    ),
  )
  return { restarted: readFileSync(log, 'utf8').trim().replaceAll('\n', ' '), error }
}
