// The client of one command: it keeps the profile's members fresh, and shows old data where there is no other.
import {
  type ApiRequest,
  Client,
  type ClientOptions,
  RefusedError,
  type Stream,
  UnreachableError,
} from '../../client/index.js'
import { plainRefusal } from '../output/plain-refusal.js'
import { unknownParameterOf } from '../refusal-kinds.js'

export type Habits = {
  /** Whether errors are reworded for people. Otherwise they keep the API's message. */
  readonly rewordsErrors: boolean
  /** What to do if no server answers. */
  readonly advice: string | null
  /** Called once, after the first answer. */
  readonly onAnswered: ((server: string) => Promise<void>) | null
  /** If set, reads go on without a majority, after this was called once. */
  readonly onOldData: ((server: string) => void) | null
}

type BodyReader<Body> = (body: Stream['body']) => Promise<Body>

/** An election takes less. A person should not wait a node's full ten seconds to hear that there is no majority. */
const LEADER_WAIT_SECONDS = 3
/** With these, a node that has a leader says that it ran out of time, so the read is repeated with the full timeout. */
const OUT_OF_TIME_REASONS: readonly (string | null)[] = ['timeout', 'search-not-ready']

export class CommandClient extends Client {
  readonly #habits: Habits
  #hasAnswer = false
  #readsOldData = false

  constructor(options: ClientOptions, habits: Habits) {
    super(options)
    this.#habits = habits
  }

  override async callWithHeaders<Body = unknown>(request: ApiRequest, read?: BodyReader<Body>) {
    const mayBeOld = this.#habits.onOldData !== null && request.method === 'GET'
    const call = mayBeOld
      ? this.#read<Body>(request, read)
      : super.callWithHeaders<Body>(request, read)
    const result = await call.catch(error => {
      const { advice, rewordsErrors } = this.#habits
      if (error instanceof RefusedError && rewordsErrors) throw plainRefusal(error)
      if (!(error instanceof UnreachableError) || advice === null) throw error
      throw new UnreachableError(`${error.message}. ${advice}`, error.timedOut)
    })
    if (!this.#hasAnswer) {
      this.#hasAnswer = true
      await this.#habits.onAnswered?.(this.server)
    }
    return result
  }

  async #read<Body>(request: ApiRequest, read?: BodyReader<Body>) {
    if (!this.#readsOldData) {
      try {
        const impatient = { requestTimeoutSeconds: LEADER_WAIT_SECONDS, ...request }
        return await super.callWithHeaders<Body>(impatient, read)
      } catch (error) {
        const reason = error instanceof RefusedError ? error.reason : null
        if (OUT_OF_TIME_REASONS.includes(reason)) return super.callWithHeaders<Body>(request, read)
        if (reason !== 'no-leader') throw error
      }
      this.#readsOldData = true
      this.#habits.onOldData?.(this.lastResponder)
    }
    try {
      return await super.callWithHeaders<Body>(
        {
          ...request,
          query: { ...request.query, level: 'none' },
        },
        read,
      )
    } catch (error) {
      // Not every route takes a read level.
      if (unknownParameterOf(error) !== 'level') throw error
      return super.callWithHeaders<Body>(request, read)
    }
  }
}
