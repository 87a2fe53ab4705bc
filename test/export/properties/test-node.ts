// A node in this process: a real store behind the HTTP server, with a clock that stands still.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { makeApiToken, systemRandom } from '../../../src/auth/index.js'
import type { SubmitContext } from '../../../src/gateway/index.js'
import { type ActionLink, COMMAND_VERSION, type Command } from '../../../src/ledger/index.js'
import { createStateFolder } from '../../../src/store/directory-layout.js'
import { Harness, type Reply } from '../../http/harness.js'
import type { EndState } from '../../ledger/walk/walk.js'
import { StoreGateway } from '../../support/store-gateway.js'

export type Json = Reply['json']
/** An entry of an export. In an edited one, null is an emptied field. */
export type Fields = { readonly [field: string]: Json }

export class TestNode {
  #headers: Record<string, string> = {}
  #context: SubmitContext | undefined

  private constructor(
    readonly gateway: StoreGateway,
    readonly harness: Harness,
    readonly directory: string | null,
  ) {}

  /** @param clusterUuid another cluster needs one of its own, or it takes exports for its own */
  static empty(timeMs: number, clusterUuid?: string): Promise<TestNode> {
    return TestNode.#start(null, timeMs, clusterUuid)
  }

  static async withState({ bytes, timeMs }: EndState): Promise<TestNode> {
    const directory = mkdtempSync(join(tmpdir(), 'ipam-export-'))
    // Opening a store lays the directory out.
    await (await StoreGateway.open(directory)).store.close()
    writeFileSync(createStateFolder(directory), bytes)
    return TestNode.#start(directory, timeMs)
  }

  static async #start(
    directory: string | null,
    timeMs: number,
    clusterUuid?: string,
  ): Promise<TestNode> {
    const gateway = await StoreGateway.open(
      directory ?? ':memory:',
      COMMAND_VERSION,
      timeMs,
      clusterUuid,
    )
    const harness = await new Harness(withClusterTime(gateway)).start()
    // Compiling the schemas would take longer than the properties.
    harness.openApiValidator = null
    const node = new TestNode(gateway, harness, directory)
    await node.#signIn()
    return node
  }

  /** Some of the APIs answer only to a user. */
  async #signIn(): Promise<void> {
    const user = { username: 'exporter', email: 'exporter@example.org', passwordHash: 'a-hash' }
    this.run({ type: 'user.create', ...user, role: 'admin', theme: 'light' })
    const userId = Math.max(...this.gateway.store.reads.rows.users.all().map(({ id }) => id))
    const { text, hash, hint } = makeApiToken(systemRandom)
    const terms = { description: null, addresses: [], ttlMs: null }
    this.run({ type: 'api-token.create', userId, hash, hint, ...terms })
    this.#headers = { authorization: `Bearer ${text}` }
    // Any write shows the context in which this user's commands run.
    await this.call('POST', '/api/v1/dhcp/resume', {})
    this.#context = this.gateway.submitsAsked.at(-1)?.context
  }

  call(method: string, path: string, body?: object | string): Promise<Reply> {
    return this.harness.call(method, path, body, this.#headers)
  }

  get nowMs(): number {
    return this.harness.gateway.timeMs
  }

  /** @throws unless the answer is 200 */
  async get(path: string): Promise<Json> {
    const { status, json, text } = await this.call('GET', path)
    if (status !== 200) throw new Error(`GET ${path}: ${status} ${text}`)
    return json
  }

  /** The entries of an export, without the stamps that tie them to this cluster. */
  async entries(): Promise<Fields[]> {
    return (await this.stampedEntries()).map(({ export_stamp: _, ...entry }) => entry)
  }

  async stampedEntries(): Promise<Fields[]> {
    return (await this.get('/api/v1/export?format=json')).entries
  }

  async exportAs(format: string): Promise<Buffer> {
    const response = await fetch(`${this.harness.url}/api/v1/export?format=${format}`)
    if (!response.ok) throw new Error(await response.text())
    return Buffer.from(await response.arrayBuffer())
  }

  /** @throws if the command is refused */
  run(command: Command, context?: SubmitContext): void {
    const outcome = this.gateway.apply(command, context)
    if (!outcome.ok) throw new Error(`${command.type}: ${JSON.stringify(outcome.refusal)}`)
  }

  /** With the rights of the user who is signed in. */
  /** Whom `runAsUser` acts for. */
  get user(): { readonly actor: string; readonly userId: number | null } {
    const { origin, principal } = this.#context ?? {}
    return { actor: origin?.actor ?? 'system', userId: principal?.userId ?? null }
  }

  runAsUser(command: Command): void {
    this.run(command, this.#context)
  }

  /** Like `runAsUser`, but a refusal is no error. */
  tryAsUser(command: Command, action?: ActionLink): void {
    this.gateway.apply(command, this.#context && { ...this.#context, action })
  }

  async close(): Promise<void> {
    await this.harness.server.close()
    await this.gateway.store.close()
    if (this.directory !== null) rmSync(this.directory, { recursive: true })
  }
}

/** The server's time is that of the log plus the corrections of the clock, which the walk makes. */
function withClusterTime(gateway: StoreGateway): StoreGateway {
  return new Proxy(gateway, {
    get(_, key: keyof StoreGateway) {
      if (key === 'timeMs')
        return gateway.timeMs + (gateway.store.reads.cluster()?.time?.addedMs ?? 0)
      const member = gateway[key]
      return typeof member === 'function' ? member.bind(gateway) : member
    },
  })
}
