// Few nodes are ever asked to explain an answer, so that code is loaded at the first question.
import type { OfferExplainer } from '../service/index.js'
import type { DhcpServer } from './server.js'

/** @param server null on a node that serves no DHCP */
export async function loadExplainer(
  server: Pick<DhcpServer, 'memory'> | null,
): Promise<OfferExplainer> {
  const { explainOffer } = await import('./explain.js')
  return (client, state) => explainOffer(client, state, server?.memory ?? null)
}
