// Runs the real Docker Compose against a mock of the engine's API, which only records the containers it should create.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

/** The body of `POST /containers/create`. */
export type CreateRequest = {
  readonly Image: string
  readonly Entrypoint: readonly string[] | null
  readonly Cmd: readonly string[] | null
  /** A name without `=` means that the variable is unset. */
  readonly Env: readonly string[]
  readonly User: string
  readonly Labels: { readonly [name: string]: string }
  readonly HostConfig: {
    readonly ReadonlyRootfs: boolean
    readonly CapDrop: readonly string[] | null
    readonly Binds: readonly string[] | null
    readonly PortBindings: { readonly [port: string]: readonly object[] }
    readonly Tmpfs?: { readonly [path: string]: string }
  }
}

const API_VERSION = '1.47'

class MockEngine {
  readonly containers = new Map<string, CreateRequest>()
  readonly started = new Set<string>()

  /** @returns status and body */
  answer(method: string, url: URL, body: string): [number, unknown] {
    const path = url.pathname.replace(/^\/v[\d.]+/, '')
    const [, kind, id = '', action] = path.split('/')
    if (kind === '_ping' || kind === 'version' || kind === 'info')
      return [200, { ApiVersion: API_VERSION, OSType: 'linux' }]
    if (kind === 'images') return [200, { Id: 'sha256:1', Os: 'linux', Config: {} }]
    if (path === '/networks' || path === '/volumes') return [200, kind === 'networks' ? [] : {}]
    if (path === '/containers/json') return [200, this.#list(url.searchParams.get('filters') ?? '')]
    if (path === '/containers/create') {
      const name = url.searchParams.get('name') ?? ''
      this.containers.set(name, JSON.parse(body))
      return [201, { Id: name }]
    }
    if (id === 'create') return [201, { Id: 'made', Name: JSON.parse(body).Name }]
    if (kind === 'containers' && action === 'json') return [200, this.#inspect(id)]
    if (kind === 'containers' && action === 'start') {
      this.started.add(id)
      return [204, undefined]
    }
    return [404, { message: `the mock has no ${method} ${path}` }]
  }

  #list(filters: string): unknown[] {
    const wanted = Object.keys(JSON.parse(filters || '{}').label ?? {}).map(pair => pair.split('='))
    return [...this.containers]
      .filter(([, { Labels }]) =>
        wanted.every(([key = '', value]) => !value || Labels[key] === value),
      )
      .map(([Id, { Labels }]) => ({ Id, Names: [`/${Id}`], Labels, State: this.#stateOf(Id) }))
  }

  #inspect(Id: string): unknown {
    const Config = this.containers.get(Id)
    const State = { Status: this.#stateOf(Id) }
    return { Id, Name: `/${Id}`, Config, State, NetworkSettings: { Networks: {} } }
  }

  #stateOf(id: string): string {
    return this.started.has(id) ? 'running' : 'created'
  }
}

/**
 * `docker compose up -d` with our files.
 * @param variables the text of `.env`
 * @returns the started containers by name @throws with the message of Compose
 */
export async function composeUp(
  t: Test,
  variables: string,
  files = ['compose.yaml'],
): Promise<Map<string, CreateRequest>> {
  const directory = temporaryDirectory(t)
  const engine = new MockEngine()
  const server = createServer(async (request, response) => {
    const url = new URL(request.url ?? '', 'http://engine')
    const [status, body] = engine.answer(request.method ?? '', url, await text(request))
    response.writeHead(status, { 'Content-Type': 'application/json', 'Api-Version': API_VERSION })
    response.end(JSON.stringify(body))
  })
  const socket = join(directory, 'engine.sock')
  await once(server.listen(socket), 'listening')
  t.teardown(() => void server.close())
  // Compose gets no other variable and an empty configuration, so that it cannot find a real engine.
  const env = {
    PATH: process.env.PATH,
    HOME: directory,
    DOCKER_HOST: `unix://${socket}`,
    DOCKER_CONFIG: join(directory, 'config'),
  }
  mkdirSync(env.DOCKER_CONFIG)
  const envFile = join(directory, '.env')
  writeFileSync(envFile, variables)
  const fileArgs = files.flatMap(file => ['-f', resolve(projectRoot(), 'deploy', 'docker', file)])
  const args = [...fileArgs, '--env-file', envFile, 'up', '-d']
  await promisify(execFile)('docker-compose', args, { env })
  return new Map([...engine.containers].filter(([name]) => engine.started.has(name)))
}
