// The history: changes are appended to the hash chain, read by position and pruned oldest first. The head is the
// newest change, and the anchor the last pruned one. A position packs a revision and `n`, the change's number within
// that log entry, into one sortable number. A line is the change as stored text.
import {
  CHANGES_PER_REVISION,
  type Change,
  DamagedHistoryError,
  type PruneBatch,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import {
  nextHash,
  packChangePosition,
  parseChangeLine,
  serializeChange,
} from './change-encoding.js'
import { ChangeLines } from './change-lines.js'
import { ChangePacker } from './change-packer.js'
import type { State } from './state-row.js'

export class ChangeRows {
  readonly #state: State
  readonly #insertOfNetwork: Statement<[number, number]>
  readonly #deleteOfNetworks: Statement<[number]>
  readonly #packer: ChangePacker
  readonly #lines: ChangeLines

  constructor(db: Database, state: State) {
    this.#state = state
    this.#insertOfNetwork = db.prepare('INSERT INTO network_changes VALUES (?, ?)')
    this.#deleteOfNetworks = db.prepare('DELETE FROM network_changes WHERE position <= ?')
    this.#packer = new ChangePacker(db, state)
    this.#lines = new ChangeLines(db)
  }

  add(change: Change): void {
    const state = this.#state
    const position = packChangePosition(change)
    assert(position > state.headPosition, 'a change comes after the head')
    const line = serializeChange(change)
    const hash = nextHash(state.headHash, line)
    this.#packer.append({ position, line, hash })
    if (change.entity === 'network') this.#insertOfNetwork.run(position, change.entityId)
    state.headPosition = position
    state.headHash = hash
    state.changeCount++
  }

  /** Call before each commit. */
  flush(): void {
    this.#packer.flush()
  }

  /** @returns a function that discards the changes added after this call; call it after rolling back SQLite */
  mark(): () => void {
    return this.#packer.mark()
  }

  /** All changes made by one log entry. */
  ofRevision(revision: number): Change[] {
    const [first, last] = [0, Number.MAX_SAFE_INTEGER].map(n => packChangePosition({ revision, n }))
    return this.#lines
      .between(first as number, last as number, CHANGES_PER_REVISION)
      .map(({ line }) => parseChangeLine(line))
  }

  /** Those of the newest `searched` changes that have this action. Only the lines that mention it are parsed. */
  recent(action: Change['action'], searched: number): Change[] {
    try {
      return this.#lines
        .before(this.#state.headPosition + 1, searched)
        .filter(({ line }) => line.includes(action))
        .map(({ line }) => parseChangeLine(line))
        .filter(change => change.action === action)
    } catch (error) {
      // A node with a damaged history goes on serving, so the damage must not block its upgrade either.
      if (error instanceof DamagedHistoryError) return []
      throw error
    }
  }

  /** Hash of the last change at or before the revision, which covers all earlier ones; null if pruned or damaged. */
  hashAt(revision: number): Uint8Array | null {
    const { headPosition, headHash, anchorPosition, anchorHash } = this.#state
    // n = -1 is the position just before a revision's first change.
    const end = packChangePosition({ revision: revision + 1, n: -1 })
    if (headPosition <= end) return headHash
    if (anchorPosition > end) return null
    try {
      return this.#lines.before(end + 1, 1)[0]?.hash ?? anchorHash
    } catch (error) {
      // The caller is Raft, which must keep running. The comparison of the nodes' states detects the damage.
      if (error instanceof DamagedHistoryError) return null
      throw error
    }
  }

  /** The last deleted change becomes the anchor for verifying the rest of the chain. @returns the number deleted */
  prune({ beforeMs, excess, limit }: PruneBatch): number {
    const oldest = this.#lines.after(-1, limit)
    // The first `excess` rows are over the row limit, and are deleted whatever their age.
    const end = oldest.findIndex(
      (row, index) => index >= excess && parseChangeLine(row.line).timeMs >= beforeMs,
    )
    const count = end === -1 ? oldest.length : end
    const last = oldest[count - 1]
    if (last === undefined) return 0
    this.#state.anchorPosition = last.position
    this.#state.anchorHash = last.hash
    this.#state.changeCount -= count
    this.#packer.deleteUpTo(last)
    this.#deleteOfNetworks.run(last.position)
    return count
  }
}
