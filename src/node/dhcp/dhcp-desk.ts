// Gives the service what the DHCP servers of this node and of its peers know.
import { type DhcpServer, explainOffer } from '../../dhcp/index.js'
import { PeerQuestions } from '../../gateway/index.js'
import { type RaftDriver, systemClock } from '../../raft/index.js'
import type { DecisionQuestion, DhcpDecision, DhcpDesk } from '../../service/index.js'
import type { NodeResources } from '../node-resources.js'

export type NodeDhcpDesk = DhcpDesk & { onFrame(from: number, frame: Uint8Array): boolean }

export function createDhcpDesk(
  { config, joining, dhcp }: NodeResources,
  raft: RaftDriver,
  sessionStart: number,
): NodeDhcpDesk {
  const questions = new PeerQuestions<DecisionQuestion, readonly DhcpDecision[]>(
    'dhcp',
    sessionStart,
    {
      raft,
      clock: systemClock,
      answer: question => (isQuestion(question) ? decisionsOf(dhcp, question) : null),
    },
  )
  const isLinked = (nodeId: number) => joining.connected().some(node => node.nodeId === nodeId)
  return {
    wires: () => dhcp?.wires() ?? null,
    isLinked,
    unprobedOffers: networkId => dhcp?.unprobedOffers(networkId) ?? 0,
    explain: (client, state) => explainOffer(client, state, dhcp?.memory ?? null),
    async ask(nodeIds, question, timeoutMs) {
      const peerIds = nodeIds.filter(id => id !== config.nodeId && isLinked(id))
      const answers = await questions.ask(peerIds, question, timeoutMs)
      return answers.set(config.nodeId, decisionsOf(dhcp, question))
    },
    onFrame: (from, frame) => questions.onFrame(from, frame),
  }
}

function decisionsOf(server: DhcpServer | null, question: DecisionQuestion): DhcpDecision[] {
  return server?.decisions.select(question) ?? []
}

function isQuestion(question: Partial<DecisionQuestion> | null): boolean {
  const { networkIds, limit, macs = [] } = question ?? {}
  return (
    Number.isSafeInteger(limit) &&
    (networkIds === null || Array.isArray(networkIds)) &&
    Array.isArray(macs)
  )
}
