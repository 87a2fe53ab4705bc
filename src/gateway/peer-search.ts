// Runs a query of the search index on another member, for a node whose own index is still being built. The request
// itself stays on the node that received it, and the query already contains the scope that its caller may see.
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { constants, deflateRaw, inflateRaw } from 'node:zlib'
import { orAborted, poolTurns } from '../lib/index.js'
import type { Clock, Log, NodeId, Raft } from '../raft/index.js'
import type {
  IndexPart,
  PeerQueryOptions,
  SearchIndexAnswer,
  SearchIndexPeers,
  SearchIndexQuery,
  SharedIndex,
} from '../store/index.js'
import { isCount } from './frame-fields.js'
import { PeerQuestions } from './peer-questions.js'
import type { GatewayView } from './types.js'

/** How long a member has to confirm that it has an index and is up to date. */
const PROBE_TIMEOUT_MS = 1500
const QUERY_TIMEOUT_MS = 10_000
const RETRY_PAUSE_MS = 500
/** The limit after compression. It equals that of forwarded commands, because Raft messages share the link. */
const PAYLOAD_BYTES_MAX = 1 << 20
/** Without this limit, a frame of the largest size could inflate to gigabytes. */
const INFLATED_BYTES_MAX = 128 << 20

/** With a null `query`, this is a probe, which only asks whether the member could answer. */
type Request = {
  readonly part: IndexPart
  readonly minRevision: number
  readonly query: Uint8Array | null
}
/** `revision` is at or after the state that the answer reflects. */
type Response = { readonly revision: number; readonly answer: Uint8Array | null } | 'declined'

export type PeerSearchDependencies = {
  readonly raft: Pick<Raft, 'sendApplication'>
  readonly gateway: Pick<GatewayView, 'read'>
  readonly index: Pick<SharedIndex, 'has' | 'queryLocally'>
  readonly appliedIndex: () => number
  /** The connected members that run the same release. */
  readonly peerIds: () => readonly NodeId[]
  /** Whether this node's state is fit to be served. */
  readonly canServe: () => boolean
  readonly clock: Pick<Clock, 'after'>
  readonly log: Log
}

export class PeerSearch implements SearchIndexPeers {
  readonly #dependencies: PeerSearchDependencies
  readonly #questions: PeerQuestions<Request, Response>

  constructor(sessionStart: number, dependencies: PeerSearchDependencies) {
    const { raft, clock, log } = dependencies
    this.#dependencies = dependencies
    this.#questions = new PeerQuestions<Request, Response>('search', sessionStart, {
      raft,
      clock,
      answer: request =>
        this.#respond(request).catch(error => {
          log.debug({ error: String(error) }, 'a search for another member failed')
          return 'declined' as const
        }),
    })
  }

  async query(
    question: SearchIndexQuery,
    options: PeerQueryOptions,
  ): Promise<SearchIndexAnswer | null> {
    const { part, shouldRetry, signal } = options
    const { appliedIndex, peerIds, log } = this.#dependencies
    // The caller has already waited for its read level, so this revision includes every write that it must see.
    const probe = { part, minRevision: appliedIndex(), query: null }
    const failedIds = new Set<NodeId>()
    while (!signal.aborted) {
      const untriedIds = peerIds().filter(id => !failedIds.has(id))
      const peerId = await this.#firstAvailable(untriedIds, probe, signal)
      if (peerId === null) {
        if (!shouldRetry) break
        await this.#pause(signal)
        continue
      }
      try {
        return await this.#queryPeer(peerId, { ...probe, query: await encode(question) }, signal)
      } catch (error) {
        log.debug({ peer: peerId, error: String(error) }, 'a search on another member failed')
        failedIds.add(peerId)
      }
    }
    return null
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    return this.#questions.onFrame(from, bytes)
  }

  /** Probes all members at once, so that one that is distant, lagging or hung delays nothing. */
  async #firstAvailable(
    peerIds: readonly NodeId[],
    probe: Request,
    signal: AbortSignal,
  ): Promise<NodeId | null> {
    const responses = await this.#questions.ask(peerIds, probe, PROBE_TIMEOUT_MS, {
      isSufficient: isAccepted,
      signal,
    })
    return [...responses].find(([, response]) => isAccepted(response))?.[0] ?? null
  }

  async #queryPeer(
    peerId: NodeId,
    request: Request,
    signal: AbortSignal,
  ): Promise<SearchIndexAnswer> {
    const responses = await this.#questions.ask([peerId], request, QUERY_TIMEOUT_MS, { signal })
    const response = responses.get(peerId)
    if (!isAccepted(response) || response.answer === null) throw new Error('it gave no answer')
    const answer = await decode<SearchIndexAnswer>(response.answer)
    // Callers look up the networks of the results and check their scope again, so the local state must not be older.
    await orAborted(this.#waitApplied(response.revision, QUERY_TIMEOUT_MS), signal)
    return answer
  }

  /** Uses only the local index, so a query is never passed on a second time. */
  async #respond({ part, minRevision, query }: Request): Promise<Response> {
    const { index, canServe, appliedIndex, clock } = this.#dependencies
    if (!isCount(minRevision) || !index.has(part) || !canServe()) return 'declined'
    const revision = await this.#waitApplied(minRevision, PROBE_TIMEOUT_MS)
    if (query === null) return { revision, answer: null }
    const timeout = new AbortController()
    const cancel = clock.after(QUERY_TIMEOUT_MS, () => timeout.abort())
    try {
      const answer = await index.queryLocally(await decode<SearchIndexQuery>(query), timeout.signal)
      return { revision: appliedIndex(), answer: await encode(answer) }
    } finally {
      cancel()
    }
  }

  #waitApplied(minRevision: number, timeoutMs: number): Promise<number> {
    const { gateway } = this.#dependencies
    return gateway.read({ level: 'none', freshnessMs: null, minRevision, timeoutMs })
  }

  async #pause(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return
    await new Promise<void>(resolve => {
      const end = (): void => {
        cancel()
        signal.removeEventListener('abort', end)
        resolve()
      }
      const cancel = this.#dependencies.clock.after(RETRY_PAUSE_MS, end)
      signal.addEventListener('abort', end)
    })
  }
}

function isAccepted(response: Response | undefined): response is Exclude<Response, 'declined'> {
  return response !== 'declined' && isCount(response?.revision)
}

/**
 * Uses the structured clone format, as the index's worker thread does, because it preserves 128-bit integers, sets and
 * typed arrays. The format is versioned: a Node that cannot read it throws, and the next member is asked.
 */
function encode(value: SearchIndexQuery | SearchIndexAnswer): Promise<Uint8Array> {
  const options = { level: constants.Z_BEST_SPEED, maxOutputLength: PAYLOAD_BYTES_MAX }
  const bytes = serialize(value)
  return poolTurns.compression.run(() => promisify(deflateRaw)(bytes, options))
}

async function decode<Value>(bytes: Uint8Array): Promise<Value> {
  const options = { maxOutputLength: INFLATED_BYTES_MAX }
  return deserialize(await poolTurns.compression.run(() => promisify(inflateRaw)(bytes, options)))
}
