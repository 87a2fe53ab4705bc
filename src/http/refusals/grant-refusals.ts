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
  'space-set-aside': {
    status: 409,
    english: ({ cidr, wanted }) =>
      `Every free ${wanted} in ${cidr} is in the scope of somebody else's grant or token, who would have access to it. Create the network by its CIDR, or ask an admin to revoke what is no longer needed: ipam grant list --without-network.`,
    chinese: '剩余的空闲空间已授权给他人',
  },
  'grant-in-the-way': {
    status: 409,
    english: ({ cidr, scope }) =>
      `The pool cannot grow to ${cidr}: ${scope} is the scope of somebody else's grant or token. Ask an admin to revoke it, or create a second pool.`,
    chinese: '资源池要扩展到的空间已授权给他人',
    fields: ({ scope }) => ({ scope }),
  },
  'too-many-grant-changes': {
    status: 409,
    english: ({ rows, rowsMax }) =>
      `The grants that would end or shrink with this change need ${rows} writes, and at most ${rowsMax} are possible. Ask an admin to revoke or replace them first.`,
    chinese: '需要随之终止或缩小的授权过多',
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
