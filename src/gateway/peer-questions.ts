// Asks other members one kind of question over the peer links. It needs no leader and no majority.
import { deferred } from '../lib/index.js'
import type { Clock, NodeId, Raft } from '../raft/index.js'
import { isCount, packr, unpackFrame } from './frame-fields.js'

export type PeerQuestionsDependencies<Question, Answer> = {
  readonly raft: Pick<Raft, 'sendApplication'>
  readonly clock: Pick<Clock, 'after'>
  /** This node's answer. Peers are authenticated, but it checks the form: null sends nothing. It must not reject. */
  readonly answer: (question: Question) => Answer | null | Promise<Answer | null>
}

/** Ways to stop waiting before every member has answered. */
type EarlyEnd<Answer> = {
  readonly isSufficient?: (answer: Answer) => boolean
  readonly signal?: AbortSignal
}

/** Frame types. Other modules use the lower numbers on the same links. */
const FRAME_TYPES = {
  dhcp: { question: 20, answer: 21 },
  search: { question: 22, answer: 23 },
} as const
/** Beyond these, nobody is asked. */
const PENDING_MAX = 64

export class PeerQuestions<Question, Answer> {
  readonly #pending = new Map<number, (from: NodeId, answer: Answer) => void>()
  #nextId = 1

  /** @param sessionStart counts this node's starts, so that answers to an earlier run are ignored */
  constructor(
    private readonly topic: keyof typeof FRAME_TYPES,
    private readonly sessionStart: number,
    private readonly dependencies: PeerQuestionsDependencies<Question, Answer>,
  ) {}

  /** @param peerIds only nodes that know these frames @returns the answers that came in time */
  async ask(
    peerIds: readonly NodeId[],
    question: Question,
    timeoutMs: number,
    { isSufficient, signal }: EarlyEnd<Answer> = {},
  ): Promise<Map<NodeId, Answer>> {
    const { raft, clock } = this.dependencies
    const answers = new Map<NodeId, Answer>()
    if (peerIds.length === 0 || this.#pending.size >= PENDING_MAX || signal?.aborted) return answers
    const id = this.#nextId++
    const done = deferred<void>()
    this.#pending.set(id, (from, answer) => {
      if (!peerIds.includes(from)) return
      answers.set(from, answer)
      if (answers.size === peerIds.length || isSufficient?.(answer)) done.resolve()
    })
    const end = () => done.resolve()
    const cancel = clock.after(timeoutMs, end)
    signal?.addEventListener('abort', end)
    const type = FRAME_TYPES[this.topic].question
    for (const peerId of peerIds)
      raft.sendApplication(peerId, packr.pack([type, this.sessionStart, id, question]))
    await done.promise
    cancel()
    signal?.removeEventListener('abort', end)
    this.#pending.delete(id)
    return answers
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    const types = FRAME_TYPES[this.topic]
    // A small number is its own byte, after that of the array. So forwarded commands are not unpacked here.
    if (bytes[1] !== types.question && bytes[1] !== types.answer) return false
    const [type, sessionStart, id, body] = unpackFrame(bytes) ?? []
    if (!isCount(sessionStart) || !isCount(id)) return false
    if (type === types.question) {
      const { raft, answer } = this.dependencies
      void Promise.resolve(answer(body as Question)).then(result => {
        if (result !== null)
          raft.sendApplication(from, packr.pack([types.answer, sessionStart, id, result]))
      })
    } else if (sessionStart === this.sessionStart) this.#pending.get(id)?.(from, body as Answer)
    return true
  }
}
