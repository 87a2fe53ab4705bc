// Status and messages for each refusal (rejected command) about holders.
import type { Refusals } from './refusal-table.js'

export const holderRefusals = {
  'holder-differs': {
    status: 409,
    english: ({ name, value }) =>
      `The holder ${name} has ${value} already, which is not what it asks for now; release that first.`,
    chinese: '该持有者已持有其他资源，请先释放',
    fields: ({ name, value }) => ({ name, value }),
  },
  'holder-taken': {
    status: 409,
    english: ({ name, value }) =>
      `The holder ${name} is not possible here: ${value} has that holder already, or is another user's.`,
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
