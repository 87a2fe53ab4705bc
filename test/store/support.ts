// Shared by the store's tests: temp directories, opening a store, and builders for Raft log entries and commands.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import {
  type Command,
  commandVersionOf,
  type IdempotencyKey,
  type Principal,
} from '../../src/ledger/index.js'
import type { ApplyEntry, Membership } from '../../src/raft/index.js'
import {
  encodeRequest,
  type OpenStoreOptions,
  Store,
  type StoreDependencies,
} from '../../src/store/index.js'
import type { Database } from '../../src/store/open.js'
import { ChangeLines } from '../../src/store/tables/change-lines.js'
import { copyEmptyStateTo } from '../support/empty-state.js'

export const membership: Membership = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}

export const silentLog = { debug() {}, info() {}, warn() {}, error() {} }
export const START_MS = 1_800_000_000_000

export function temporaryDirectory(t: Test): string {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-store-'))
  t.teardown(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Opens a store that by default checkpoints only when the test asks it to. */
export const openStore: typeof openStoreAsItIs = (t, directory, ...settings) => {
  copyEmptyStateTo(directory)
  return openStoreAsItIs(t, directory, ...settings)
}

/** Like `openStore`, but in an empty directory the store creates and migrates its database itself. */
export async function openStoreAsItIs(
  t: Test,
  directory: string,
  overrides: Partial<OpenStoreOptions> = {},
  dependencies: Partial<StoreDependencies> = {},
): Promise<Store> {
  const store = await Store.open(
    {
      directory,
      cachePagesBytes: 4 << 20,
      initialMembership: membership,
      checkpointMs: 1 << 30,
      ...overrides,
    },
    { log: silentLog, ...dependencies },
  )
  t.teardown(() => store.close())
  return store
}

const ORIGIN = { actor: 'alice', clientAddress: '192.0.2.7', userAgent: 'test' }

/** Optional overrides for an entry and the request in it. */
export type EntryOverrides = {
  readonly timeMs?: number
  /** Default: the lowest that the command needs. */
  readonly version?: number
  readonly nodeId?: number
  /** The lowest sequence number that the sender still awaits a response for. Older outcomes are discarded. */
  readonly awaitedFrom?: number
  readonly idempotency?: IdempotencyKey
  /** The signed-in user, whose password must be unchanged since creation. */
  readonly userId?: number
}

/** Epoch 1 is that of a new user. A password change or deactivation raises it, which invalidates the token. */
function signedIn(userId: number): Principal {
  return { kind: 'access', userId, permission: 'read', tokenId: 't', epoch: 1 }
}

/**
 * Builds consecutive log entries. `start` counts how often the sending node's process has started: pass a higher one
 * after reopening the store.
 */
export class EntryMaker {
  #index: number
  #sequence = 0

  constructor(
    afterIndex = 0,
    readonly start = 1,
  ) {
    this.#index = afterIndex
  }

  command(command: Command, overrides: EntryOverrides = {}): ApplyEntry {
    const sequence = ++this.#sequence
    const principal = overrides.userId === undefined ? null : signedIn(overrides.userId)
    const data = encodeRequest({
      version: overrides.version ?? commandVersionOf(command, principal),
      session: { nodeId: overrides.nodeId ?? 1, start: this.start },
      sequence,
      awaitedFrom: overrides.awaitedFrom ?? Math.max(0, sequence - 100),
      origin: ORIGIN,
      principal,
      idempotency: overrides.idempotency ?? null,
      command,
    })
    return this.#entry('command', data, overrides.timeMs)
  }

  empty(): ApplyEntry {
    return this.#entry('empty', new Uint8Array())
  }

  membership(configuration: Membership): ApplyEntry {
    return { ...this.#entry('membership', new Uint8Array([1])), membership: configuration }
  }

  #entry(kind: ApplyEntry['kind'], data: Uint8Array, timeMs?: number): ApplyEntry {
    const index = ++this.#index
    return { index, term: 1, kind, timeMs: timeMs ?? START_MS + index, data, membership: null }
  }
}

/** The command that founds a cluster, the first one in every log. */
export const genesis: Command = {
  type: 'genesis',
  clusterId: 100,
  clusterUuid: 'b5c0c2f4-0000-4000-8000-000000000001',
  members: [{ nodeId: 1, raftAddress: '[::1]:5001', apiAddress: '[::1]:8081', dataUuid: 'd-1' }],
}

export function createNetwork(cidr: string, holdHours = 0): Command {
  const place = { cidr }
  return {
    type: 'network.create',
    vrf: 'default',
    place,
    description: null,
    tags: ['a', 'b=c'],
    holdHours,
  }
}

export function createAllocation(
  networkId: number,
  overrides: Partial<Extract<Command, { type: 'allocation.create' }>> = {},
): Command {
  return {
    type: 'allocation.create',
    networkId,
    place: { count: 1 },
    hostname: 'web-1.example.com',
    description: null,
    tags: [],
    ttlMs: null,
    ...overrides,
  }
}

export function releaseAllocation(id: number): Command {
  return { type: 'allocation.release', id, ifRevision: null }
}

/** An abort signal that never fires. */
export const neverAborted = new AbortController().signal

export function createPool(
  cidr: string,
  overrides: Partial<Extract<Command, { type: 'pool.create' }>> = {},
): Command {
  return {
    type: 'pool.create',
    name: cidr,
    cidr,
    description: null,
    strategy: 'first',
    ...overrides,
  }
}

export function allocateBlock(pool: string, prefixLength: number, owner = 'router-1'): Command {
  return { type: 'block.allocate', pool, prefixLength, description: null, owner, ttlMs: null }
}

/** AS numbers unless `overrides` says otherwise. */
export function createNumberPool(
  name: string,
  overrides: Partial<Extract<Command, { type: 'number-pool.create' }>> = {},
): Command {
  return {
    type: 'number-pool.create',
    name,
    description: null,
    kind: 'asn',
    format: null,
    administrator: null,
    rangeStart: 1,
    rangeEnd: 100_000,
    ...overrides,
  }
}

export function allocateNumber(pool: string, value: string | null = null): Command {
  return { type: 'number.allocate', pool, value, description: null, owner: null }
}

/** Stores every line of history loose, as programs before schema 14 did. */
export function unpackHistory(db: Database): void {
  const insert = db.prepare('INSERT OR IGNORE INTO changes VALUES (?, ?, ?)')
  db.transaction(() => {
    for (const { position, line, hash } of new ChangeLines(db).allAfter(-1))
      insert.run(position, line, hash)
    db.exec('DELETE FROM change_blocks')
  })()
}
