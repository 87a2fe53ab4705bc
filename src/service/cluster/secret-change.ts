// Where a change of the cluster's secret stands, and which step is safe next.
import {
  acceptsSecret,
  canLink,
  lacksSecretInUse,
  type MemberSecrets,
  nodeList,
  type SecretReport,
} from '../../lib/index.js'
import type { SecretFacts } from '../ports.js'
import type { Attention } from './attention.js'

export const secretSteps = ['add', 'swap', 'wait', 'delete'] as const
export const secretNames = ['old', 'new', 'other'] as const
type SecretName = (typeof secretNames)[number]

export type SecretChange = {
  readonly next: (typeof secretSteps)[number]
  /** The members on which that step is still to do. For `wait`, those that hold it up. */
  readonly nodeIds: readonly number[]
  readonly sealedWithOldCount: number
  /** From then on, the last step ends no login. null if that is so already, or not known yet. */
  readonly loginsKeptFromMs: number | null
  /** Those that have been heard. */
  readonly members: readonly {
    readonly nodeId: number
    readonly main: SecretName
    readonly also: SecretName | null
  }[]
  /** Whole sentences. */
  readonly message: string
}

type Heard = SecretReport & Pick<MemberSecrets, 'nodeId' | 'isConnected'>
type Standing = Omit<SecretChange, 'members' | 'message'>

/** @param nowMs the cluster's time @returns null if the members know only one secret */
export function secretChangeOf(facts: SecretFacts, nowMs: number): SecretChange | null {
  const all = facts.members()
  const heard = heardOf(all)
  const connected = heard.filter(({ isConnected }) => isConnected)
  const pair = oldAndNew(connected)
  if (pair === null) return null
  const { old, fresh } = pair
  const sealedWithOldCount = facts.countSealedWith(old)
  const idsOf = (isDue: (member: Heard) => boolean): number[] =>
    connected.filter(isDue).map(({ nodeId }) => nodeId)
  const due = {
    add: idsOf(member => !acceptsSecret(member, fresh)),
    swap: idsOf(({ main }) => main !== fresh),
    wait: all.filter(({ report }) => report?.main !== fresh).map(({ nodeId }) => nodeId),
    delete: idsOf(({ also }) => also !== undefined),
  }
  const isDue = { add: due.add.length > 0, swap: due.swap.length > 0, wait: sealedWithOldCount > 0 }
  const next = (['add', 'swap', 'wait'] as const).find(step => isDue[step]) ?? 'delete'
  const endMs = next === 'delete' ? (facts.loginsEndMs(fresh) ?? nowMs) : nowMs
  const standing = {
    next,
    nodeIds: due[next],
    sealedWithOldCount,
    loginsKeptFromMs: endMs > nowMs ? endMs : null,
  } as const
  const nameOf = (fingerprint: string): SecretName =>
    fingerprint === old ? 'old' : fingerprint === fresh ? 'new' : 'other'
  const members = heard.map(({ nodeId, main, also }) => {
    return { nodeId, main: nameOf(main), also: also === undefined ? null : nameOf(also) }
  })
  const otherIds = members.filter(({ also }) => also === 'other').map(({ nodeId }) => nodeId)
  const slip =
    otherIds.length === 0
      ? ''
      : ` The second file of ${nodeList(otherIds)} holds yet another secret.`
  return { ...standing, members, message: describe(standing) + slip }
}

/** The disconnected members that have yet to switch to the new secret. Empty unless a rotation is waiting for that. */
export function absentWithoutNewSecret(members: readonly MemberSecrets[]): number[] {
  const connected = heardOf(members).filter(({ isConnected }) => isConnected)
  const pair = oldAndNew(connected)
  if (pair === null || connected.some(({ retired }) => retired === pair.old)) return []
  return members
    .filter(({ isConnected, report }) => !isConnected && report?.main !== pair.fresh)
    .map(({ nodeId }) => nodeId)
}

function heardOf(members: readonly MemberSecrets[]): Heard[] {
  return members.flatMap(({ report, ...member }) => (report ? [{ ...report, ...member }] : []))
}

/** The old one is in use until every member has the new one as its main secret. After that it is known as retired. */
function oldAndNew(members: readonly Heard[]): { old: string; fresh: string } | null {
  const held = members.flatMap(({ main, also }) => (also === undefined ? [main] : [main, also]))
  const inUse = mostCommon(members.flatMap(member => member.inUse ?? [])) ?? mostCommon(held)
  const others = held.filter(fingerprint => fingerprint !== inUse)
  const isRetired = (fingerprint: string): boolean =>
    members.some(({ retired }) => retired === fingerprint)
  const old = others.find(isRetired)
  if (inUse === undefined) return null
  if (old !== undefined) return { old, fresh: inUse }
  const fresh = mostCommon(others)
  return fresh === undefined ? null : { old: inUse, fresh }
}

function mostCommon(texts: readonly string[]): string | undefined {
  const countOf = (text: string): number => texts.filter(each => each === text).length
  return texts.toSorted((left, right) => countOf(right) - countOf(left))[0]
}

function describe({ next, nodeIds, sealedWithOldCount, loginsKeptFromMs }: Standing): string {
  const nodes = nodeList(nodeIds)
  const sealed = `Stored values that are still sealed with the old secret: ${sealedWithOldCount}.`
  switch (next) {
    case 'add':
      return `Next, step 1: on ${nodes}, put the new secret into the .also file, and reload. ${sealed}`
    case 'swap':
      return `Next, step 2: on ${nodes}, swap the two secret files, and reload. ${sealed}`
    case 'wait':
      return nodeIds.length === 0
        ? `Wait while the leader seals anew. ${sealed}`
        : `Sealing anew waits for ${nodes}, not heard with the new secret: start or upgrade it and do the steps there, or remove it. ${sealed}`
    case 'delete': {
      const logins =
        loginsKeptFromMs === null
          ? 'No login is lost by that.'
          : `That ends older logins; from ${new Date(loginsKeptFromMs).toISOString().slice(0, 19)}Z on, none is lost.`
      return `Next, step 3: on ${nodes}, delete the .also file, and reload. Nothing needs the old secret any more. ${logins}`
    }
  }
}

/** A change that goes by its steps needs no attention. */
export function secretTrouble(members: readonly MemberSecrets[]): Attention[] {
  const connected = heardOf(members).filter(({ isConnected }) => isConnected)
  return connected.flatMap(member => {
    const text = troubleOf(
      member,
      connected.filter(other => other !== member),
    )
    const { nodeId } = member
    return text === null
      ? []
      : [{ code: 'secret', nodeId, message: `Node ${nodeId} ${text}` } as const]
  })
}

function troubleOf(member: Heard, others: readonly Heard[]): string | null {
  if (member.refusal !== undefined)
    return `does not use what its secret files hold: ${member.refusal}. Correct that, and reload it. Do not restart it before.`
  if (others.length > 0 && !others.some(other => canLink(member, other)))
    return 'is cut off, as its secrets do not fit those of the others. Its log says what it needs.'
  if (lacksSecretInUse(member, others))
    return 'lacks the secret with which stored values are sealed. Put that back into its .also file, and reload it.'
  return null
}
