// Runs etcd-io/raft's interaction test cases against our core, and compares each node's state, log and applied entries.
import type { Directive } from './datadriven.js'
import { type CaseResult, describeMembership, readSuite } from './etcd-cases.js'
import { commands, targetNodesOf } from './interaction-commands.js'
import { type ExpectedNode, ExpectedNodes, isSilent } from './interaction-expected.js'
import { describeEntry, parseEtcdEntry, parseEtcdProgress, roleNames } from './interaction-text.js'
import { World, type WorldNode } from './interaction-world.js'

// Messages are not compared, because ours differ by design: always a pre-vote, several proposals per append, commit
// notices that need no response, and the commit index in vote responses. Where such a difference would change an
// outcome, the replay compensates, and the result says so (see interaction-on-purpose.ts).

/** The result of a case, with the deliberate differences from etcd that it ran into. */
export type InteractionResult = CaseResult & { readonly onPurpose: readonly string[] }

/** The cases that etcd added later are a separate suite, because earlier versions of etcd do not pass them. */
export const interactionSuites = ['interaction', 'interaction-later'] as const

/** One result per file, listing each difference with its line. Empty if the folder has no cases. */
export function runInteractionCases(
  folder: string,
  suite: (typeof interactionSuites)[number],
): InteractionResult[] {
  return readSuite(folder, suite).map(({ name, directives }) => {
    const { differences, compared, onPurpose } = runInteraction(directives)
    if (compared === 0) differences.push('nothing was compared')
    const actual = differences.join('\n  ') || 'as etcd'
    return { place: name, actual, expected: 'as etcd', onPurpose }
  })
}

export function runInteraction(directives: readonly Directive[]): {
  differences: string[]
  compared: number
  onPurpose: string[]
} {
  const world = new World()
  const expected = new ExpectedNodes()
  const differences: string[] = []
  let compared = 0
  const compare = (place: string, actual: unknown, wanted: unknown): void => {
    compared++
    if (actual !== wanted) differences.push(`${place}: ${actual} instead of ${wanted}`)
  }
  for (const directive of directives) {
    const { place, command, words } = directive
    if (command === 'raft-state' && expectsRemovedLeader(directive)) {
      world.deliberateDifferences.note('steps-down')
      break
    }
    try {
      const run = commands[command]
      if (run === undefined) throw new Error(`the command ${command} is not known here`)
      const printed = run(world, directive)
      expected.read(directive)
      const silent = expected.silent || isSilent(directive)
      if (printed !== null && !silent) {
        compare(place, printed.join('\n'), printedByEtcd(directive))
      }
      // `stabilize` runs the named nodes (or all) until they are idle. With etcd's output off, nothing can be compared.
      if (command !== 'stabilize' || silent) continue
      for (const node of targetNodesOf(world, words)) {
        const isCommitAhead = compareNode(node, expected.of(node.nodeId), (what, actual, wanted) =>
          compare(`${place} node ${node.nodeId} ${what}`, actual, wanted),
        )
        if (isCommitAhead) world.deliberateDifferences.note('learned-commit')
      }
    } catch (error) {
      differences.push(`${place}: ${error instanceof Error ? error.message : error}`)
      break
    }
  }
  return { differences, compared, onPurpose: world.deliberateDifferences.sentences }
}

/** Whether etcd expects a removed leader to keep leading, as it does unless configured to step down. */
function expectsRemovedLeader({ expected }: Directive): boolean {
  return expected.some(line => line.includes('StateLeader (Non-Voter)'))
}

function printedByEtcd({ command, expected }: Directive): string {
  if (command === 'status') return expected.map(parseEtcdProgress).join('\n')
  if (command === 'raft-state') return expected.join('\n')
  return expected.map(line => parseEtcdEntry(line) ?? line).join('\n')
}

/** @returns whether our node's commit index is ahead of etcd's, because a vote response told it more */
function compareNode(
  worldNode: WorldNode,
  expected: ExpectedNode,
  compare: (what: string, actual: unknown, wanted: unknown) => void,
): boolean {
  const { node, learned: commitFromVotes } = worldNode
  const { role, term, vote, leaderId, commit, membership } = worldNode.status()
  const facts = {
    role: roleNames[role],
    term,
    vote,
    leaderId,
    membership: describeMembership(membership),
  }
  for (const key of ['role', 'term', 'vote', 'leaderId', 'membership'] as const) {
    if (expected[key] !== undefined) compare(key, facts[key], expected[key])
  }
  const applied = new Map(node.applied.map(entry => [entry.index, describeEntry(entry)]))
  for (const [index, entry] of expected.committed) {
    if (index > node.state.index || applied.has(index)) {
      compare(`applied ${index}`, applied.get(index), entry)
    }
  }
  if (expected.commit === undefined) return false
  const expectedCommit = Math.max(expected.commit, Math.min(commit, commitFromVotes))
  compare('commit', commit, expectedCommit)
  compare('applied', node.state.index, expectedCommit)
  return expectedCommit > expected.commit
}
