// Status and messages for each refusal (rejected command) about countries, regions and hosts. A region is a network
// 10.X.Y.0/24, and each country owns a range of X. The "not found" messages start with the wording of the /ipam API.
// `spell` formats an id the way the requested API writes it, such as `net-12` or `12`.
import type { Refusals } from './refusal-table.js'

export const regionRefusals = {
  'country-not-found': {
    status: 404,
    english: ({ country }) => `Country not found: ${country}.`,
    chinese: '国家不存在',
  },
  'country-exists': {
    status: 409,
    english: ({ country }) => `Country ${country} already exists.`,
    chinese: '国家已存在',
  },
  'country-range-taken': {
    status: 409,
    english: ({ country, xFirst, xLast }) =>
      `Country ${country} has X from ${xFirst} to ${xLast}, and no two countries share one.`,
    chinese: '该范围已属于其他国家',
    fields: ({ country, xFirst, xLast }) => ({ country, x_start: xFirst, x_end: xLast }),
  },
  'too-many-countries': {
    status: 409,
    english: ({ max }) => `There are already ${max} countries; delete one first.`,
    chinese: '国家数量已达上限',
  },
  'region-not-found': {
    status: 404,
    english: ({ id }, spell) => `Region not found: ${spell.network(id)}.`,
    chinese: '区域不存在',
  },
  'region-exists': {
    status: 409,
    english: ({ cidr, id }, spell) => `There is already a region at ${cidr}: ${spell.network(id)}.`,
    chinese: '区域已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.network(id) }),
  },
  'region-name-taken': {
    status: 409,
    english: ({ country, name, id }, spell) =>
      `${country === null ? 'Outside all countries' : `In ${country}`} there is already a region named ${name}: ${spell.network(id)}.`,
    chinese: '区域名称已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.network(id) }),
  },
  'country-exhausted': {
    status: 409,
    english: ({ country, regions }) =>
      `Country ${country} has no free range for another region; regions there: ${regions}.`,
    chinese: '该国家没有可用的区域',
    fields: ({ country, regions }) => ({ country, regions }),
  },
  'region-reserved': {
    status: 409,
    english: ({ name, id }, spell) =>
      `Region ${name} (${spell.network(id)}) has the status Reserved and allocates nothing.`,
    chinese: '该区域已被保留，不能分配IP地址',
    fields: ({ id }, spell) => ({ region_id: spell.network(id) }),
  },
  'host-not-found': {
    status: 404,
    english: ({ id }, spell) => `Host not found: ${spell.allocation(id)}.`,
    chinese: '主机不存在',
  },
  'hostname-taken': {
    status: 409,
    english: ({ hostname, allocationId }, spell) =>
      `The region already has a host named ${hostname}: ${spell.allocation(allocationId)}.`,
    chinese: '主机名在该区域中已存在',
    fields: ({ allocationId }, spell) => ({ existing_id: spell.allocation(allocationId) }),
  },
  'too-many-comments': {
    status: 409,
    english: ({ max }) => `It already has ${max} comments; no more can be added.`,
    chinese: '评论数量已达上限',
  },
} satisfies Refusals
