// The machine on which the manual's procedures for Compose and Kubernetes run: three network namespaces for containers,
// and a shell in which `docker` or `kubectl` is answered by the test.
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import type { Test } from 'tap'
import { Host } from '../dhcp/host.js'
import { projectRoot } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { type Container, type ContainerOptions, startContainer } from './container.js'

export const OLDER_PROGRAM = process.env.IPAM_OLDER_PROGRAM ?? ''
export const OLD_RELEASE = resolve(OLDER_PROGRAM, '../../..')
export const PASSWORD = 'for tests only'

/** One call of `docker` or `kubectl`. */
export type Invocation = {
  readonly args: readonly string[]
  /** As `NAME=VALUE`. */
  readonly variables: readonly string[]
  readonly inputFile: string
}

/** @returns the standard output @throws if the command fails */
export type Simulator = (invocation: Invocation) => Promise<string | Buffer>

/** `slot` is the index of the network namespace, from 0. */
export type ContainerSpec = ContainerOptions & { readonly image: string; readonly slot: number }

export class ContainerLab {
  /** From an image's name to the root of a built release. */
  readonly images = new Map<string, string>()
  /** The image of the long-running container that was last started in each slot. */
  readonly nodeImages: string[] = []
  readonly #t: Test
  readonly #root: string
  readonly #hosts: Host[] = []
  /** The namespace of the bridge that connects the slots. */
  readonly #hub: Host

  private constructor(t: Test, hub: Host) {
    this.#t = t
    this.#hub = hub
    this.#root = temporaryDirectory(t)
  }

  /** @param names the host name of each slot */
  static async open(t: Test, names: readonly string[]): Promise<ContainerLab> {
    const hub = await Host.open()
    const lab = new ContainerLab(t, hub)
    t.teardown(() => Promise.all([hub, ...lab.#hosts].map(host => host.close())))
    await hub.ip('link add name lan up type bridge')
    for (const slot of names.keys()) {
      const host = await Host.open()
      lab.#hosts.push(host)
      await hub.ip(`link add name v${slot} up master lan type veth peer e0 netns ${host.pid}`)
      await host.ip(`addr add 192.0.2.${slot + 1}/24 dev e0`, 'link set e0 up')
    }
    const lines = names.map((name, slot) => `192.0.2.${slot + 1} ${name}\n`)
    writeFileSync(join(lab.#root, 'hosts'), lines.join(''))
    cpSync(join(projectRoot(), 'deploy'), lab.directory('deploy'), { recursive: true })
    return lab
  }

  /** Creates the directory if it does not exist. */
  directory(name: string): string {
    const path = join(this.#root, name)
    mkdirSync(path, { recursive: true })
    return path
  }

  start(spec: ContainerSpec): Container {
    this.nodeImages[spec.slot] = spec.image
    return this.#spawn(spec)
  }

  #spawn(spec: ContainerSpec): Container {
    const release = this.images.get(spec.image)
    if (release === undefined) throw new Error(`there is no image ${spec.image}`)
    const mounts = [...spec.mounts, '--ro-bind', join(this.#root, 'hosts'), '/etc/hosts']
    const networkPid = (this.#hosts[spec.slot] as Host).pid
    return startContainer(this.#t, { ...spec, mounts, release, networkPid })
  }

  /** Runs a container to its end. Its input is a pipe, as under a container runtime. @throws if it fails */
  async run(spec: ContainerSpec, inputFile?: string): Promise<Buffer> {
    const piping = inputFile && {
      command: ['sh', '-c', 'cat /input | "$@"', 'sh', ...spec.command],
      mounts: [...spec.mounts, '--ro-bind', inputFile, '/input'],
    }
    const container = this.#spawn({ ...spec, ...piping })
    const { code, output } = await container.ended
    if (code !== 0) throw new Error(`exit code ${code}: ${container.log()}`)
    return output
  }

  /** Sends an HTTP request to a node. @throws unless it succeeds */
  curl(slot: number, path: string, ...options: readonly string[]): Promise<string> {
    const command = ['curl', '-sS', '--fail-with-body', ...options, `http://127.0.0.1:8080${path}`]
    return (this.#hosts[slot] as Host).run(command)
  }

  async waitUntilReady(slot: number): Promise<void> {
    await until(`node ${slot + 1} is ready`, () => this.curl(slot, '/readyz'))
  }

  /** @returns the packets that have crossed the bridge during `action`, as Latin-1 text. The first two slots must run. */
  async capture(action: () => Promise<unknown>): Promise<string> {
    const file = join(this.#root, `${randomUUID()}.pcap`)
    const tcpdump = this.#hub.start(`tcpdump -i lan -n -U -B 32768 -Z root -w ${file}`)
    await until('tcpdump listens', () => tcpdump.output().includes('listening on'))
    await action()
    // Once this unencrypted request is in the file, so is everything before it.
    const marker = randomUUID()
    await (this.#hosts[0] as Host).run(`curl -s http://192.0.2.2:8080/healthz?${marker}`)
    await until('the capture is complete', () => readFileSync(file).includes(marker))
    tcpdump.child.kill('SIGINT')
    await tcpdump.exited
    if (!tcpdump.output().includes('\n0 packets dropped by kernel'))
      throw new Error(`the capture is incomplete: ${tcpdump.output()}`)
    return readFileSync(file, 'latin1')
  }

  /** Puts a program on the shell's PATH that passes each call to `simulate`. */
  async install(program: string, simulate: Simulator): Promise<void> {
    const server = createServer(async (request, response) => {
      const call = await text(request)
      const read = (name: string) => readFileSync(join(call, name), 'utf8').split('\0').slice(0, -1)
      const inputFile = join(call, 'input')
      try {
        response.end(await simulate({ args: read('args'), variables: read('env'), inputFile }))
      } catch (error) {
        response.writeHead(500).end(`${error}\n`)
      }
    })
    const socket = join(this.#root, 'simulator.sock')
    await once(server.listen(socket), 'listening')
    this.#t.teardown(() => void server.close())
    // Standard input is read only by the calls that pass it on.
    const script = `#!/bin/sh
      cd "$(mktemp -d -p '${this.directory('calls')}')"
      printf '%s\\0' "$@" > args
      env -0 > env
      case " $* " in *' -T '* | *' -i '* | *' -f - '*) cat;; esac > input
      curl -s --fail-with-body --unix-socket '${socket}' -d "$PWD" http://simulator > output && exec cat output
      cat output >&2
      exit 1\n`
    writeFileSync(join(this.directory('bin'), program), script, { mode: 0o755 })
  }

  /** Runs bash in the copy of `deploy`. @returns its output @throws if the script fails */
  async shell(script: string): Promise<string> {
    const child = spawn('bash', ['--norc', '-ec', `exec 2>&1\n${script}`], {
      cwd: this.directory('deploy'),
      env: { PATH: `${this.directory('bin')}:/usr/bin:/bin` },
      stdio: ['ignore', 'pipe', 'ignore'],
      timeout: 300_000,
    })
    const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')])
    if (code !== 0) throw new Error(`the script ended with ${code}: ${output}`)
    return output
  }
}
