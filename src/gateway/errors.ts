// The errors that the gateway throws, and their messages.
import { RaftError } from '../raft/index.js'
import type { PendingCommand } from './pending.js'
import { GatewayError } from './types.js'

export const availabilityMessage = {
  waiting: 'this node waits to be added to a cluster',
  removed: 'this node was removed from its cluster',
  diverged: 'the state of this node differs from that of the majority; ask another node',
  stopping: 'this node is stopping',
} as const

export const refusals = {
  overloaded: {
    code: 'overloaded',
    message: 'the leader has too much uncommitted work; try again shortly',
  },
  unreadable: {
    code: 'not-understood',
    message: 'the leader cannot read this command: it runs a different version than this node',
  },
  'too-new': {
    code: 'version-gate',
    message:
      'not every node is known to run a version that is new enough for this: upgrade those that `ipam cluster status` shows with a lower command version, and start those that it shows with none',
  },
} as const

/** 'unknown' means that the command may still be applied; 'known', that it will not be. */
export function noOutcomeError(
  code: 'timeout' | 'stopping' | 'removed' | 'diverged',
  command: PendingCommand,
  message: string,
): GatewayError {
  if (command.sendCount > 0) return new GatewayError(code, 'unknown', message)
  return code === 'timeout'
    ? new GatewayError('no-leader', 'known', 'the cluster had no leader before the deadline')
    : new GatewayError(code, 'known', message)
}

export function asGatewayError(error: unknown): unknown {
  if (!(error instanceof RaftError)) return error
  const code = {
    'no-leader': 'no-leader',
    deadline: 'timeout',
    stopped: 'stopping',
    overloaded: 'overloaded',
    'change-refused': 'no-leader',
  } as const
  return new GatewayError(code[error.code], 'known', error.message)
}
