// Tests the readiness notification to systemd (Type=notify) without systemd. Python listens, as Node has no Unix
// datagram sockets.
import { spawn, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Test } from 'tap'
import { SystemdNotifier } from '../../src/cli/local/tell-systemd.js'
import { deferred } from '../../src/lib/index.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'

const LISTENER_SCRIPT = `
import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print('listening', flush=True)
while True:
    for line in s.recv(4096).decode().splitlines():
        if line != 'BARRIER=1': print(line, flush=True)
`
const hasSystemdNotify = spawnSync('systemd-notify', ['--version']).status === 0

const skip = hasSystemdNotify ? false : 'systemd-notify is not installed'

/** @returns a function that reads the notifications up to and including the given one */
async function listen(t: Test, socket: string): Promise<(last: string) => Promise<string[]>> {
  const listener = spawn('python3', ['-c', LISTENER_SCRIPT, socket])
  t.teardown(() => listener.kill())
  const lines = createInterface(listener.stdout)[Symbol.asyncIterator]()
  await lines.next()
  return async last => {
    const read: string[] = []
    while (read.at(-1) !== last) {
      const { done, value } = await lines.next()
      if (done) throw new Error(`${last} did not arrive after ${read}`)
      read.push(value)
    }
    return read
  }
}

t.test('a lost message is sent again, and a status is one short line', { skip }, async t => {
  const socket = join(temporaryDirectory(t), 'notify')
  const warning = deferred<string>()
  const environment = { PATH: process.env.PATH, NOTIFY_SOCKET: socket }
  const systemd = SystemdNotifier.open({ environment, stderr: warning.resolve })
  systemd?.ready()
  t.match(await warning.promise, 'could not tell systemd')
  const readUntil = await listen(t, socket)
  t.same(await readUntil('READY=1'), ['READY=1'])
  await systemd?.status(`a\nb\0${'c'.repeat(5000)}`)
  await systemd?.status('end')
  t.same(await readUntil('STATUS=end'), [`STATUS=a b ${'c'.repeat(996)}`, 'STATUS=end'])
})

t.test(
  'the steps of the start are reported, and READY=1 when the node is ready',
  { skip },
  async t => {
    const directory = temporaryDirectory(t)
    const socket = join(directory, 'notify')
    const readUntil = await listen(t, socket)
    const [port] = await freePorts(1)
    const url = `http://127.0.0.1:${port}`
    const daemon = new Daemon({
      url,
      logFile: join(directory, 'node.log'),
      args: ['--data-dir', join(directory, 'data'), '--listen', `127.0.0.1:${port}`],
      environment: { NOTIFY_SOCKET: socket },
    })
    killOnTeardown(t, [daemon])
    daemon.start()
    const steps = (await readUntil('READY=1')).join('\n')
    t.match(steps, /Not ready: its Raft log is being read.*Not ready: its state is being read/s)
    t.match(await call(url, '/readyz'), { status: 200 })
  },
)
