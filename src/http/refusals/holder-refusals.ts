// Status and messages for each refusal (rejected command) about holders.
import type { Refusals } from './refusal-table.js'

export const holderRefusals = {
  'holder-differs': {
    status: 409,
    english: ({ name, value }) =>
      `The holder ${name} has ${value} already; release that before asking for another.`,
    chinese: '该持有者已持有其他资源，请先释放',
    fields: ({ name, value }) => ({ name, value }),
  },
  'holder-taken': {
    status: 409,
    english: ({ name, value }) =>
      `The holder ${name} clashes with ${value}, which has the same holder or belongs to another user.`,
    chinese: '该持有者名称已被占用',
    fields: ({ name, value }) => ({ name, value }),
  },
  'too-many-holders': {
    status: 409,
    english: ({ ip, max }) => `${ip} has ${max} holders, which is the limit.`,
    chinese: '该地址的持有者数量已达上限',
    fields: ({ ip, max }) => ({ ip, max }),
  },
} satisfies Refusals
