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
  'team-not-found': {
    status: 404,
    english: ({ id }, idFormat) => `Team ${idFormat.other('team', id)} not found.`,
    chinese: '团队不存在',
  },
  'team-exists': {
    status: 409,
    english: ({ name }) => `A team named ${name} already exists.`,
    chinese: '团队名称已存在',
    fields: ({ id }, idFormat) => ({ existing_id: idFormat.other('team', id) }),
  },
  'too-many-teams': {
    status: 409,
    english: ({ max }) => `There are already ${max} teams; no more can be added.`,
    chinese: '团队数量已达上限',
  },
  'grant-not-found': {
    status: 404,
    english: ({ id }, idFormat) => `Grant ${idFormat.other('grant', id)} not found.`,
    chinese: '授权不存在',
  },
  'grant-exists': {
    status: 409,
    english: ({ id }, idFormat) => `The same grant already exists: ${idFormat.other('grant', id)}.`,
    chinese: '相同的授权已存在',
    fields: ({ id }, idFormat) => ({ existing_id: idFormat.other('grant', id) }),
  },
  'too-many-grants': {
    status: 409,
    english: ({ max }) => `There are already ${max} grants; no more can be added.`,
    chinese: '授权数量已达上限',
  },
  'identity-taken': {
    status: 409,
    english: ({ username }) => `This identity belongs to the user ${username}; unlink it first.`,
    chinese: '该身份已关联其他用户',
  },
  'token-limited': {
    status: 403,
    english: ({ kind }) =>
      kind === 'narrowed'
        ? 'A narrowed token cannot make tokens or keys, revoke other tokens or change a user; sign in to do this.'
        : 'The token of a workload cannot make tokens or keys.',
    chinese: '此令牌不能执行该操作',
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
