// The interfaces through which the members of a cluster use each other's search index.
import type { Answers, SearchIndexQuery } from './messages.js'

/** The parts of the index, in the order in which they are built. */
export type IndexPart = 'occupants' | 'history'

export type SearchIndexAnswer = Answers[keyof Answers]

export type PeerQueryOptions = {
  /** The part that the other member must have built. */
  readonly part: IndexPart
  /** Whether to keep asking until the signal aborts, if no member can answer now. */
  readonly shouldRetry: boolean
  readonly signal: AbortSignal
}

export interface SearchIndexPeers {
  /**
   * Like a local answer, the result is no older than this node's state at the call, and no newer than on return.
   * @returns null if no member answered, or the signal aborted
   */
  query(question: SearchIndexQuery, options: PeerQueryOptions): Promise<SearchIndexAnswer | null>
}

export interface SharedIndex {
  /** From now on, queries go to other members while the part that they need is being built. */
  usePeers(peers: SearchIndexPeers): void
  /** Whether the part is built and working. Asking does not start a build. */
  has(part: IndexPart): boolean
  queryLocally(question: SearchIndexQuery, signal: AbortSignal): Promise<SearchIndexAnswer>
}
