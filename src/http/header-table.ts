// The headers of the APIs, as the OpenAPI document describes them. HTTP's own, such as Set-Cookie, are left out.

export type Header = { readonly description: string; readonly schema: { [key: string]: unknown } }

const text = (description: string): Header => ({ description, schema: { type: 'string' } })
const whole = (description: string): Header => ({
  description,
  schema: { type: 'integer', format: 'int64' },
})

export const requestHeaders = {
  'Request-Timeout': {
    description: 'Seconds to wait for an outcome; default 10.',
    schema: { type: 'number', format: 'double', minimum: 0.1, maximum: 300 },
  },
  'Idempotency-Key': {
    description:
      'Makes a retry safe: the same key gets the same answer. By default a key is kept for 24 hours, but only while it is among the newest 1,000,000.',
    schema: { type: 'string', minLength: 1, maxLength: 255 },
  },
  'IPAM-Action-Id': {
    description:
      'Joins the requests that one user sends with this id into one action, which has one row in the history and one undo.',
    schema: { type: 'string', minLength: 1, maxLength: 255 },
  },
  'If-Match': text('Only if the entity still has this ETag.'),
  'If-None-Match': text('Only if the entity no longer has this ETag.'),
  'Last-Event-ID': text('Resumes after this event; wins over `after`.'),
  Prefer: text(
    "With `check`, the listing is only compared: no preview is stored, and no run is recorded. Whoever may read the whole plan can also check another user's source.",
  ),
  'Accept-Language': text('The language of messages: English or Chinese.'),
  'X-Request-Id': text('Names the request in the log and in the answer.'),
} satisfies Record<string, Header>

export const answerHeaders = {
  ETag: text("The entity's version, for If-Match."),
  Location: text('Where to go on, or the path of what was made, if it has one.'),
  Link: text('`<URL>; rel="next"`, unless this is the last page.'),
  'IPAM-Next-Cursor': text('The `cursor` of the next page, unless this is the last.'),
  'X-Total-Count': whole('How many were found, on all pages.'),
  'X-Total-Is-Minimum': text('`true` if not all were counted.'),
  'Content-Disposition': text('The name to save a file under.'),
  'Content-Language': text('The language of the messages.'),
  'IPAM-Warnings': text('`warnings` as JSON, if the body has no place for them.'),
  'IPAM-Original-Revision': whole('For a repeated Idempotency-Key: the revision of its first use.'),
  'IPAM-Action-Revision': whole(
    "A revision of the request's action, by which to undo it. Absent if the request changed nothing.",
  ),
  'IPAM-Reason': text('The error code.'),
  'IPAM-Why': text('`why` and the refused `value` as JSON, as the body has no place for them.'),
  'Retry-After': whole('Seconds to wait, if trying again may help.'),
  'WWW-Authenticate': text('What is wrong with the token.'),
  'X-RateLimit-Limit': whole('Requests allowed in the window of the strictest limit.'),
  'X-RateLimit-Remaining': whole('Requests left in that window.'),
  'X-RateLimit-Reset': whole('When that window ends, in seconds since 1970.'),
  'API-Version': text("The version of NetBox's API."),
  'IPAM-Revision': whole('The log index at which the answer was decided, for `min_revision`.'),
  'IPAM-Node': whole('The node that answered.'),
  'IPAM-Leader': whole('The leader; 0 if none is known.'),
  'X-Request-Id': text("The request's name in the log."),
} satisfies Record<string, Header>

export type RequestHeader = keyof typeof requestHeaders
export type AnswerHeader = keyof typeof answerHeaders
