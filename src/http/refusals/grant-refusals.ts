// Status and messages for the refusals of callers whose grants do not reach.
import type { Refusals } from './refusal-table.js'

export const grantRefusals = {
  'not-granted': {
    status: 403,
    english: ({ level, what }) =>
      `This needs the level ${level} on ${what}, which you do not have.`,
    chinese: '没有所需的授权',
    fields: ({ level }) => ({ level }),
  },
  'grant-limit': {
    status: 403,
    english: ({ limit, max, what }) =>
      ({
        own_only: `Your grant allows changes only to what you created, and ${what} is or holds something else.`,
        addresses_max: `Your grant for ${what} allows ${max} addresses, with reservations and holds, and this would make more.`,
        prefix_length_min: `Your grant for ${what} allows nothing larger than a /${max} in one request.`,
      })[limit],
    chinese: '超出授权的限制',
    fields: ({ limit }) => ({ limit }),
  },
} satisfies Refusals
