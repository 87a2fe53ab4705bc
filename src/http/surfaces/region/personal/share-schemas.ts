// Request and response schemas for shares: public, expiring links to one country, region or host.
import { Type } from '@sinclair/typebox'
import { SHARE_TTL_MS_MAX, type Share as ShareRow } from '../../../../ledger/index.js'
import { publicUrlOf } from '../../../answer/public-url.js'
import { description, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import {
  nullableTimestampField,
  timestampField,
  type ViewFields,
  view,
} from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { uuidOf } from '../../../request/uuids.js'
import { optionalPaginationField } from '../admin-lists.js'
import { IPAM_PATH } from '../paths.js'
import { publicResourceId, resourceId, resourceType, responseResourceId } from '../resource-ids.js'
import { between } from '../shared-schemas.js'
import { SharedData } from './shared-resource.js'

export const DAY_MS = 86_400_000
export const DAYS_DEFAULT = 7
const DESCRIPTION_CHARS_MAX = 500

export const NewShare = Type.Object(
  {
    resource_type: resourceType,
    resource_id: resourceId,
    expires_in_days: Type.Optional(
      Type.Integer({
        ...between(1, SHARE_TTL_MS_MAX / DAY_MS),
        nullable: true,
        description: `Default: ${DAYS_DEFAULT}.`,
      }),
    ),
    description: Type.Optional({ ...description, maxLength: DESCRIPTION_CHARS_MAX }),
  },
  { title: 'NewShare', ...noExtraFields },
)

const shareFields: ViewFields<ShareRow, Call> = {
  share_id: [Type.String(), ({ id }, call) => uuidOf(call, 'share', id)],
  share_url: [
    Type.String({ description: 'Anyone with the link can open it.' }),
    ({ token }, call) => `${publicUrlOf(call)}${IPAM_PATH}/shares/${token}`,
  ],
  resource_type: [resourceType, share => share.resourceType],
  resource_id: [
    responseResourceId,
    (share, call) => publicResourceId(call, share.resourceType, share.resourceId),
  ],
  description: [stringOrNull, share => share.description],
  view_count: [Type.Integer(), share => share.viewCount],
  last_accessed: nullableTimestampField(share => share.lastViewedMs),
  expires_at: timestampField(share => share.expiresMs),
  created_at: timestampField(share => share.createdMs),
  created_by: [Type.String(), share => share.username],
  is_active: [
    Type.Boolean({ description: 'false: expired or revoked.' }),
    (share, call) => share.expiresMs > call.app.nowMs(),
  ],
}

export const Share = view<ShareRow, Call>('Share', shareFields)

/** The response to creating a share. */
export const CreatedShare = view<ShareRow, Call>('MadeShare', {
  ...shareFields,
  share_token: [Type.String(), ({ token }) => token],
})

export const Shares = Type.Object(
  { shares: Type.Array(Share.schema), ...optionalPaginationField },
  { title: 'Shares', ...noExtraFields },
)

/** The response to opening a link. It is rendered from the share and the data of the shared resource. */
export const SharedResource = view<ShareRow, object>('SharedResource', {
  resource_type: [resourceType, share => share.resourceType],
  resource_data: [SharedData, (_, data) => data],
  shared_by: [Type.String(), share => share.username],
  created_at: timestampField(share => share.createdMs),
})
