// Accepts commands into the log on the leader. It runs in the Raft thread, so the other nodes' writes never wait for
// the leader's main thread. The leader's own commands arrive in the same frames as those of its peers.
import type { Channel, Log, NodeId, Remote, Replicator } from '../raft/index.js'
import { decodeRequest, versionOfOwnRequest } from '../store/index.js'
import {
  decodeForwardFrame,
  encodeForwardFrame,
  FORWARD_COMMANDS_MAX,
  type ForwardedCommand,
  isForwardedCommands,
  type RefusalReason,
} from './forward-frame.js'
import type { ToCommandGate, ToVersionSource } from './version-source.js'

export type CommandGateDependencies = {
  readonly raft: Pick<Replicator, 'propose' | 'sendApplication'>
  /** Its other end is served by `serveCommandVersions`. */
  readonly channel: Channel
  readonly log: Log
}

/** A command, and the run of the node that sent it. */
type Forwarded = ForwardedCommand & { readonly from: NodeId; readonly start: number }
type Refused = { readonly command: Forwarded; readonly reason: RefusalReason }

/** How much may wait for a stalled main thread to say which versions every member supports. */
const WAITING_BYTES_MAX = 16 << 20

export class CommandGate {
  readonly #nodeId: NodeId
  readonly #dependencies: CommandGateDependencies
  readonly #versions: Remote<ToVersionSource>
  /** The command version that the cluster uses, which every member supports. It only rises, so an old copy is safe. */
  #versionInUse = 1
  #waiting: { readonly command: Forwarded; readonly version: number }[] = []
  #waitingBytes = 0

  constructor(nodeId: NodeId, dependencies: CommandGateDependencies) {
    this.#nodeId = nodeId
    this.#dependencies = dependencies
    this.#versions = dependencies.channel.remote<ToVersionSource>()
    dependencies.channel.serve<ToCommandGate>({
      versionInUse: version => {
        this.#versionInUse = version
      },
    })
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    const frame = isForwardedCommands(bytes) ? decodeForwardFrame(bytes) : null
    if (frame?.type !== 'forward') return false
    const refused: Refused[] = []
    for (const { sequence, bytes: commandBytes } of frame.commands) {
      const command = { from, start: frame.start, sequence, bytes: commandBytes }
      const reason = this.#admit(command)
      if (reason !== null) refused.push({ command, reason })
    }
    if (refused.length > 0) this.#refuse(refused)
    return true
  }

  /** @returns null if the command was appended, or waits for the version limit */
  #admit(command: Forwarded): RefusalReason | null {
    const version = this.#versionOf(command)
    if (version === null) return 'unreadable'
    if (version <= this.#versionInUse) return this.#propose(command)
    if (this.#waitingBytes >= WAITING_BYTES_MAX) return 'overloaded'
    this.#waitingBytes += command.bytes.length
    if (this.#waiting.push({ command, version }) === 1) void this.#admitWaiting()
    return null
  }

  /**
   * A member halts at an entry that is too new for it. The limit falls when an older program joins, so it is not copied,
   * but asked for each time that a command is newer than the version in use.
   */
  async #admitWaiting(): Promise<void> {
    // A main thread whose state has failed cannot tell. Its node is about to stop, and the senders will try again.
    const limit = await this.#versions.call('versionLimit').catch(() => null)
    const waiting = this.#waiting
    this.#waiting = []
    this.#waitingBytes = 0
    const refused = waiting.flatMap(({ command, version }): Refused[] => {
      if (limit === null) return [{ command, reason: 'not-leader' }]
      const reason = version <= limit ? this.#propose(command) : 'too-new'
      return reason === null ? [] : [{ command, reason }]
    })
    this.#refuse(refused)
  }

  /** A peer's command is decoded in full, since an undecodable log entry would halt every node. */
  #versionOf({ from, bytes }: Forwarded): number | null {
    if (from === this.#nodeId) return versionOfOwnRequest(bytes)
    try {
      return decodeRequest(bytes).version
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      const message = 'a forwarded command cannot be read here and is refused'
      this.#dependencies.log.warn({ from, reason }, message)
      return null
    }
  }

  #propose({ from, bytes }: Forwarded): RefusalReason | null {
    const result = this.#dependencies.raft.propose(bytes, from)
    return result === 'accepted' ? null : result
  }

  /** Sends one frame for each sender and reason. */
  #refuse(refused: readonly Refused[]): void {
    const groups = Map.groupBy(
      refused,
      ({ command, reason }) => `${command.from} ${command.start} ${reason}`,
    )
    for (const group of groups.values())
      for (let at = 0; at < group.length; at += FORWARD_COMMANDS_MAX) {
        const { command, reason } = group[at] as Refused
        const sequences = group
          .slice(at, at + FORWARD_COMMANDS_MAX)
          .map(each => each.command.sequence)
        const frame = encodeForwardFrame({
          type: 'refused',
          start: command.start,
          reason,
          sequences,
        })
        this.#dependencies.raft.sendApplication(command.from, frame)
      }
  }
}
