// Reads and replays golden logs: recorded Raft logs that must always replay to the same result.
// The first line of a file is the expected result; each further line is one entry.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isSingleAddress, type Reservation } from '../../src/ledger/index.js'
import type { ApplyEntry, Membership } from '../../src/raft/index.js'
import { Store } from '../../src/store/index.js'

export type GoldenExpectation = {
  readonly appliedIndex: number
  /** SHA-256 of the outcomes as JSON, in log order, with bigints as text and unset newer fields omitted. */
  readonly outcomes: string
  /** The hash of the last history record. Records are chained, so it covers the whole history. */
  readonly chainHead: string
  readonly stateHash: string
}

export type GoldenLog = {
  readonly expected: GoldenExpectation
  readonly entries: readonly ApplyEntry[]
}

const membership: Membership = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}

/** The build does not copy fixtures, so a path under dist is mapped back to the source tree. */
export function goldenLogPath(number: number): string {
  const url = new URL(`../fixtures/golden-log-${number}.jsonl`, import.meta.url)
  return fileURLToPath(url).replace(/([\\/])dist[\\/](test[\\/]fixtures)/, '$1$2')
}

/**
 * The ids of the logs, and the features each one adds. 1: everything before pools; 2: pools; 3: members, users, subnets,
 * reservations and alerts; 4: regions and per-user data; 5: clock corrections; 6: details of VRFs, tags and numbers;
 * 7: repairs, bugs in rules, and transactions of every kind; 8: ranges, addresses outside networks, named VLANs;
 * 9: teams, grants, narrowed tokens, identity providers and holders; 10: imports with short steps;
 * 11: promises to DHCP clients, and warnings; 12: command version 14; 13: invitations; 14 to 19: command versions 16 to 21.
 */
export const goldenLogs = [
  1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19,
] as const

export function readGoldenLog(number = 1): GoldenLog {
  return parseGoldenLog(readFileSync(goldenLogPath(number), 'utf8'))
}

export function formatGoldenLog({ expected, entries }: GoldenLog): string {
  const lines = entries.map(({ index, term, kind, timeMs, data, membership }) => {
    const text = Buffer.from(data).toString('base64')
    return JSON.stringify([index, term, kind, timeMs, text, membership])
  })
  return `${[JSON.stringify(expected), ...lines].join('\n')}\n`
}

function parseGoldenLog(text: string): GoldenLog {
  const [first, ...lines] = text.trimEnd().split('\n')
  const entries = lines.map((line): ApplyEntry => {
    const [index, term, kind, timeMs, data, membership] = JSON.parse(line)
    return { index, term, kind, timeMs, data: Buffer.from(data, 'base64'), membership }
  })
  return { expected: JSON.parse(first ?? ''), entries }
}

/**
 * @param batchEntries how many entries are applied in one transaction
 * @returns `found`, to compare with the log's expectation; `codes`, how often each result type or refusal code occurred
 */
export async function replayGoldenLog(
  entries: readonly ApplyEntry[],
  batchEntries: number,
): Promise<{ readonly found: GoldenExpectation; readonly codes: ReadonlyMap<string, number> }> {
  const quiet = () => {}
  const store = await Store.open(
    { directory: ':memory:', cachePagesBytes: 8 << 20, initialMembership: membership },
    { log: { debug: quiet, info: quiet, warn: quiet, error: quiet } },
  )
  const outcomes = createHash('sha256')
  const codes = new Map<string, number>()
  store.onApplied(requests => {
    for (const request of requests) {
      const { outcome } = request
      const code = outcome.ok ? outcome.result.type : outcome.refusal.code
      codes.set(code, (codes.get(code) ?? 0) + 1)
      outcomes.update(JSON.stringify(request, asRecorded))
    }
  })
  for (let at = 0; at < entries.length; at += batchEntries) {
    await store.apply(entries.slice(at, at + batchEntries))
  }
  const { hash: stateHash } = await store.scans.stateHash(new AbortController().signal)
  const actual = {
    appliedIndex: store.appliedIndex(),
    outcomes: outcomes.digest('hex'),
    chainHead: Buffer.from(store.reads.chainHead().hash).toString('hex'),
    stateHash,
  }
  await store.close()
  return { found: actual, codes }
}

/** Whether this is a reservation field that old logs lack, with the value that all their reservations imply. */
function isImpliedField(reservation: Reservation, name: string): boolean {
  if (name === 'isHidden') return !reservation.isHidden
  return name === 'prefixLength' && isSingleAddress(reservation)
}

/** Fields added after the first log was recorded. They are omitted when null, so that old hashes stay valid. */
const laterFields = new Set([
  ...['creatorId', 'apiTokenId'],
  ...['pool', 'blockId', 'owner', 'subnet', 'details'],
  ...['region', 'host', 'madeNetworkId', 'name', 'vlanClaimId', 'filter'],
  ...['identity', 'tokensUntilMs', 'narrowing', 'firstMissed'],
])

/** A `JSON.stringify` replacer that gives outcomes their recorded form. Only reservations have `holderId`. */
function asRecorded(this: object, name: string, value: unknown): unknown {
  if (value === null && laterFields.has(name)) return undefined
  if (
    ['allUsable', 'isService', 'discovered', 'hasAuthorization', 'isLogin'].includes(name) &&
    value === false
  )
    return undefined
  const isDefaultOfWebhook =
    (name === 'format' && value === 'json') || (name === 'resends' && value === 0)
  if ('seen' in this && isDefaultOfWebhook) return undefined
  if (name === 'groups' && (value as readonly string[]).length === 0) return undefined
  if ('holderId' in this && isImpliedField(this as Reservation, name)) return undefined
  return typeof value === 'bigint' ? `${value}n` : value
}
