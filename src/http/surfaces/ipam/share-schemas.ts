// Request and response schemas for shares: public, expiring links to one country, region or host.
import { Type } from '@sinclair/typebox'
import { SHARE_TTL_MS_MAX, type Share as ShareRow } from '../../../ledger/index.js'
import { publicUrlOf } from '../../answer/public-url.js'
import { description, strict, stringOrNull } from '../../answer/schema-parts.js'
import { time, timeOrNull, type ViewFields, view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { pagedIfAll } from './admin-lists.js'
import { resourceId, resourceName, resourceType, shownResourceId } from './named-resources.js'
import { between } from './parts.js'
import { IPAM_PATH } from './paths.js'
import { SharedData } from './shared-resource.js'
import { uuidOf } from './uuids.js'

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
  { title: 'NewShare', ...strict },
)

const shareFields: ViewFields<ShareRow, Call> = {
  share_id: [Type.String(), ({ id }, call) => uuidOf(call, 'share', id)],
  share_url: [
    Type.String({ description: 'Anyone with the link can open it.' }),
    ({ token }, call) => `${publicUrlOf(call)}${IPAM_PATH}/shares/${token}`,
  ],
  resource_type: [resourceType, share => share.resourceType],
  resource_id: [
    shownResourceId,
    (share, call) => resourceName(call, share.resourceType, share.resourceId),
  ],
  description: [stringOrNull, share => share.description],
  view_count: [Type.Integer(), share => share.viewCount],
  last_accessed: timeOrNull(share => share.lastViewedMs),
  expires_at: time(share => share.expiresMs),
  created_at: time(share => share.createdMs),
  created_by: [Type.String(), share => share.username],
  is_active: [
    Type.Boolean({ description: 'false: expired or revoked.' }),
    (share, call) => share.expiresMs > call.app.nowMs(),
  ],
}

export const Share = view<ShareRow, Call>('Share', shareFields)

/** The response to creating a share. */
export const MadeShare = view<ShareRow, Call>('MadeShare', {
  ...shareFields,
  share_token: [Type.String(), ({ token }) => token],
})

export const Shares = Type.Object(
  { shares: Type.Array(Share.schema), ...pagedIfAll },
  { title: 'Shares', ...strict },
)

/** The response to opening a link. It is rendered from the share and the data of the shared resource. */
export const SharedResource = view<ShareRow, object>('SharedResource', {
  resource_type: [resourceType, share => share.resourceType],
  resource_data: [SharedData, (_, data) => data],
  shared_by: [Type.String(), share => share.username],
  created_at: time(share => share.createdMs),
})
