// Status and messages for each refusal (rejected command) about allocations and their addresses.
// `spell` formats ids as the API in use writes them, e.g. `net-12` or `12`.
import { wholeSeconds } from '../answer/timestamps.js'
import {
  countWithNoun,
  holderFields,
  holderText,
  type IdFormat,
  type Refusals,
} from './refusal-table.js'

const moveObstacles = {
  several: 'only a single address can',
  lease: 'it is a DHCP lease; make it static first',
  overdue: 'its time has run out; renew it first',
  family: 'the new address would be of the other family',
}

export const allocationRefusals = {
  'not-movable': {
    status: 409,
    english: ({ ip, obstacle }) => `${ip} cannot move: ${moveObstacles[obstacle]}.`,
    chinese: '该地址无法迁移',
    fields: ({ ip, obstacle }) => ({ ip, obstacle }),
  },
  'allocation-not-found': {
    status: 404,
    english: ({ id }, spell) => `Allocation ${spell.allocation(id)} not found.`,
    chinese: '分配记录不存在',
  },
  'allocation-ended': {
    status: 409,
    english: ({ id, status }, spell) =>
      `Allocation ${spell.allocation(id)} has already ${status === 'released' ? 'been released' : 'expired'}.`,
    chinese: '该分配已结束',
  },
  // A release asked to skip the hold, the waiting period before an address can be reused.
  'hold-due': {
    status: 409,
    english: ({ id, hours }, spell) =>
      `Allocation ${spell.allocation(id)} is released with a hold of ${countWithNoun(hours, 'hour')}: only its creator can skip the hold, within ten minutes and before anything else happens to it.`,
    chinese: '只有刚刚分配该地址的用户才能立即释放，请按常规释放',
  },
  'lease-over': {
    status: 409,
    english: ({ id, until }, spell) =>
      `The lease of allocation ${spell.allocation(id)} ended at ${wholeSeconds(until)}; set ttl_hours to how long it should last from now.`,
    chinese: '租期已过，请指定新的期限',
    fields: ({ until }) => ({ expired_at: wholeSeconds(until) }),
  },
  // The pool hands out the address that has been free the longest, so the release cannot be undone.
  'allocation-rests': {
    status: 409,
    english: ({ id, pool }, spell) =>
      `Allocation ${spell.allocation(id)} cannot be restored: pool '${pool}' tracks how long each address has been free; allocate it again.`,
    chinese: '该地址池按释放时间分配，无法撤销释放',
  },
  'network-untraceable': {
    status: 409,
    english: ({ id }, spell) =>
      `Allocation ${spell.allocation(id)} cannot be restored: its network was replaced, and the history since is too long or too old to tell in which VRF the address is now; allocate it again.`,
    chinese: '原网段已被替换，无法确定该地址现在所属的 VRF，请重新分配',
  },
  'block-in-use': {
    status: 409,
    english: ({ id, networkIds }, spell) =>
      `Block ${spell.allocation(id)} still holds networks (${networkIds.map(id => spell.network(id)).join(', ')}); delete them first.`,
    chinese: '地址块中仍有网段',
    fields: ({ networkIds }, spell) => ({ network_ids: networkIds.map(id => spell.network(id)) }),
  },
  'no-space': {
    status: 409,
    english: ({ networkId, wanted, free }, spell) =>
      `Network ${spell.network(networkId)} has no free space for ${wanted}; ${free} addresses are free.`,
    chinese: '网段中没有可用的IP地址',
    fields: ({ wanted, free }) => ({ wanted, free }),
  },
  'no-network-matches': {
    status: 409,
    english: ({ passedOver }) =>
      passedOver === 0
        ? 'No network in which you may allocate matches the request.'
        : `Only networks that are reserved, deprecated or missing from their source, or that only group subnets or blocks, match the request (${passedOver}); name one of them to use it.`,
    chinese: '没有符合条件的可用网段',
    fields: ({ passedOver }) => ({ passed_over: passedOver }),
  },
  'networks-full': {
    status: 409,
    english: ({ networks, wanted }) =>
      `${networks === 1 ? 'The only matching network has no' : `None of the ${networks} matching networks has`} free space for ${wanted}.`,
    chinese: '符合条件的网段均已无可用空间',
    fields: ({ networks, wanted }) => ({ networks, wanted }),
  },
  'dual-stack-split': {
    status: 409,
    english: ({ cidr, other }) =>
      `No pair of networks with free space was found on one link: ${cidr} and ${other} do not share a VLAN or, without VLANs, a site. Give the two networks of a link the same VLAN, narrow the filter, or name both networks.`,
    chinese: '未找到位于同一链路且有可用空间的 IPv4 和 IPv6 网段',
    fields: ({ other }) => ({ other }),
  },
  'too-many-networks': {
    status: 400,
    english: ({ max }) =>
      `More than ${max} networks would have to be examined; narrow the filter by site, role, tag, VLAN or parent.`,
    chinese: '需要检查的网段过多，请缩小筛选范围',
    fields: ({ max }) => ({ max }),
  },
  'address-taken': {
    status: 409,
    english: ({ ip, holder }, spell) => `Address ${ip} is taken: ${holderText(holder, spell)}.`,
    chinese: 'IP地址已被分配',
    fields: ({ holder }, spell) => ({ holder: holderFields(holder, spell) }),
  },
  'address-not-usable': {
    status: 409,
    english: (refusal, spell) =>
      `Address ${refusal.ip} cannot be used in ${networkText(refusal, spell)}: ${refusal.reason}.`,
    chinese: '该IP地址不可分配',
  },
  'address-outside-network': {
    status: 409,
    english: (refusal, spell) => `Address ${refusal.ip} is not in ${networkText(refusal, spell)}.`,
    chinese: 'IP地址不在该网段内',
  },
  'address-in-child': {
    status: 409,
    english: ({ ip, childId, cidr }, spell) =>
      `Address ${ip} belongs to the more specific network ${spell.network(childId)} (${cidr}); allocate it there.`,
    chinese: 'IP地址属于更具体的网段',
    fields: ({ childId }, spell) => ({ network_id: spell.network(childId) }),
  },
} satisfies Refusals

/** The id is 0 if the refusal is about the gateway of a network that is still being created. */
function networkText({ networkId }: { readonly networkId: number }, spell: IdFormat): string {
  return networkId === 0 ? 'the new network' : `network ${spell.network(networkId)}`
}
