// Cluster membership: who is a member, who is leaving, and which ids are used up. Part of the slow reference model that
// the ledger is compared with.
import type { Command, Member, Refusal } from '../../src/ledger/index.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>
export type MemberCommand = Extract<Command, { type: `member.${string}` }>

export class ModelMembers {
  /** The members by node id; null before the cluster is created. */
  book: ReadonlyMap<number, Member> | null = null
  readonly removed = new Set<number>()

  /** Founds the cluster with its initial members. Later calls do nothing. */
  found(members: readonly Member[]): void {
    this.book ??= new Map(members.map(member => [member.nodeId, member]))
  }

  /** @returns the refusal, or null if the command was applied */
  decide(command: MemberCommand): Refusal | null {
    switch (command.type) {
      case 'member.add':
        return this.#add(command)
      case 'member.update':
        return this.#update(command)
      case 'member.remove':
        return this.#remove(command)
      case 'member.keep':
        return this.#keep(command)
      case 'member.forget':
        return this.#forget(command)
      case 'member.set-voting':
        return this.#setVoting(command)
      default:
        return command satisfies never
    }
  }

  #find(nodeId: number): Member | undefined {
    return this.book?.get(nodeId)
  }

  #put(...members: readonly Member[]): null {
    const book = new Map(this.book)
    for (const member of members) book.set(member.nodeId, member)
    this.book = book
    return null
  }

  /** Refuses a new membership change while a member is still leaving, unless that is an unrelated non-voter. */
  #underWay(affectedId: number | null): Refusal | null {
    const related = affectedId === null ? [] : [affectedId, this.#find(affectedId)?.replaces]
    const leaving = [...(this.book?.values() ?? [])]
      .filter(member => member.leaving === true)
      .filter(member => member.nonVoting !== true || related.includes(member.nodeId))
      .map(({ nodeId }) => nodeId)
    if (leaving.length === 0) return null
    return this.#leaving(Math.min(...leaving))
  }

  #leaving(nodeId: number): Refusal {
    const next = [...(this.book?.values() ?? [])].find(({ replaces }) => replaces === nodeId)
    return { code: 'member-change-under-way', nodeId, ...(next && { replacedBy: next.nodeId }) }
  }

  /** Refuses a Raft address that another member uses. @param beside the member being replaced, which may share it */
  #holder(nodeId: number, raftAddress?: string, beside: number | null = null): Refusal | null {
    const holder = [...(this.book?.values() ?? [])].find(
      other => ![nodeId, beside].includes(other.nodeId) && other.raftAddress === raftAddress,
    )
    if (holder === undefined || raftAddress === undefined) return null
    return { code: 'member-address-taken', raftAddress, nodeId: holder.nodeId }
  }

  #add(command: Of<'member.add'>): Refusal | null {
    const { nodeId, raftAddress, apiAddress, replaces, inPlace } = command
    const known = this.#find(nodeId)
    if (known !== undefined)
      return { code: 'member-exists', nodeId, raftAddress: known.raftAddress }
    if (this.removed.has(nodeId)) return { code: 'member-id-used', nodeId }
    const refused =
      this.#holder(nodeId, raftAddress, inPlace ? replaces : null) ?? this.#underWay(replaces)
    if (refused !== null) return refused
    const old = replaces === null ? undefined : this.#find(replaces)
    const voting = command.voting ?? old?.nonVoting !== true
    const member: Member = {
      nodeId,
      raftAddress,
      apiAddress,
      dataUuid: null,
      ...(!voting && { nonVoting: true }),
    }
    if (replaces === null) return this.#put(member)
    if (old === undefined) return { code: 'member-not-found', nodeId: replaces }
    const lastVoter = voting ? null : this.#lastVoter(replaces)
    return lastVoter ?? this.#put({ ...member, replaces }, { ...old, leaving: true })
  }

  /** Refuses to take the vote of the only member that would otherwise keep one. */
  #lastVoter(nodeId: number): Refusal | null {
    const [first, second] = [...(this.book?.values() ?? [])].filter(
      member => !member.leaving && !member.nonVoting,
    )
    return first?.nodeId === nodeId && second === undefined
      ? { code: 'no-voter-left', nodeId }
      : null
  }

  #setVoting({ nodeId, voting, forced }: Of<'member.set-voting'>): Refusal | null {
    const known = this.#find(nodeId)
    if (known === undefined) return { code: 'member-not-found', nodeId }
    if (known.leaving === true) return this.#leaving(nodeId)
    const { nonVoting: _, forcedDemotion: __, ...voter } = known
    if (voting) return this.#put(voter)
    const demoted: Member = { ...known, nonVoting: true, ...(forced && { forcedDemotion: true }) }
    return this.#lastVoter(nodeId) ?? this.#put(demoted)
  }

  #update({ nodeId, set }: Of<'member.update'>): Refusal | null {
    const known = this.#find(nodeId)
    if (known === undefined) return { code: 'member-not-found', nodeId }
    const taken = this.#holder(nodeId, set.raftAddress, known.replaces)
    if (taken !== null) return taken
    if (set.dataUuid !== undefined && known.dataUuid !== null && known.dataUuid !== set.dataUuid)
      return { code: 'member-other-data', nodeId }
    return this.#put({ ...known, ...set })
  }

  #remove({ nodeId, forced }: Of<'member.remove'>): Refusal | null {
    const known = this.#find(nodeId)
    if (known === undefined) return { code: 'member-not-found', nodeId }
    const mark = forced === true ? ({ forced } as const) : {}
    if (known.leaving === true) return this.#put({ ...known, ...mark })
    const { replaces, ...member } = known
    const gone: Member = { ...member, leaving: true, ...mark }
    // Removing a replacement cancels the replacement: the old member stays.
    const old = replaces === undefined ? undefined : this.#find(replaces)
    if (old !== undefined) return this.#put(staying(old), gone)
    const refused = this.#underWay(nodeId)
    if (refused !== null) return refused
    if (this.book?.size === 1) return { code: 'last-member', nodeId }
    return this.#lastVoter(nodeId) ?? this.#put(gone)
  }

  /** Cancels a member's removal. A node that was going to replace it leaves instead. */
  #keep({ nodeId }: Of<'member.keep'>): Refusal | null {
    const known = this.#find(nodeId)
    if (known === undefined) return { code: 'member-not-found', nodeId }
    if (known.leaving !== true) return { code: 'member-not-leaving', nodeId }
    this.#put(staying(known))
    for (const { replaces, ...member } of this.book?.values() ?? [])
      if (replaces === nodeId) this.#put({ ...member, leaving: true })
    return null
  }

  /** Completes a removal: drops the leaving member, whose id can never be used again. */
  #forget({ nodeId }: Of<'member.forget'>): Refusal | null {
    const known = this.#find(nodeId)
    if (known === undefined)
      return this.removed.has(nodeId) ? null : { code: 'member-not-found', nodeId }
    if (known.leaving !== true) return { code: 'member-not-leaving', nodeId }
    const others = [...(this.book?.values() ?? [])].filter(other => other.nodeId !== nodeId)
    this.removed.add(nodeId)
    this.book = new Map()
    for (const { replaces, ...member } of others)
      this.#put(replaces === undefined || replaces === nodeId ? member : { ...member, replaces })
    return null
  }
}

function staying({ leaving: _, forced: __, ...member }: Member): Member {
  return member
}
