// Request and response schemas for regions (10.X.Y.0/24 networks) and their comments.
import { Type } from '@sinclair/typebox'
import type { Comment as CommentRow } from '../../../../ledger/index.js'
import { noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { userIdText, uuidOf } from '../../../request/uuids.js'
import { pageOf } from '../answers.js'
import { pageQuery } from '../pages.js'
import {
  commentText,
  countryCodeOrName,
  id,
  lineOrNone,
  octet,
  reason,
  regionName,
  success,
  textOrNone,
} from '../shared-schemas.js'
import { tagMap } from '../tag-map.js'
import { percentUsed, regionSchema, regionStatus } from './region-view.js'

export const RegionPage = pageOf(regionSchema, 'IpamRegionPage')

/** Query parameters of the region list. `countryCodeOrName` is the schema of a country's code or name. */
export const ListQuery = Type.Object({
  country: Type.Optional({
    ...countryCodeOrName,
    description: 'Its name or code; case is ignored.',
  } as typeof countryCodeOrName),
  country_code: Type.Optional(countryCodeOrName),
  status: Type.Optional(regionStatus),
  owner: Type.Optional(
    Type.String({ minLength: 1, maxLength: 100, description: 'Exact match, ignoring case.' }),
  ),
  region_name: Type.Optional(
    Type.String({ maxLength: 100, description: 'Part of the name; case is ignored.' }),
  ),
  ...pageQuery,
})

const common = {
  description: textOrNone(2000),
  owner: lineOrNone(100),
  tags: Type.Optional(tagMap),
}

/** A region's writable fields; also used when converting a reservation. */
export const regionInputFields = { region_name: regionName, ...common }

export const NewRegion = Type.Object(
  {
    country: Type.Optional(countryCodeOrName),
    country_code: Type.Optional(countryCodeOrName),
    cidr: Type.Optional(Type.String({ maxLength: 50, examples: ['10.5.23.0/24'] })),
    x_octet: Type.Optional(octet),
    y_octet: Type.Optional(octet),
    ...regionInputFields,
  },
  noExtraFields,
)

export const RegionChange = Type.Object(
  { region_name: Type.Optional(regionName), status: Type.Optional(regionStatus), ...common },
  { minProperties: 1, ...noExtraFields },
)

/** Query parameters for retiring (deleting) a region. */
export const RetireRegionQuery = Type.Object({
  reason,
  cascade: Type.Optional(
    Type.Boolean({
      description: 'Also delete its hosts and reservations; otherwise 409 if it has any.',
    }),
  ),
})

export const Retired = Type.Object(
  {
    status: success,
    message: Type.String(),
    region_id: id,
    cascade: Type.Boolean(),
    hosts_retired: Type.Integer(),
  },
  { title: 'IpamRegionRetired', ...noExtraFields },
)

/** Query parameters for previewing a country's next region. */
export const CountryParam = Type.Object({ country: countryCodeOrName })

export const NextRegion = Type.Object(
  {
    country: Type.String(),
    country_code: Type.String(),
    cidr: Type.String({ examples: ['10.5.23.0/24'] }),
    x_octet: octet,
    y_octet: octet,
  },
  { title: 'IpamNextRegion', ...noExtraFields },
)

export const RegionUtilization = Type.Object(
  {
    region_id: id,
    region_name: Type.String(),
    cidr: Type.String(),
    capacity: Type.Integer(),
    allocated: Type.Integer({ description: 'Addresses in use.' }),
    available: Type.Integer({ description: 'Addresses available to hosts.' }),
    host_count: Type.Integer(),
    utilization_percentage: percentUsed,
  },
  { title: 'IpamRegionUtilization', ...noExtraFields },
)

export const Comment = view<CommentRow, Call>('IpamComment', {
  comment_id: [id, (comment, call) => uuidOf(call, 'comment', comment.id)],
  text: [Type.String(), comment => comment.text],
  created_by: [Type.String(), comment => comment.author],
  user_id: [stringOrNull, comment => userIdText(comment.userId)],
  created_at: timestampField(comment => comment.createdMs),
})
export const CommentPage = pageOf(Comment.schema, 'IpamCommentPage')
/** Query parameters of the comment list. */
export const CommentListQuery = Type.Object(pageQuery)
export const NewComment = Type.Object({ text: commentText }, noExtraFields)
