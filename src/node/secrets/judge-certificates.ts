// Judges new certificates against the other members. Open links outlast a change of certificates, so a step of a change
// of CA that comes too early would show only at the next restart, and could then cost the majority.
import { nodeList } from '../../lib/index.js'
import type { NodeId, PeerTls } from '../../raft/index.js'

/** The members that are linked now, and with which these certificates would make no link. */
export type FindCutOff = (wanted: PeerTls) => Promise<NodeId[]>

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+/g

/** @returns why the node must keep the certificates that it has; null if the change is safe */
export async function certificateRefusal(
  { now, wanted }: { readonly now: Pick<PeerTls, 'ca'>; readonly wanted: PeerTls },
  findCutOff: FindCutOff,
): Promise<string | null> {
  // Whoever replaces every CA at once does so on all nodes, and each would wait for the others for ever.
  const kept = authoritiesIn(now).filter(authority => authoritiesIn(wanted).includes(authority))
  if (kept.length === 0) return null
  const cutOff = await findCutOff(wanted)
  if (cutOff.length === 0) return null
  return `with it there would be no link to ${nodeList(cutOff)}. In a change of the CA, do the step before this one there. This node tries again by itself; do not restart it before`
}

function authoritiesIn({ ca }: Pick<PeerTls, 'ca'>): string[] {
  return (ca.match(CERTIFICATE) ?? []).map(text => text.replace(/\s/g, ''))
}
