// Status and messages for each refusal (rejected command) about users and tokens.
import type { Refusals } from './refusal-table.js'

export const identityRefusals = {
  'user-not-found': {
    status: 404,
    english: ({ id }) => `User ${id} not found.`,
    chinese: '用户不存在',
  },
  'user-exists': {
    status: 409,
    english: ({ username, id }) => `A user named ${username} already exists: ${id}.`,
    chinese: '用户名已存在',
    fields: ({ id }, idFormat) => ({ existing_id: idFormat.other('user', id) }),
  },
  'last-admin': {
    status: 409,
    english: ({ id }, idFormat) =>
      `User ${idFormat.other('user', id)} is the last active admin; make another one first.`,
    chinese: '必须保留至少一名启用的管理员',
  },
  'too-many-users': {
    status: 409,
    english: ({ max }) => `There are already ${max} users; no more can be added.`,
    chinese: '用户数量已达上限',
  },
  'api-token-not-found': {
    status: 404,
    english: ({ id }) => `Token ${id} not found.`,
    chinese: '令牌不存在',
  },
  'too-many-api-tokens': {
    status: 409,
    english: ({ userId, max }) => `User ${userId} already has ${max} tokens; revoke one first.`,
    chinese: '令牌数量已达上限，请先撤销一个',
  },
  'too-many-revocations': {
    status: 503,
    english: ({ max }) =>
      `${max} sign-ins were ended early and are remembered until they expire; try again later.`,
    chinese: '已撤销的令牌过多，请稍后再试',
  },
  'not-signed-in': {
    status: 401,
    english: () =>
      'The sign-in has ended: the user was deactivated, the password changed or the token revoked.',
    chinese: '登录已失效，请重新登录',
  },
  'not-permitted': {
    status: 403,
    english: ({ permission }) =>
      `This needs the permission ipam:${permission}, which your role does not give.`,
    chinese: '权限不足',
    fields: ({ permission }) => ({ permission }),
  },
} satisfies Refusals
