// Tests the readiness notification to systemd (Type=notify) without systemd. Python listens, as Node has no Unix
// datagram sockets.
import { spawn, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'

const LISTENER_SCRIPT = `
import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print('listening', flush=True)
print(s.recv(4096).decode(), flush=True)
`
const hasSystemdNotify = spawnSync('systemd-notify', ['--version']).status === 0

t.test(
  'READY=1 is sent when the node is ready',
  {
    skip: hasSystemdNotify ? false : 'systemd-notify is not installed',
  },
  async t => {
    const directory = temporaryDirectory(t)
    const socket = join(directory, 'notify')
    const listener = spawn('python3', ['-c', LISTENER_SCRIPT, socket])
    t.teardown(() => listener.kill())
    const lines = createInterface(listener.stdout)[Symbol.asyncIterator]()
    await lines.next()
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
    t.equal((await lines.next()).value, 'READY=1')
    t.match(await call(url, '/readyz'), { status: 200 })
  },
)
