// Asks other members one kind of question over the peer links. It needs no leader and no majority.
import { deferred } from '../lib/index.js'
import type { Clock, NodeId, Raft } from '../raft/index.js'
import { isCount, packr, unpackFrame } from './frame-fields.js'

export type PeerQuestionsDependencies<Question, Answer> = {
  readonly raft: Pick<Raft, 'sendApplication'>
  readonly clock: Pick<Clock, 'after'>
  /** This node's answer. Peers are authenticated, but it checks the form: null sends nothing. */
  readonly answer: (question: Question) => Answer | null
}

/** Frame types. Other modules use the lower numbers on the same links. */
const QUESTION = 20
const ANSWER = 21
/** Beyond these, nobody is asked. */
const PENDING_MAX = 64

export class PeerQuestions<Question, Answer> {
  readonly #pending = new Map<number, (from: NodeId, answer: Answer) => void>()
  #nextId = 1

  /** @param sessionStart counts this node's starts, so that answers to an earlier run are ignored */
  constructor(
    private readonly sessionStart: number,
    private readonly dependencies: PeerQuestionsDependencies<Question, Answer>,
  ) {}

  /** @param peerIds only nodes that know these frames @returns the answers that came in time */
  async ask(
    peerIds: readonly NodeId[],
    question: Question,
    timeoutMs: number,
  ): Promise<Map<NodeId, Answer>> {
    const { raft, clock } = this.dependencies
    const answers = new Map<NodeId, Answer>()
    if (peerIds.length === 0 || this.#pending.size >= PENDING_MAX) return answers
    const id = this.#nextId++
    const done = deferred<void>()
    this.#pending.set(id, (from, answer) => {
      if (peerIds.includes(from)) answers.set(from, answer)
      if (answers.size === peerIds.length) done.resolve()
    })
    const cancel = clock.after(timeoutMs, () => done.resolve())
    for (const peerId of peerIds)
      raft.sendApplication(peerId, packr.pack([QUESTION, this.sessionStart, id, question]))
    await done.promise
    cancel()
    this.#pending.delete(id)
    return answers
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    // A small number is its own byte, after that of the array. So forwarded commands are not unpacked here.
    if (bytes[1] !== QUESTION && bytes[1] !== ANSWER) return false
    const [type, sessionStart, id, body] = unpackFrame(bytes) ?? []
    if (!isCount(sessionStart) || !isCount(id)) return false
    if (type === QUESTION) {
      const answer = this.dependencies.answer(body as Question)
      if (answer !== null)
        this.dependencies.raft.sendApplication(from, packr.pack([ANSWER, sessionStart, id, answer]))
    } else if (sessionStart === this.sessionStart) this.#pending.get(id)?.(from, body as Answer)
    return true
  }
}
