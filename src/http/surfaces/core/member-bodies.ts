// Request bodies for cluster membership changes.
import { Type } from '@sinclair/typebox'
import { noExtraFields } from '../../answer/schema-parts.js'

const nodeId = { minimum: 1, maximum: Number.MAX_SAFE_INTEGER }
const address = { minLength: 1, maxLength: 300 }

export const NewMember = Type.Object(
  {
    node_id: Type.Integer(nodeId),
    addr: Type.String({ ...address, description: 'host:port of its Raft link.' }),
    api_addr: Type.Optional(
      Type.String({
        ...address,
        description: 'host:port of its HTTP API; by default the node is asked for it.',
      }),
    ),
  },
  { title: 'NewMember', ...noExtraFields },
)

export const Replacement = Type.Object(
  {
    old_node_id: Type.Integer({ ...nodeId, description: 'The member to remove.' }),
    ...NewMember.properties,
  },
  { title: 'Replacement', ...noExtraFields },
)

/** Cancels the removal of a member. */
export const KeepRequest = Type.Object(
  { node_id: Type.Integer({ ...nodeId, description: 'The member to keep.' }) },
  { title: 'Kept', ...noExtraFields },
)

/** Transfers leadership. */
export const Transfer = Type.Object(
  {
    node_id: Type.Optional(
      Type.Integer({
        ...nodeId,
        description: 'The next leader; default: the most up-to-date voter.',
      }),
    ),
  },
  { title: 'Transfer', ...noExtraFields },
)
