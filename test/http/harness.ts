// Test harness: a real HTTP server on a free loopback port, backed by a real store without Raft,
// and a client that returns responses as text and JSON.

import type { AddressInfo } from 'node:net'
import { Registry } from '@prometheus-io/client'
import type { Test } from 'tap'
import {
  type Argon2,
  KeyRing,
  nativeArgon2,
  PasswordHasher,
  passwordHasherDefaults,
  Sealer,
  systemRandom,
  VerifiedTokens,
} from '../../src/auth/index.js'
import { Decisions } from '../../src/dhcp/diagnostics/decision-log.js'
import { explainOffer } from '../../src/dhcp/index.js'
import type { Responder } from '../../src/dhcp/responder.js'
import {
  createHttpServer,
  defaultHttpOptions,
  type HttpOptions,
  type HttpServer,
  type ReadinessCheck,
} from '../../src/http/index.js'
import {
  type Admission,
  defaultServiceOptions,
  type RaftStatusView,
  Service,
  type ServiceOptions,
} from '../../src/service/index.js'
import { openReaderInThread } from '../support/reader-in-thread.js'
import { openGateway, type StoreGateway } from '../support/store-gateway.js'
import { OpenApiValidator } from './contract/openapi-validator.js'

export type Reply = {
  readonly status: number
  readonly headers: Headers
  readonly text: string
  /** Parsed when it is JSON; null otherwise. */
  // biome-ignore lint/suspicious/noExplicitAny: tests read arbitrary fields of responses.
  readonly json: any
}

export type Logged = { readonly level: string; readonly fields: object; readonly message: string }

/** Argon2's minimum parameters, to keep the tests fast. */
const cheapParameters = { memoryKib: 8, passes: 1, lanes: 1 }

/** Rate limits are off by default, since most tests would exceed them. */
const noLimits = { ...defaultHttpOptions.limits, enabled: false }

export class Harness {
  /** Readiness checks that a test may add. */
  readonly readinessChecks: ReadinessCheck[] = []
  /** The test deliveries requested so far: a webhook's URL, or 'mail'. */
  readonly testDeliveries: string[] = []
  /** Makes test deliveries fail with this message. */
  testDeliveryError: string | null = null
  readonly logged: Logged[] = []
  /** Of node 1. Node 2 does not answer. */
  readonly dhcpDecisions = new Decisions()
  /** What the other nodes answer about their decisions, by node id. */
  readonly dhcpPeers = new Map<number, Pick<Decisions, 'select'>>()
  dhcpServer: Responder | null = null
  readonly registry = new Registry()
  /** The target node of each requested leadership transfer. */
  readonly leadershipTransfers: number[] = []
  raftStatus: RaftStatusView = leaderlessFollower
  mode: 'cluster' | 'standalone' = 'cluster'
  /** The software version of each node, by node id. */
  readonly softwareVersions = new Map([[1, { program: '1.0.0', commandVersion: 2 }]])
  upgradeHolders: readonly number[] = []
  /** Whether this node has been removed from the cluster. */
  removed = false
  /** The reason given to requests that arrive before `serve` is called. */
  notReadyReason = 'waiting for node 2 of the new cluster'
  url = ''
  port = 0
  server!: HttpServer
  /** What the server serves. */
  service!: Service
  hasher!: PasswordHasher
  /** Encrypts stored secrets. It has no cluster secret, unless a test replaces it before the start. */
  sealer = new Sealer(null, systemRandom)
  /** Without it the node has no CA, and invites nobody. A test may set it before the start. */
  admission: Admission | null = null
  /** Schedules the server's timers; a test may replace it. */
  setTimer = afterTimeout
  /** Added to the server's monotonic time, so that a test need not wait. */
  skippedMs = 0
  /** How many times a password was verified against a hash. */
  passwordVerifications = 0
  /** Validates every response of `call` against the OpenAPI document. */
  openApiValidator: OpenApiValidator | null = null
  /** The options that the OpenAPI document depends on, as the key under which it is cached. */
  #documentOptions = ''
  #serviceOptions = defaultServiceOptions
  readonly #log = {
    debug: this.#logAt('debug'),
    info: this.#logAt('info'),
    warn: this.#logAt('warn'),
    error: this.#logAt('error'),
  }
  readonly #clock = {
    monotonicMs: () => performance.now() + this.skippedMs,
    wallMs: () => this.gateway.timeMs,
    after: (delayMs: number, callback: () => void) => this.setTimer(delayMs, callback),
  }
  #onStatus: (status: { leaderId: number }) => void = () => undefined

  constructor(readonly gateway: StoreGateway) {}

  async start(options: Partial<HttpOptions & ServiceOptions> = {}): Promise<this> {
    await this.listen(options)
    return this.serve()
  }

  /** Listens like a node that is still starting: requests wait until `serve` is called. */
  async listen(options: Partial<HttpOptions & ServiceOptions> = {}): Promise<this> {
    const hasher = new PasswordHasher(
      { ...passwordHasherDefaults, parameters: cheapParameters },
      { argon2: this.#argon2(), timer: { after: afterTimeout }, random: systemRandom },
    )
    this.hasher = hasher
    this.#serviceOptions = { ...defaultServiceOptions, ...options }
    this.#documentOptions = JSON.stringify([options.auth, options.publicUrl])
    this.server = createHttpServer(
      {
        ...defaultHttpOptions,
        listen: [{ host: '127.0.0.1', port: 0 }],
        limits: noLimits,
        ...options,
      },
      {
        node: { nodeId: 1, mode: this.mode },
        startupWaitReason: () => this.notReadyReason,
        log: this.#log,
        clock: this.#clock,
        registry: this.registry,
        version: '1.0.0',
      },
    )
    const [address] = (await this.server.listen()) as [AddressInfo]
    this.port = address.port
    this.url = `${options.tls ? 'https' : 'http'}://127.0.0.1:${address.port}`
    return this
  }

  #logAt(level: string) {
    return (fields: object, message: string) => void this.logged.push({ level, fields, message })
  }

  /** Finishes the start, so that requests are served. */
  async serve(): Promise<this> {
    const { gateway, hasher } = this
    this.service = new Service(this.#serviceOptions, {
      timeMs: () => gateway.timeMs,
      gateway,
      openReader: openReaderInThread,
      store: gateway.store,
      ...(this.admission === null ? {} : { admission: this.admission }),
      raft: {
        status: () => this.raftStatus,
        transferLeadership: target => this.leadershipTransfers.push(target),
        onStatus: listener => {
          this.#onStatus = listener
          return () => undefined
        },
      },
      dhcp: {
        wires: () => gateway.store.reads.cluster()?.members[0]?.dhcp ?? null,
        isLinked: () => true,
        unprobedOffers: () => 0,
        explain: (client, state) => explainOffer(client, state, this.dhcpServer?.memory ?? null),
        ask: async (_, question) =>
          new Map(
            [[1, this.dhcpDecisions] as const, ...this.dhcpPeers].map(([id, node]) => [
              id,
              node.select(question),
            ]),
          ),
      },
      cluster: {
        mode: this.mode,
        nodeId: 1,
        clusterId: 100,
        softwareVersionOf: nodeId => this.softwareVersions.get(nodeId) ?? null,
        // Milliseconds since a peer was last heard from.
        msSinceHeardFrom: () => 61,
        upgradeHolders: () => this.upgradeHolders,
        removed: () => this.removed,
        addressBook: () => [
          { nodeId: 1, raftAddress: 'n1.example.com:5001', apiAddress: 'n1.example.com:8080' },
          { nodeId: 2, raftAddress: 'n2.example.com:5002', apiAddress: 'n2.example.com:8080' },
        ],
      },
      identity: {
        verified: new VerifiedTokens(),
        keys: new KeyRing(this.sealer, systemRandom),
        sealer: this.sealer,
        hasher,
        random: systemRandom,
      },
      clock: this.#clock,
      log: this.#log,
    })
    this.server.serve({
      service: this.service,
      checks: this.readinessChecks,
      testSender: {
        webhook: async ({ url }) => {
          this.testDeliveries.push(url)
          const error = this.testDeliveryError
          return error === null
            ? { statusCode: 204, responseMs: 12, error }
            : { statusCode: null, responseMs: null, error }
        },
        mail: async () => {
          this.testDeliveries.push('mail')
          return this.testDeliveryError
        },
      },
    })
    // `fetch` does not trust a test's certificate, so such a test brings its own client.
    if (this.url.startsWith('https:')) return this
    this.openApiValidator = await OpenApiValidator.at(
      `${this.url}/openapi.json`,
      this.#documentOptions,
    )
    return this
  }

  /** The real Argon2, wrapped to count verifications. */
  #argon2(): Argon2 {
    return {
      hash: (password, parameters) => nativeArgon2.hash(password, parameters),
      verify: (hash, password) => {
        this.passwordVerifications += 1
        return nativeArgon2.verify(hash, password)
      },
    }
  }

  announceLeader(leaderId: number): void {
    this.#onStatus({ leaderId })
  }

  /**
   * Sends a request.
   * @throws if the response does not match the OpenAPI document
   */
  async call(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<Reply> {
    const init: RequestInit = { method, headers: { ...headers }, redirect: 'manual' }
    if (body !== undefined) {
      init.body = typeof body === 'string' ? body : JSON.stringify(body)
      init.headers = { 'content-type': 'application/json', ...headers }
    }
    const url = new URL(this.url + path)
    const response = await fetch(url, init)
    const text = await response.text()
    const type = response.headers.get('content-type')
    // Use the path as it was sent, with `.` and `..` segments resolved.
    const sent = url.pathname + url.search
    const mismatch =
      this.openApiValidator?.findMismatch(method, sent, response.status, type, text) ??
      this.openApiValidator?.findHeaderMismatch(
        method,
        sent,
        response.status,
        response.headers.keys(),
      ) ??
      null
    if (mismatch !== null) throw new Error(mismatch)
    return { status: response.status, headers: response.headers, text, json: parseJsonOrNull(text) }
  }
}

/**
 * Starts a server that is closed when the test ends.
 * @param cidr a network to create first
 */
export async function startHarness(
  t: Test,
  options: Partial<HttpOptions & ServiceOptions> = {},
  cidr?: string,
): Promise<Harness> {
  const harness = await new Harness(await openGateway(t)).start(options)
  t.teardown(() => harness.server.close())
  if (cidr !== undefined) await harness.call('POST', '/api/v1/networks', { cidr })
  return harness
}

/**
 * Returns a `startHarness` for all tests of a file.
 * @param cidr a network to create first
 */
export function harnessStarter(cidr?: string) {
  return (t: Test, options: Partial<HttpOptions & ServiceOptions> = {}) =>
    startHarness(t, options, cidr)
}

function parseJsonOrNull(text: string) {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

function afterTimeout(delayMs: number, callback: () => void): () => void {
  const timer = setTimeout(callback, delayMs)
  return () => clearTimeout(timer)
}

/** The Raft status of a follower that knows no leader. */
export const leaderlessFollower: RaftStatusView = {
  role: 'follower',
  term: 0,
  leaderId: 0,
  commit: 0,
  applied: 0,
  lastIndex: 0,
  firstIndex: 1,
  membership: { voters: [1, 2, 3], votersOutgoing: [], learners: [], learnersNext: [] },
  progress: [],
  leaderHeardMs: 0,
  stateAgeMs: 0,
  leaderCommit: 0,
}
