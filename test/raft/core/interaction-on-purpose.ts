// The deliberate differences between our core and etcd-io/raft. The replay of etcd's test cases compensates for each,
// so that the rest of a case can be compared, and reports it.

/** The explanation of each difference, as printed in the conformance report. */
const reasons = {
  'pre-vote':
    'every election begins with a pre-vote, with or without the option; the replay grants it',
  // A node that is hearing from a leader refuses to vote, even without etcd's CheckQuorum option.
  'leader-protected':
    'who hears a leader votes for nobody else, with or without CheckQuorum; the replay forces the vote',
  // Vote responses carry the commit index, so a node may learn of a commit earlier than in etcd.
  'learned-commit': 'answers to votes tell what is committed, so a node may know of it earlier',
  'change-waits':
    'a leader takes no membership change before it has committed an entry of its term; the replay asks again',
  'no-entry-instead':
    'a membership change that is refused leaves nothing in the log; the replay appends the empty entry that etcd has there',
  forwarded:
    'the core of a follower refuses proposals, and the gateway sends them on, as the replay does',
  'steps-down':
    'a leader that is removed always steps down; what etcd has it do afterwards is not compared',
  'forget-leader':
    'there is no call that makes a follower forget its leader: it forgets him when it campaigns, as it does when the link to him breaks',
} as const

export type Difference = keyof typeof reasons

/** Collects the deliberate differences that one test case runs into, in order of appearance. */
export class DeliberateDifferences {
  readonly #encountered = new Set<Difference>()

  note(difference: Difference): void {
    this.#encountered.add(difference)
  }

  get sentences(): string[] {
    return [...this.#encountered].map(difference => reasons[difference])
  }
}
