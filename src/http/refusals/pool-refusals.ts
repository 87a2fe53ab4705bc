// Status and messages for each refusal (rejected command) about address and number pools. Messages start with the
// wording that clients of the pool API expect, followed by details. `spell` formats ids as the calling API writes them.
import type { PoolKind } from '../../ledger/index.js'
import { countWithNoun, type Refusals } from './refusal-table.js'

const poolNoun: { readonly [Kind in PoolKind]: string } = { ip: 'IP pool', number: 'number pool' }

const domainAdvice = {
  'same-domain':
    'Pools of one layer-2 domain share their VLAN ids; to use an id in both, give one a domain of its own (ipam number edit --domain).',
  'new-domain': 'Both pools have that id, so they cannot be in one layer-2 domain.',
}

export const poolRefusals = {
  'pool-not-found': {
    status: 404,
    english: ({ kind, pool }) => `Pool not found: there is no ${poolNoun[kind]} named '${pool}'.`,
    chinese: '资源池不存在',
  },
  'pool-exists': {
    status: 409,
    english: ({ kind, pool, id }, spell) =>
      `Pool name already exists: ${poolNoun[kind]} '${pool}' has the id ${spell.pool(kind, id)}.`,
    chinese: '资源池名称已存在',
    fields: ({ kind, id }, spell) => ({ existing_id: spell.pool(kind, id) }),
  },
  'network-has-pool': {
    status: 409,
    english: ({ cidr, pool }) => `Network ${cidr} already has a pool: '${pool}'.`,
    chinese: '网段已有资源池',
    fields: ({ networkId, pool }, spell) => ({ network_id: spell.network(networkId), pool }),
  },
  'pool-in-use': {
    status: 409,
    english: ({ pool, allocations }) =>
      `Addresses are allocated directly in pool '${pool}' (${countWithNoun(allocations, 'active allocation')}) and would not be released with it; release them first.`,
    chinese: '资源池正在使用',
    fields: ({ allocations }) => ({ allocations }),
  },
  'pool-has-numbers': {
    status: 409,
    english: ({ pool, numbers }) =>
      `Pool '${pool}' has ${countWithNoun(numbers, 'allocated number')}. Release them first, or delete the pool with its contents (with_contents=true).`,
    chinese: '资源池中仍有已分配的编号',
    fields: ({ numbers }) => ({ numbers }),
  },
  'number-outside-pool': {
    status: 409,
    english: ({ pool, value }) =>
      `Value '${value}' would be allocated outside the range of pool '${pool}'. The range must include all allocated values.`,
    chinese: '已分配的值将超出资源池的范围',
  },
  'number-pools-overlap': {
    status: 409,
    english: ({ pool, other, first, last }) =>
      `Pool '${pool}' cannot grow into pool '${other}', which has ${first} to ${last}. Choose another range, or shrink '${other}' first.`,
    chinese: '资源池的新范围与另一个资源池重叠',
    fields: ({ other, first, last }) => ({ other, first, last }),
  },
  'pool-exhausted': {
    status: 409,
    english: ({ kind, pool, wanted, free }) =>
      kind === 'ip'
        ? `Pool exhausted - no available blocks: pool '${pool}' has no free ${wanted}; addresses free: ${free}.`
        : `Pool exhausted - no available values: pool '${pool}' has ${free} free.`,
    chinese: '资源池已耗尽',
    fields: ({ wanted, free }) => ({ wanted, free }),
  },
  'block-not-found': {
    status: 404,
    english: ({ pool, cidr }) =>
      `Block not found: pool '${pool}' has no allocated block '${cidr}'.`,
    chinese: '地址块不存在',
  },
  'number-taken': {
    status: 409,
    english: ({ value, pool, holder, obstacle }) =>
      `Value '${value}' of pool '${pool}' is taken: ${holder}.${obstacle ? ` ${domainAdvice[obstacle]}` : ''}`,
    chinese: '该值已被占用',
    fields: ({ holder, obstacle }) => ({ holder, ...(obstacle && { obstacle }) }),
  },
  'number-not-found': {
    status: 404,
    english: ({ pool, value }) =>
      `Value not found: pool '${pool}' has no allocated value '${value}'.`,
    chinese: '该值不存在',
  },
  'vlan-in-use': {
    status: 409,
    english: ({ pool, value, networks, cidr }) =>
      `VLAN ${value} of pool ${pool} is in use by ${cidr}${networks > 1 ? ` and ${networks - 1} more` : ''}.`,
    chinese: '该VLAN仍被网段使用',
    fields: ({ networks, cidr }) => ({ networks, cidr }),
  },
} satisfies Refusals
