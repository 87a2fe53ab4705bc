// A network namespace that stands for one machine. It and its processes end with this process, even if that is killed.
import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import type { Socket } from 'node:dgram'
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'

/** A program that was started on a host. `output` is what it has written so far, to both streams. */
export type Running = {
  readonly child: ChildProcess
  readonly exited: Promise<number | null>
  output(): string
  stop(): Promise<void>
}

const RUN_MS_MAX = 120_000

// A socket stays in the namespace in which it was made, also when it is handed to another process.
const HAND_OVER_UDP = `const [address, port] = process.argv.slice(1)
  const socket = dgram.createSocket({ type: 'udp4', reuseAddr: true })
  socket.bind(Number(port), address, () => process.send('', socket))`
const FORWARD = `process.once('message', (port, server) => {
  server.on('connection', outer => {
    const inner = net.connect(port, '127.0.0.1')
    stream.pipeline(outer.setNoDelay(), inner.setNoDelay(), outer, () => {})
  })
  process.send('')
})`

export class Host {
  readonly #keeper: ChildProcess
  readonly #running = new Set<Running>()

  private constructor(keeper: ChildProcess) {
    this.#keeper = keeper
  }

  static async open(): Promise<Host> {
    const keeper = spawn('unshare', ['--net', 'sh', '-ec', 'ip link set lo up; echo; exec cat'])
    await once(keeper.stdout, 'readable')
    if (keeper.stdout.read() === null) throw new Error('no network namespace could be made')
    return new Host(keeper)
  }

  /** Names the namespace, as in `ip link set DEVICE netns PID`. */
  get pid(): number {
    return this.#keeper.pid as number
  }

  /** Put before a command, it runs that command here. */
  get wrapper(): string[] {
    return ['setpriv', '--pdeathsig', 'KILL', 'nsenter', `--net=/proc/${this.pid}/ns/net`]
  }

  /** @param command its words, or a line whose words hold no spaces */
  start(command: string | readonly string[], stdio: StdioOptions = 'pipe'): Running {
    const words = typeof command === 'string' ? command.split(' ') : command
    const env = { PATH: process.env.PATH }
    const child = spawn('env', [...this.wrapper, ...words], { env, stdio })
    let output = ''
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', bytes => {
        output += bytes
      })
    }
    const exited = new Promise<number | null>(resolve => child.once('close', resolve))
    const stop = async (): Promise<void> => {
      child.kill('SIGKILL')
      await exited
    }
    const running = { child, exited, output: () => output, stop }
    this.#running.add(running)
    void exited.then(() => this.#running.delete(running))
    return running
  }

  /** @returns its output @throws unless it exits with 0 within two minutes */
  async run(command: string | readonly string[]): Promise<string> {
    const running = this.start(command)
    const timer = setTimeout(running.stop, RUN_MS_MAX)
    const code = await running.exited
    clearTimeout(timer)
    if (code !== 0) throw new Error(`${command} ended with ${code}: ${running.output()}`)
    return running.output()
  }

  /** @param lines such as `addr add 10.1.0.5/24 dev e0` */
  async ip(...lines: readonly string[]): Promise<void> {
    await this.run(['sh', '-ec', lines.map(line => `ip ${line}`).join('\n')])
  }

  /** A UDP socket of this host for use in this process. The caller closes it. */
  async udpSocket(address: string, port: number): Promise<Socket> {
    const helper = this.#script(HAND_OVER_UDP, address, String(port))
    const socket = (await answerOf(helper)) as Socket
    await helper.stop()
    return socket
  }

  /** Passes connections to a port of the machine's loopback on to the same port of this host's. */
  async forward(port: number): Promise<void> {
    const server: Server = createServer().listen(port, '127.0.0.1')
    await once(server, 'listening')
    const helper = this.#script(FORWARD)
    helper.child.send(port, server)
    await answerOf(helper).finally(() => server.close())
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running].map(running => running.stop()))
    this.#keeper.stdin?.end()
  }

  #script(text: string, ...args: readonly string[]): Running {
    return this.start([process.execPath, '-e', text, ...args], ['ignore', 'pipe', 'pipe', 'ipc'])
  }
}

/** @returns the handle that came with the helper's first message */
function answerOf(helper: Running): Promise<unknown> {
  return new Promise((resolve, reject) => {
    helper.child.once('message', (_, handle) => resolve(handle))
    void helper.exited.then(() => reject(new Error(`a helper has ended: ${helper.output()}`)))
  })
}
