import type { Refusals } from './refusal-table.js'

export const zoneRefusals = {
  'zone-not-found': {
    status: 404,
    english: ({ name }) => `Zone ${name} not found.`,
    chinese: 'DNS区域不存在',
  },
  'zone-exists': {
    status: 409,
    english: ({ name }) => `The zone ${name} exists already.`,
    chinese: 'DNS区域已存在',
  },
  'zone-has-records': {
    status: 409,
    english: ({ name }) => `The zone ${name} still has records; delete them first.`,
    chinese: 'DNS区域中仍有记录',
  },
  'zone-has-keys': {
    status: 409,
    english: ({ name }) => `The zone ${name} still has keys for updates; delete them first.`,
    chinese: 'DNS区域中仍有更新密钥',
  },
  'zone-key-not-found': {
    status: 404,
    english: ({ name }) => `The zone has no key ${name}.`,
    chinese: '更新密钥不存在',
  },
  'zone-key-exists': {
    status: 409,
    english: ({ name }) => `A key of this or another zone is named ${name}; choose another name.`,
    chinese: '更新密钥已存在',
  },
  'zone-key-not-owned': {
    status: 403,
    english: ({ name }) =>
      `The key ${name} does not exist or is not yours; this needs its owner or an admin, with a token that is not narrowed.`,
    chinese: '更新密钥不存在或不属于您',
  },
  'zone-key-owner-lacks-right': {
    status: 409,
    english: ({ name }) =>
      `The key ${name} needs an active owner who manages this zone and, for transfers, may read the whole plan.`,
    chinese: '更新密钥的所有者权限不足',
  },
  'too-many-zone-keys': {
    status: 409,
    english: ({ max }) => `There are ${max} keys for updates, which is the limit.`,
    chinese: '更新密钥数量已达上限',
  },
  'dns-update-refused': {
    status: 403,
    english: ({ name, type, obstacle }) =>
      `The DNS update of ${name} ${type} is refused: ${obstacle}.`,
    chinese: 'DNS更新被拒绝',
  },
  'dns-prerequisite-failed': {
    status: 409,
    english: ({ name, type, kind }) =>
      `The prerequisite ${kind} of a DNS update does not hold for ${name} ${type}.`,
    chinese: 'DNS更新的前提条件不成立',
  },
  'zone-network-taken': {
    status: 409,
    english: ({ name, cidr }) => `${cidr} belongs to the zone ${name} already.`,
    chinese: '该网段已属于其他DNS区域',
  },
  'too-many-zones': {
    status: 409,
    english: ({ max }) => `There are ${max} zones, which is the limit.`,
    chinese: 'DNS区域数量已达上限',
  },
  'vrf-has-zones': {
    status: 409,
    english: ({ vrf, name }) => `VRF ${vrf} still has the zone ${name}; delete that first.`,
    chinese: 'VRF中仍有DNS区域',
  },
  'record-not-found': {
    status: 404,
    english: ({ name, id }) => `The zone ${name} has no record record-${id}.`,
    chinese: 'DNS记录不存在',
  },
  'record-exists': {
    status: 409,
    english: ({ name, value }) => `The name ${name} has the record ${value} already.`,
    chinese: 'DNS记录已存在',
  },
  'cname-conflict': {
    status: 409,
    english: ({ name }) =>
      `The name ${name} has a record already, and a CNAME must be its only one.`,
    chinese: 'CNAME记录不能与同名的其他记录共存',
  },
  'too-many-records': {
    status: 409,
    english: ({ name, max }) => `The zone ${name} has ${max} records, which is the limit.`,
    chinese: 'DNS记录数量已达上限',
  },
  'dns-name-taken': {
    status: 409,
    english: ({ name }) =>
      `The name ${name} is published in DNS by something outside your scope; choose another host name.`,
    chinese: '该DNS名称已被您权限范围之外的资源使用',
  },
} satisfies Refusals
