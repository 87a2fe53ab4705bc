// Cluster membership: who is a member, who is leaving, and which ids are used up. Part of the slow reference model that
// the ledger is compared with.
import type { Command, Member } from '../../src/ledger/index.js'
import { refuse } from './model-refused.js'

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

  decide(command: MemberCommand): void {
    if (command.type === 'member.add') this.#add(command)
    else if (command.type === 'member.update') this.#update(command)
    else if (command.type === 'member.remove') this.#remove(command)
    else if (command.type === 'member.keep') this.#keep(command)
    else if (command.type === 'member.forget') this.#forget(command)
    else this.#setVoting(command)
  }

  #all(): Member[] {
    return [...(this.book?.values() ?? [])]
  }

  #known(nodeId: number): Member {
    return this.#find(nodeId) ?? refuse('member-not-found')
  }

  #find(nodeId: number): Member | undefined {
    return this.book?.get(nodeId)
  }

  #put(...members: readonly Member[]): void {
    const book = new Map(this.book)
    for (const member of members) book.set(member.nodeId, member)
    this.book = book
  }

  /** Refuses a new membership change while a member is still leaving, unless that is an unrelated non-voter. */
  #checkNoneLeaving(affectedId: number | null): void {
    const related = affectedId === null ? [] : [affectedId, this.#find(affectedId)?.replaces]
    const leaving = this.#all().filter(member => member.leaving)
    if (leaving.some(member => !member.nonVoting || related.includes(member.nodeId)))
      refuse('member-change-under-way')
  }

  /** Refuses a Raft address that another member uses. @param beside the member being replaced, which may share it */
  #checkAddress(nodeId: number, raftAddress: string | undefined, beside?: number | null): void {
    const others = this.#all().filter(other => ![nodeId, beside].includes(other.nodeId))
    if (others.some(other => other.raftAddress === raftAddress)) refuse('member-address-taken')
  }

  /** Refuses to take the vote of the only member that would otherwise keep one. */
  #checkNotLastVoter(nodeId: number): void {
    const [first, second] = this.#all().filter(member => !member.leaving && !member.nonVoting)
    if (first?.nodeId === nodeId && second === undefined) refuse('no-voter-left')
  }

  #add(command: Of<'member.add'>): void {
    const { nodeId, raftAddress, apiAddress, replaces, inPlace } = command
    if (this.#find(nodeId) !== undefined) refuse('member-exists')
    if (this.removed.has(nodeId)) refuse('member-id-used')
    this.#checkAddress(nodeId, raftAddress, inPlace ? replaces : null)
    this.#checkNoneLeaving(replaces)
    const old = replaces === null ? undefined : this.#known(replaces)
    const voting = command.voting ?? old?.nonVoting !== true
    const member: Member = {
      nodeId,
      raftAddress,
      apiAddress,
      dataUuid: null,
      ...(!voting && { nonVoting: true }),
    }
    if (old === undefined) {
      this.#put(member)
      return
    }
    if (!voting) this.#checkNotLastVoter(old.nodeId)
    this.#put({ ...member, replaces: old.nodeId }, { ...old, leaving: true })
  }

  #setVoting({ nodeId, voting, forced }: Of<'member.set-voting'>): void {
    const known = this.#known(nodeId)
    if (known.leaving) refuse('member-change-under-way')
    if (!voting) this.#checkNotLastVoter(nodeId)
    const { nonVoting: _, forcedDemotion: __, ...voter } = known
    const demoted: Member = { ...known, nonVoting: true, ...(forced && { forcedDemotion: true }) }
    this.#put(voting ? voter : demoted)
  }

  #update({ nodeId, set }: Of<'member.update'>): void {
    const known = this.#known(nodeId)
    this.#checkAddress(nodeId, set.raftAddress, known.replaces)
    if (set.dataUuid !== undefined && known.dataUuid !== null && known.dataUuid !== set.dataUuid)
      refuse('member-other-data')
    this.#put({ ...known, ...set })
  }

  #remove({ nodeId, forced }: Of<'member.remove'>): void {
    const known = this.#known(nodeId)
    const mark = forced === true ? ({ forced } as const) : {}
    if (known.leaving) {
      this.#put({ ...known, ...mark })
      return
    }
    const { replaces, ...member } = known
    const old = replaces === undefined ? undefined : this.#find(replaces)
    if (old === undefined) {
      this.#checkNoneLeaving(nodeId)
      if (this.book?.size === 1) refuse('last-member')
      this.#checkNotLastVoter(nodeId)
    } else {
      // Removing a replacement cancels the replacement: the old member stays.
      this.#put(staying(old))
    }
    this.#put({ ...member, leaving: true, ...mark })
  }

  /** Cancels a member's removal. A node that was going to replace it leaves instead. */
  #keep({ nodeId }: Of<'member.keep'>): void {
    const known = this.#known(nodeId)
    if (!known.leaving) refuse('member-not-leaving')
    this.#put(staying(known))
    for (const { replaces, ...member } of this.book?.values() ?? [])
      if (replaces === nodeId) this.#put({ ...member, leaving: true })
  }

  /** Completes a removal: drops the leaving member, whose id can never be used again. */
  #forget({ nodeId }: Of<'member.forget'>): void {
    if (this.removed.has(nodeId)) return
    if (!this.#known(nodeId).leaving) refuse('member-not-leaving')
    const others = this.#all().filter(other => other.nodeId !== nodeId)
    this.removed.add(nodeId)
    this.book = new Map()
    for (const { replaces, ...member } of others)
      this.#put(replaces === undefined || replaces === nodeId ? member : { ...member, replaces })
  }
}

function staying({ leaving: _, forced: __, ...member }: Member): Member {
  return member
}
