// A restored or recovered node at the address of a former member is no drill. It asks who answers at the other former
// addresses, since no other new cluster would ever call it.
import { setTimeout } from 'node:timers/promises'
import { type DirectoryIdentity, type PeerAddress, WsTransport } from '../raft/index.js'
import type { NodeResources } from './node-resources.js'
import { findOwnPlace } from './own-place.js'

/** How long silent addresses delay a start. */
const FIRST_ANSWERS_MS = 3_000
/** Often enough that a cluster which has answered is not forgotten in between. */
const ASK_AGAIN_MS = 5_000

type Resources = Pick<NodeResources, 'joining' | 'nodeLog' | 'closing' | 'fail'>

/** Resolves once all have answered, or have had their time. The asking goes on until the node closes. */
export async function askFormerAddresses(resources: Resources): Promise<void> {
  const { joining, nodeLog, closing, fail } = resources
  const { transport, raftAddress } = joining
  const former = formerMembers(nodeLog.directory.identity)
  if (!(transport instanceof WsTransport) || former.length < 2) return
  const end = new AbortController()
  closing.add('questions to former addresses', () => end.abort())
  const pause = (delayMs: number): Promise<unknown> =>
    setTimeout(delayMs, null, { signal: end.signal }).catch(() => {})
  const place = findOwnPlace(former, { raftAddress, transport })
  const askAll = async (): Promise<void> => {
    const own = await place
    const members = joining.ownCluster()?.members ?? []
    const isToAsk = (other: PeerAddress): boolean =>
      other !== own && !members.some(member => member.raftAddress === other.raftAddress)
    // An answer from another cluster is a refusal, which reaches `otherClusters` like any other.
    if (own !== null)
      await Promise.all(former.filter(isToAsk).map(each => transport.identify(each)))
  }
  const firstRound = askAll()
  const goOn = async (): Promise<void> => {
    await firstRound
    while ((await place) !== null && !end.signal.aborted) {
      await pause(ASK_AGAIN_MS)
      await askAll()
    }
  }
  goOn().catch(fail)
  await Promise.race([firstRound, pause(FIRST_ANSWERS_MS)])
}

/** An earlier release kept only the addresses. Whom the question expects there does not matter. */
function formerMembers({ oldCluster, formerAddresses = [] }: DirectoryIdentity): PeerAddress[] {
  const members =
    oldCluster?.members ?? formerAddresses.map(raftAddress => ({ nodeId: 1, raftAddress }))
  return members.filter(({ raftAddress }) => raftAddress !== '')
}
