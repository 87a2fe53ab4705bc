// A Docker engine of the test's own: its own namespaces, socket, data and containerd.
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { pollPause } from '../support/poll-pause.js'

const run = promisify(execFile)
const DOCKERD = '/usr/sbin/dockerd'
const DOCKER = '/usr/bin/docker'
const BUSYBOX = '/bin/busybox'
const OWN_PROCESSES = ['--mount', '--pid', '--mount-proc', '--kill-child']
const START_MS_MAX = 120_000
/** An empty /run hides the machine's own engine, containerd and plugins. Containerd writes to /opt. */
const IN_OWN_RUN = `mount -t tmpfs none /run && mount -t tmpfs none /opt &&
  mkdir -p /run/docker/plugins && mount --bind "$0" /run/docker/plugins && "$@"; exit`

/** @returns why no engine can be started here, or null */
export function whyNoEngine(): string | null {
  const missing = [DOCKERD, DOCKER, BUSYBOX].find(program => !existsSync(program))
  if (missing !== undefined) return `${missing} is not installed`
  const { status } = spawnSync('unshare', ['--net', ...OWN_PROCESSES, 'true'])
  return status === 0 ? null : 'namespaces cannot be made'
}

export class Engine {
  readonly socket: string
  readonly pluginSocket: string
  readonly #directory: string
  /** Keeps the network namespace while the engine restarts, and ends with the test. */
  readonly #keeper = spawn('unshare', ['--net', 'sh', '-c', 'echo && exec cat'])
  readonly #hasNamespace = once(this.#keeper.stdout, 'data')
  readonly #controlGroup = `ipam-test-${this.#keeper.pid}`
  #daemon: ChildProcess | null = null

  constructor(directory: string) {
    this.#directory = directory
    this.socket = join(directory, 'docker.sock')
    this.pluginSocket = join(directory, 'plugins', 'ipam.sock')
    mkdirSync(join(directory, 'plugins'), { recursive: true })
  }

  /** Joins the two hosts by a wire, which each knows as eth0. */
  async wireTo(other: Engine): Promise<void> {
    await Promise.all([this.#hasNamespace, other.#hasNamespace])
    await this.#ip(`link add eth0 type veth peer name eth0 netns ${other.#keeper.pid}`)
    for (const host of [this, other])
      for (const link of ['lo', 'eth0']) await host.#ip(`link set ${link} up`)
  }

  async start(): Promise<void> {
    await this.#hasNamespace
    const path = (name: string) => join(this.#directory, name)
    // Docker 20 would otherwise write its key to /etc/docker.
    writeFileSync(path('daemon.json'), JSON.stringify({ 'deprecated-key-path': path('key.json') }))
    const engine = [
      ...[DOCKERD, '-H', `unix://${this.socket}`, '--config-file', path('daemon.json')],
      ...[
        '--data-root',
        path('data'),
        '--exec-root',
        '/run/docker',
        '--pidfile',
        '/run/docker.pid',
      ],
      ...['--iptables=false', '--ip6tables=false', '--bridge=none', '--storage-driver=vfs'],
      // Relative, so that the containers stay within the limits of the test.
      ...['--cgroup-parent', this.#controlGroup, '--exec-opt', 'native.cgroupdriver=cgroupfs'],
    ]
    const inside = ['unshare', ...OWN_PROCESSES, 'sh', '-c', IN_OWN_RUN, path('plugins'), ...engine]
    const log = openSync(path('dockerd.log'), 'a')
    const daemon = spawn('nsenter', [this.#namespace, ...inside], { stdio: ['ignore', log, log] })
    this.#daemon = daemon
    for (const startedMs = Date.now(); ; await pollPause(startedMs)) {
      if (existsSync(this.socket) && (await this.docker('ps').catch(() => null)) !== null) return
      if (daemon.exitCode !== null || Date.now() > startedMs + START_MS_MAX)
        throw new Error(`dockerd did not start: ${readFileSync(path('dockerd.log'), 'utf8')}`)
    }
  }

  /** Makes the image `busybox` of this machine's static program. */
  async importBusybox(): Promise<void> {
    const root = join(this.#directory, 'image')
    mkdirSync(root)
    copyFileSync(BUSYBOX, join(root, basename(BUSYBOX)))
    await run('tar', ['-cf', `${root}.tar`, '-C', root, '.'])
    await this.docker(`import ${root}.tar busybox`)
  }

  /** @param line words separated by spaces @returns the output @throws with the client's message */
  async docker(line: string): Promise<string> {
    const args = ['-H', `unix://${this.socket}`, '--config', this.#directory, ...line.split(' ')]
    return (await run(DOCKER, args, { env: {} })).stdout.trim()
  }

  /** Ends the engine, its containerd and its containers at once, as a power failure does. */
  async crash(): Promise<void> {
    const daemon = this.#daemon
    if (daemon === null || daemon.exitCode !== null || daemon.signalCode !== null) return
    // The first process of the namespace takes all others with it, and `unshare` waits for that.
    const first = readFileSync(`/proc/${daemon.pid}/task/${daemon.pid}/children`, 'utf8')
    process.kill(Number.parseInt(first, 10), 'SIGKILL')
    await once(daemon, 'exit')
  }

  async close(): Promise<void> {
    await this.crash()
    const ours = ['(', '-name', this.#controlGroup, '-o', '-path', `*/${this.#controlGroup}/*`, ')']
    await run('find', ['/sys/fs/cgroup', '-type', 'd', ...ours, '-delete']).catch(() => undefined)
    this.#keeper.stdin.end()
  }

  get #namespace(): string {
    return `--net=/proc/${this.#keeper.pid}/ns/net`
  }

  async #ip(line: string): Promise<void> {
    await run('nsenter', [this.#namespace, 'ip', ...line.split(' ')])
  }
}
