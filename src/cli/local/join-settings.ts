// What a newcomer takes from the cluster's answer, and what its administrator must know about its sign-in.
import type { Api } from '../../client/index.js'
import { isLoopbackHost } from '../../config/index.js'
import { inheritedHold } from './join-hold.js'
import type { Machine } from './machine.js'
import type { MemberSettings } from './member-files.js'

type Offer = Pick<Api.Joined, 'node_id' | 'expected_node_id' | 'options' | 'upgrade_hold'>

/** An option that is null has its default. */
export function settingsOf(offer: Offer, machine: Machine): MemberSettings {
  const hold = offer.upgrade_hold ? inheritedHold(machine) : null
  const options = { ...offer.options, ...hold?.options, 'auth.core': coreAuthOf(offer, machine) }
  return {
    nodeId: offer.node_id ?? offer.expected_node_id,
    clusterId: Number(offer.options.cluster_id ?? 1),
    options,
    holdFile: hold?.environmentFile,
  }
}

/** Sentences for a node that is open, or that may not answer as the members do. */
export function signInNotes(offer: Offer, machine: Machine): string[] {
  const notes = coreAuthNotes(offer, machine)
  const clientCa = 'http.tls.client_ca'
  if (machine.given[clientCa] === undefined || clientCa in offer.options) return notes
  return [
    ...notes,
    `Unlike the members, this node asks clients for a certificate: it has kept its ${clientCa}.`,
  ]
}

function coreAuthNotes(offer: Offer, machine: Machine): string[] {
  switch (offer.options['auth.core']) {
    case 'open':
      return [
        'Like the members, this node has auth.core: open. Everybody who reaches it can change every address without signing in.',
      ]
    case null:
      return [
        coreAuthOf(offer, machine) === null
          ? 'Like the members, this node has no auth.core. Everybody on this machine can change every address without signing in.'
          : 'The members have no auth.core, and so are open to their own machine. This node listens beyond loopback, and has auth.core: required. Give all of them the same value.',
      ]
    default:
      return []
  }
}

/** Only a node on loopback may leave it unset. */
function coreAuthOf({ options }: Offer, { listen }: Machine): unknown {
  const theirs = options['auth.core']
  if (theirs === null && listen.every(({ host }) => isLoopbackHost(host))) return null
  return theirs ?? 'required'
}
