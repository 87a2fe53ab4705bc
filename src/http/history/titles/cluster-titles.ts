// The titles of changes to nodes, invitations, the clock and background jobs, which the history files under the cluster.
import type { Change } from '../../../ledger/index.js'
import type { ActionTitle, TitleVerb } from '../../../lib/index.js'
import { wholeSeconds } from '../../answer/timestamps.js'
import { imageOf, textOf } from './names.js'
import { plainVerbOf } from './words.js'

/** @returns null if the change has no title of its own */
export function clusterTitleOf(change: Change): ActionTitle | null {
  const { action, before } = change
  const image = imageOf(change)
  if (action.startsWith('member.')) return nodeTitleOf(change)
  if (action.startsWith('invitation.')) return invitationTitleOf(change)
  const seconds = Number(image.seconds)
  switch (action) {
    case 'site.renamed':
      return {
        code: 'site-renamed',
        fields: { subject: String(before?.name), to: String(image.name) },
      }
    case 'dhcp.resumed':
      return {
        code: 'object',
        fields: { verb: 'resumed', kind: 'scope', subject: textOf(image.cidr) },
      }
    case 'cluster.confirmed':
      return { code: 'data-confirmed', fields: {} }
    case 'effects.switched':
      return { code: image.effects === 'on' ? 'effects-on' : 'effects-off', fields: {} }
    case 'work.set-aside':
      return { code: 'work-set-aside', fields: { subject: `${image.kind} ${image.id}` } }
    case 'history.pruned':
      return { code: 'history-pruned', fields: {} }
    case 'signing-key.rotated':
      return { code: 'signing-key-rotated', fields: {} }
    case 'clock.set': {
      const from = wholeSeconds(String(before?.time))
      return { code: 'clock-set', fields: { from, to: wholeSeconds(String(image.time)) } }
    }
    case 'clock.stood-still':
      return { code: 'downtime-noted', fields: { seconds } }
    case 'clock.settled':
      return { code: image.kept ? 'downtime-extended' : 'downtime-expired', fields: { seconds } }
    default:
      return null
  }
}

function nodeTitleOf(change: Change): ActionTitle {
  const image = imageOf(change)
  const names = { subject: String(image.node_id), alias: textOf(image.addr) }
  if (change.action === 'member.added' && image.voting === false)
    return { code: 'non-voter-added', fields: names }
  return { code: 'object', fields: { verb: nodeVerbOf(change), kind: 'node', ...names } }
}

function nodeVerbOf({ action, before, after }: Change): TitleVerb {
  if (action === 'member.added') return 'added'
  if (action === 'member.removed') return 'removed'
  if (after?.leaving) return 'began-removal'
  const isNonVoting = after?.voting === false
  if (isNonVoting !== (before?.voting === false)) return isNonVoting ? 'demoted' : 'promoted'
  return before?.leaving ? 'cancelled-removal' : 'edited'
}

function invitationTitleOf(change: Change): ActionTitle {
  const { invitation_id: id, node_id: node, replaces, voting } = imageOf(change)
  const fields = {
    verb: plainVerbOf(change),
    subject: String(id),
    ...(typeof node === 'number' && { node }),
    ...(typeof replaces === 'number' && { replaces }),
    ...(voting === false && { is_non_voting: true }),
  }
  return { code: 'invitation', fields }
}
