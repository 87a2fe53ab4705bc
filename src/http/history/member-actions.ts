// How the changes of members and invitations are named and described; a part of `actionNames`.
import type { Image } from '../../ledger/index.js'

export const memberActionNames = {
  'member.added': {
    office: 'ADD_MEMBER',
    event: 'member_added',
    details: (image: Image) =>
      `Added ${image.voting === false ? 'non-voting ' : ''}node ${image.node_id} at ${image.addr}`,
  },
  'member.changed': {
    office: 'UPDATE_MEMBER',
    event: 'member_changed',
    details: memberChangeDetails,
  },
  'member.leaving': {
    office: 'UPDATE_MEMBER',
    event: 'member_leaving',
    details: (image: Image) => `Node ${image.node_id} is marked for removal`,
  },
  'member.removed': {
    office: 'REMOVE_MEMBER',
    event: 'member_removed',
    details: (image: Image) => `Removed node ${image.node_id}`,
  },
  'invitation.created': {
    office: 'CREATE_INVITATION',
    event: 'invitation_created',
    details: ({ invitation_id: id, replaces, voting }: Image) =>
      `Made invitation ${id} for ${replaces === null ? 'a new node' : `a node that replaces node ${replaces}`}${voting === false ? ' (non-voting)' : ''}`,
  },
  'invitation.used': {
    office: 'USE_INVITATION',
    event: 'invitation_used',
    details: (image: Image) =>
      `Let node ${image.node_id} join with invitation ${image.invitation_id}`,
  },
  'invitation.revoked': {
    office: 'REVOKE_INVITATION',
    event: 'invitation_revoked',
    details: (image: Image) => `Revoked invitation ${image.invitation_id}`,
  },
}

function memberChangeDetails(after: Image, { before }: { readonly before: Image | null }): string {
  const changesVote =
    before?.voting !== after.voting || before?.forced_demotion !== after.forced_demotion
  if (!changesVote) return `Node ${after.node_id} is at ${after.addr}`
  return `Node ${after.node_id} is set to be a ${after.voting === false ? 'non-voter' : 'voter'}`
}
