// Nodes in network namespaces, with the entrypoint and the options of deploy/docker/compose.yaml. Unlike the simulated
// `docker`, this needs no Compose, and can start each node with its own release and variables.
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { parse } from 'yaml'
import { projectRoot } from '../support/processes.js'
import { until } from '../system/until.js'
import type { Container } from './container.js'
import { ContainerLab, type ContainerSpec, OLD_RELEASE, PASSWORD } from './container-lab.js'

export type Variables = { readonly [name: string]: string }

export type NodeSetup = {
  readonly image: 'old' | 'new'
  readonly variables?: Variables
  /** By default, each node keeps its own. */
  readonly volume?: string
}

type Service = { readonly entrypoint: string[]; readonly environment: Variables }

export const FIRST_SECRET = 'the first secret, for tests only'
/** The fourth is for a node that joins. */
const NAMES = ['node1', 'node2', 'node3', 'node4']

export class ComposeNodes {
  readonly lab: ContainerLab
  readonly #running = new Map<number, Container>()
  #token = ''

  private constructor(lab: ContainerLab) {
    this.lab = lab
  }

  static async open(t: Test): Promise<ComposeNodes> {
    const lab = await ContainerLab.open(t, NAMES)
    lab.images.set('old', OLD_RELEASE).set('new', projectRoot())
    return new ComposeNodes(lab)
  }

  /** Starts three nodes, and signs in. */
  async createCluster(setup: NodeSetup): Promise<void> {
    for (const nodeId of [1, 2, 3]) await this.start(nodeId, setup)
    for (const nodeId of [1, 2, 3]) await this.lab.waitUntilReady(nodeId - 1)
    const credentials = { username: 'admin', password: PASSWORD }
    const login = await until('admin exists', () => this.request(1, '/api/auth/login', credentials))
    this.#token = JSON.parse(login).access_token
    this.#token = JSON.parse(await this.request(1, '/api/v1/tokens', {})).token
  }

  /** Stops the node first, if it runs. */
  async start(nodeId: number, setup: NodeSetup): Promise<Container> {
    await this.stop(nodeId)
    const container = this.lab.start(this.#specOf(nodeId, setup, ['serve']))
    this.#running.set(nodeId, container)
    return container
  }

  async startUntilReady(nodeId: number, setup: NodeSetup): Promise<void> {
    await this.start(nodeId, setup)
    await this.lab.waitUntilReady(nodeId - 1)
  }

  async stop(nodeId: number): Promise<void> {
    await this.#running.get(nodeId)?.stop()
  }

  /** Runs `ipam` as the admin, on a node's volume and in its namespace. @throws if it fails */
  run(nodeId: number, setup: NodeSetup, line: string, inputFile?: string): Promise<Buffer> {
    const variables = { ...setup.variables, IPAM_API_TOKEN: this.#token, TMPDIR: '/data' }
    return this.lab.run(this.#specOf(nodeId, { ...setup, variables }, line.split(' ')), inputFile)
  }

  request(nodeId: number, path: string, body?: object): Promise<string> {
    const header = this.#token === '' ? [] : ['-H', `Authorization: Bearer ${this.#token}`]
    const data = body === undefined ? [] : ['--json', JSON.stringify(body)]
    return this.lab.curl(nodeId - 1, path, ...header, ...data)
  }

  #specOf(nodeId: number, setup: NodeSetup, args: readonly string[]): ContainerSpec {
    const { entrypoint, environment } = composeService()
    const line = `  - { node_id: 4, raft_addr: "node4:5001", api_addr: "node4:8080" }\n`
    const volume = this.lab.directory(`volumes/${setup.volume ?? nodeId}`)
    const memory = this.lab.directory(`volumes/${randomUUID()}`)
    return {
      image: setup.image,
      slot: nodeId - 1,
      command: [...entrypoint.map(word => word.replaceAll('$$', () => '$')), ...args],
      environment: {
        CLUSTER_SECRET: FIRST_SECRET,
        CLUSTER_YAML: `${environment.CLUSTER_YAML}${nodeId === 4 ? line : ''}`,
        IPAM_CONFIG: `${environment.IPAM_CONFIG}`,
        IPAM_PEER_LISTEN: `${environment.IPAM_PEER_LISTEN}`,
        IPAM_NODE: `${nodeId}`,
        IPAM_ADMIN_PASSWORD: PASSWORD,
        ...setup.variables,
      },
      mounts: ['--bind', volume, '/data', '--bind', memory, '/run/ipam'],
    }
  }
}

function composeService(): Service {
  return parse(readFileSync(join(projectRoot(), 'deploy/docker/compose.yaml'), 'utf8'))['x-node']
}
