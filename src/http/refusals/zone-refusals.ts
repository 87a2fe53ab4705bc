// Status and messages for each refusal (rejected command) about DNS zones and records.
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
