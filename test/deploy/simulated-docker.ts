// Simulates the `docker` commands of docs/operate/compose.md. The real Compose turns the files and variables into
// container definitions. Starting, stopping and entering the containers is simulated, and the balancer is left out.
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { type CreateRequest, composeUp } from './compose-engine.js'
import type { Container } from './container.js'
import type { ContainerLab, ContainerSpec, Invocation } from './container-lab.js'

export const SERVICES = ['node1', 'node2', 'node3']

type Running = { readonly hash: string; readonly spec: ContainerSpec; readonly process: Container }

export class SimulatedDocker {
  composeFile = 'compose.yaml'
  readonly #running = new Map<string, Running>()
  readonly #t: Test
  readonly #lab: ContainerLab

  constructor(t: Test, lab: ContainerLab) {
    this.#t = t
    this.#lab = lab
  }

  async call(invocation: Invocation): Promise<string | Buffer> {
    const { args, inputFile } = invocation
    const { images } = this.#lab
    const is = (prefix: string) => prefix.split(' ').every((word, at) => args[at] === word)
    if (is('compose run --rm -T')) return this.#runOnce(args.slice(4), invocation)
    if (is('compose exec -T')) {
      const running = this.#running.get(args[3] ?? '')
      if (running === undefined) throw new Error(`service ${args[3]} is not running`)
      return this.#lab.run({ ...running.spec, command: args.slice(4) }, inputFile)
    }
    if (is('compose up -d --no-build'))
      for (const service of args.length > 4 ? args.slice(4) : SERVICES)
        await this.#up(service, invocation)
    else if (is('compose stop')) await this.#stop(args.slice(2))
    else if (is('compose down')) await this.#stop(SERVICES)
    else if (is('tag ipam')) images.set(args[2] ?? '', images.get('ipam') ?? '')
    else if (is('build -f Dockerfile -t')) images.set(args[4] ?? '', projectRoot())
    else throw new Error(`not simulated: docker ${args.join(' ')}`)
    return ''
  }

  async #up(service: string, invocation: Invocation): Promise<void> {
    const request = await this.#definitionOf(service, invocation)
    const hash = request.Labels['com.docker.compose.config-hash'] ?? ''
    if (this.#running.get(service)?.hash === hash) return
    await this.#stop([service])
    const spec = this.#specOf(service, request)
    this.#running.set(service, { hash, spec, process: this.#lab.start(spec) })
  }

  async #stop(services: readonly string[]): Promise<void> {
    await Promise.all(services.map(service => this.#running.get(service)?.process.stop()))
    for (const service of services) this.#running.delete(service)
  }

  /** @param args `[-e NAME=VALUE] SERVICE COMMAND...` */
  async #runOnce(args: readonly string[], invocation: Invocation): Promise<Buffer> {
    const added = args[0] === '-e' ? args.slice(1, 2) : []
    const [service = '', ...Cmd] = args.slice(2 * added.length)
    const request = await this.#definitionOf(service, invocation)
    const spec = this.#specOf(service, { ...request, Cmd, Env: [...request.Env, ...added] })
    return this.#lab.run(spec, invocation.inputFile)
  }

  async #definitionOf(service: string, { variables }: Invocation): Promise<CreateRequest> {
    const envFile = readFileSync(join(this.#lab.directory('deploy/docker'), '.env'), 'utf8')
    // The shell's variables come last, because they override those in the file.
    const lines = [envFile, ...variables.filter(variable => variable.startsWith('IPAM_'))]
    const requests = await composeUp(this.#t, lines.join('\n'), [this.composeFile])
    const [, request] = [...requests].find(([name]) => name.endsWith(`-${service}-1`)) ?? []
    if (request === undefined) throw new Error(`no such service: ${service}`)
    return request
  }

  #specOf(service: string, request: CreateRequest): ContainerSpec {
    const { Image, Entrypoint, Cmd, Env, HostConfig } = request
    // A new directory stands in for each tmpfs, so that `exec` sees the container's files.
    const inMemory = Object.keys(HostConfig.Tmpfs ?? {}).map(path => `${randomUUID()}:${path}`)
    const mounts = [...(HostConfig.Binds ?? []), ...inMemory].flatMap(bind => {
      const [name, path = ''] = bind.split(':')
      return ['--bind', this.#lab.directory(`volumes/${name}`), path]
    })
    const assignments = Env.filter(variable => variable.includes('='))
    return {
      image: Image,
      slot: SERVICES.indexOf(service),
      command: [...(Entrypoint ?? []), ...(Cmd ?? [])],
      environment: Object.fromEntries(assignments.map(variable => variable.split(/=(.*)/s, 2))),
      mounts,
    }
  }
}
