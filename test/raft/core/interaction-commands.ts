// Runs the commands of etcd-io/raft's interaction tests ("cases") on our Raft cores. A `Directive` is one command of a
// case: `words` are its positional arguments, `args` its key=value arguments, and `expected` is etcd's output.
// `world.afterInput(node)` collects the messages that the node wants to send, and must follow every input to a core.
// `world.deliberateDifferences` records the deliberate differences from etcd that a case runs into.
import type { MembershipChange, Message } from '../../../src/raft/core/index.js'
import { bytesOf } from './core-cluster.js'
import type { Directive } from './datadriven.js'
import { parseChange } from './etcd-cases.js'
import { describeEntry, describeProgress, describeState } from './interaction-text.js'
import { ELECTION_TICKS, type World, type WorldNode } from './interaction-world.js'

/**
 * A command's output to compare with etcd's; null if only its effects are compared. A command whose result disagrees
 * with etcd's returns a line that says so, which fails the comparison.
 */
export type Printed = readonly string[] | null
type Command = (world: World, directive: Directive) => Printed

/** Our message types by etcd's names, for `deliver-msgs type=...`. */
const messageTypes: { readonly [name: string]: Message['type'] | undefined } = {
  MsgApp: 'append',
  MsgAppResp: 'append-response',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat-response',
  MsgSnap: 'snapshot',
  MsgTimeoutNow: 'timeout-now',
}
const turnsMax = 10_000

export const commands: { readonly [name: string]: Command | undefined } = {
  'add-nodes': addNodes,
  campaign: (world, { words, expected }) => {
    const node = firstNode(world, words)
    node.node.core.campaign()
    world.afterInput(node)
    const { role } = node.node.core.status()
    const refused = expected.some(line => line.includes('unpromotable'))
    return refused && role !== 'follower' ? [`campaigned as ${role}`] : null
  },
  compact: (world, { words }) => {
    const { node } = firstNode(world, words)
    node.checkpoint()
    node.compact(Number(words[1]))
    return node.disk.entries.map(describeEntry)
  },
  'deliver-msgs': (world, { words, args }) => {
    const name = args.get('type')?.[0]
    const type = name === undefined ? undefined : messageTypes[name]
    if (name !== undefined && type === undefined) throw new Error(`${name} is not known here`)
    for (const id of words) world.deliver(Number(id), false, type)
    for (const id of args.get('drop') ?? []) world.deliver(Number(id), true, type)
    return null
  },
  'forget-leader': forgetLeader,
  'log-level': () => null,
  'process-append-thread': (world, { words }) =>
    forEachNamedNode(world, words, node => world.processAppend(node)),
  'process-apply-thread': (world, { words }) =>
    forEachNamedNode(world, words, node => world.processApply(node)),
  'process-ready': (world, { words }) =>
    forEachNamedNode(world, words, node => world.processReady(node)),
  propose: (world, { words, expected }) => {
    const node = world.leaderFor(firstNode(world, words))
    const result = node.node.core.propose([bytesOf(words[1] ?? '')], 0)
    world.afterInput(node)
    const dropped = expected.some(line => line.includes('proposal dropped'))
    return dropped === (result === 'accepted') ? [`the proposal was answered: ${result}`] : null
  },
  'propose-conf-change': proposeConfChange,
  'raft-log': (world, { words }) => {
    const { entries, compacted } = firstNode(world, words).node.disk
    if (entries.length > 0) return entries.map(describeEntry)
    return [`log is empty: first index=${compacted.index + 1}, last index=${compacted.index}`]
  },
  'raft-state': world => {
    return [...world.nodes.values()].map(node => describeState(node.status()))
  },
  'report-unreachable': (world, { words }) => {
    const node = firstNode(world, words)
    node.node.core.peerUnreachable(Number(words[1]))
    world.afterInput(node)
    return null
  },
  'send-snapshot': (world, { words }) => {
    world.sendSnapshot(firstNode(world, words), Number(words[1]))
    return null
  },
  'set-randomized-election-timeout': (world, { words, args }) => {
    const timeout = Number(args.get('timeout')?.[0])
    if (!(timeout >= ELECTION_TICKS && timeout < 2 * ELECTION_TICKS))
      throw new Error(`no election timeout is ${timeout} ticks`)
    firstNode(world, words).electionTimeout = timeout
    return null
  },
  stabilize,
  status: (world, { words }) => describeProgress(firstNode(world, words).node.core.status()),
  'tick-election': (world, { words }) => ticks(world, words, ELECTION_TICKS),
  'tick-heartbeat': (world, { words }) => ticks(world, words, 1),
  'transfer-leadership': (world, { args }) => {
    const node = world.node(Number(args.get('from')?.[0]))
    node.node.core.transferLeadership(Number(args.get('to')?.[0]))
    world.afterInput(node)
    return null
  },
}

/** The nodes that a command is for: those named, or all. */
export function targetNodesOf(world: World, words: readonly string[]): WorldNode[] {
  return words.length === 0 ? [...world.nodes.values()] : words.map(id => world.node(Number(id)))
}

function firstNode(world: World, words: readonly string[]): WorldNode {
  return world.node(Number(words[0]))
}

function forEachNamedNode(
  world: World,
  words: readonly string[],
  act: (node: WorldNode) => void,
): null {
  for (const id of words) act(world.node(Number(id)))
  return null
}

function ticks(world: World, words: readonly string[], count: number): null {
  const node = firstNode(world, words)
  for (let tick = 0; tick < count; tick++) {
    node.tick()
    world.afterInput(node)
  }
  return null
}

function addNodes(world: World, { words, args }: Directive): null {
  const known = ['voters', 'learners', 'index', 'inflight', 'prevote', 'checkquorum']
  for (const key of args.keys()) {
    const isAllowed = words.includes(key) || key === 'async-storage-writes'
    if (key === 'step-down-on-removal') continue
    if (!isAllowed && !known.includes(key)) throw new Error(`add-nodes ${key} is not known here`)
  }
  const numbers = (key: string): number[] => (args.get(key) ?? []).map(Number)
  const isOn = (key: string): boolean => args.get(key)?.[0] === 'true'
  const start = {
    index: numbers('index')[0] ?? 0,
    voters: numbers('voters'),
    learners: numbers('learners'),
  }
  world.add(Number(words[0]), start, {
    preVote: isOn('prevote'),
    checkQuorum: isOn('checkquorum'),
    async: isOn('async-storage-writes'),
    inflight: numbers('inflight')[0],
  })
  return null
}

/**
 * etcd appends an empty entry in place of a refused change. Our core does not, so one is proposed here to keep the
 * indexes aligned.
 */
function proposeConfChange(world: World, { words, args, input, expected }: Directive): Printed {
  const node = world.leaderFor(firstNode(world, words))
  const change: MembershipChange = {
    transition: transitionOf(args.get('transition')?.[0]),
    changes: input
      .join(' ')
      .split(/\s+/)
      .filter(word => word !== '')
      .map(parseChange),
    context: new Uint8Array(0),
  }
  const result = world.proposeChange(node, change)
  const ignored = expected.some(line => line.includes('ignoring conf change'))
  const refused = result === 'invalid' || result === 'change-in-flight'
  if (ignored !== refused) return [`the change was answered: ${result}`]
  if (refused) {
    world.deliberateDifferences.note('no-entry-instead')
    node.node.core.propose([new Uint8Array(0)], 0)
    world.afterInput(node)
  }
  return null
}

/** Our core has no such call. Its effect is tracked outside the core and shows up in `raft-state`. */
function forgetLeader(world: World, { words, expected }: Directive): Printed {
  const node = firstNode(world, words)
  const { role, leaderId } = node.status()
  const weForget = role === 'follower' && leaderId !== 0
  if (weForget) {
    node.forgottenLeader = leaderId
    world.deliberateDifferences.note('forget-leader')
  }
  const etcdForgets = expected.some(line => line.includes('forgetting leader'))
  return weForget === etcdForgets
    ? null
    : [weForget ? 'a leader was forgotten' : 'no leader was forgotten']
}

function transitionOf(word = 'auto'): MembershipChange['transition'] {
  if (word === 'auto' || word === 'implicit' || word === 'explicit') return word
  throw new Error(`unknown transition ${word}`)
}

/** Runs the nodes until they are idle. No time passes. */
function stabilize(world: World, { words }: Directive): null {
  const nodes = targetNodesOf(world, words)
  for (let turn = 0; turn < turnsMax; turn++) {
    const withReady = nodes.filter(node => world.hasReady(node))
    for (const node of withReady) world.processReady(node)
    const receiving = nodes.filter(node => world.hasMessagesFor(node.nodeId))
    for (const node of receiving) world.deliver(node.nodeId, false)
    const appending = nodes.filter(({ node, options }) => options.async && node.write !== null)
    for (const node of appending) world.processAppend(node)
    const applying = nodes.filter(node => node.applying.length > 0)
    for (const node of applying) world.processApply(node)
    if (withReady.length + receiving.length + appending.length + applying.length === 0) return null
  }
  throw new Error('the nodes do not come to rest')
}
