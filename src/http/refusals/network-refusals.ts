// Status and messages for each refusal (rejected command) about VRFs and networks.
// `spell` formats an id the way the requested API writes it, such as `net-12` or `12`. A `holder` is the allocation,
// hold, reservation or gateway that occupies an address.
import type { Refusal } from '../../ledger/index.js'
import { obstacleOf, obstacleText } from './claim-obstacle.js'
import { countWithNoun, holderFields, holderText, type Refusals } from './refusal-table.js'

const carryObstacles = {
  'other-networks': 'a zone lies in one VRF, and it has networks that do not move',
  taken: 'another zone has the new CIDR, or answers for its reverse names',
  limit: 'there would be too many zones, or too many networks in this one',
}

const zoneObstacles = {
  ...carryObstacles,
  'not-permitted': 'only a manager or admin can change zones',
}
const LEAVE_ZONES = 'leave_zones (--leave-zones)'

export const networkRefusals = {
  'vrf-not-found': {
    status: 404,
    english: ({ vrf }) => `VRF ${vrf} not found.`,
    chinese: 'VRF不存在',
  },
  'vrf-exists': {
    status: 409,
    english: ({ name, id }, spell) => `A VRF named ${name} already exists: ${spell.vrf(id)}.`,
    chinese: 'VRF名称已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.vrf(id) }),
  },
  'rd-exists': {
    status: 409,
    english: ({ rd, id }, spell) =>
      `VRF ${spell.vrf(id)} already has the route distinguisher ${rd}.`,
    chinese: '该路由区分符已被其他VRF使用',
    fields: ({ id }, spell) => ({ existing_id: spell.vrf(id) }),
  },
  'vrf-in-use': {
    status: 409,
    english: ({ id, networks, outside, reservations }, spell) => {
      const start = `VRF ${spell.vrf(id)} still has`
      if (outside !== undefined)
        return `${start} ${outside} ${outside === 1 ? 'address or range' : 'addresses or ranges'} outside every network; release or delete them first.`
      return reservations === undefined
        ? `${start} ${countWithNoun(networks, 'network')}; delete them first.`
        : `${start} ${countWithNoun(reservations, 'active reservation')}; cancel them first.`
    },
    chinese: 'VRF中仍有网段或IP地址',
    fields: ({ code: _code, id: _id, ...counts }) => counts,
  },
  'vrf-fixed': {
    status: 409,
    english: ({ id }, spell) =>
      `VRF ${spell.vrf(id)} is the default one; it can be neither renamed nor deleted.`,
    chinese: '默认VRF不能重命名或删除',
  },
  'too-many-vrfs': {
    status: 409,
    english: ({ max }) => `There are ${max} VRFs, which is the limit; delete one first.`,
    chinese: 'VRF 数量已达上限，请先删除一个',
  },
  'network-not-found': {
    status: 404,
    english: ({ id }, spell) => `Network ${spell.network(id)} not found.`,
    chinese: '网段不存在',
  },
  'network-exists': {
    status: 409,
    english: ({ cidr, id }, spell) => `Network ${cidr} already exists: ${spell.network(id)}.`,
    chinese: '网段已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.network(id) }),
  },
  'network-in-use': {
    status: 409,
    english: (refusal, spell) =>
      `Network ${spell.network(refusal.id)} has ${usageText(refusal)}; ${refusal.ranges ? 'remove' : 'release'} them first${parentText(refusal)}.${discoveredText(refusal)}`,
    chinese: '网段中仍有已分配或保留的IP地址',
    fields: ({ code: _code, id: _id, ...counts }) => counts,
  },
  'target-not-empty': {
    status: 409,
    english: ({ cidr, taken }) =>
      `A copy needs an empty place, but ${cidr} ${taken === cidr ? 'is a network already' : `has ${taken}`}; choose another target, or remove that. If it is an address hold, wait until it ends.`,
    chinese: '复制的目标网段不是空的',
    fields: ({ cidr, taken }) => ({ cidr, taken }),
  },
  'subnet-exists': {
    status: 409,
    english: ({ cidr, id }, spell) => `Subnet ${cidr} already exists: ${spell.network(id)}.`,
    chinese: '网段已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.network(id) }),
  },
  'gateway-in-the-way': {
    status: 409,
    english: ({ cidr, gateway, networkId }, spell) =>
      `${cidr} cannot be created: it would enclose ${gateway}, the gateway of network ${spell.network(networkId)}, without having that gateway itself.`,
    chinese: '上级网段的网关位于该网段内，新网段必须使用相同的网关',
    fields: ({ networkId, gateway }, spell) => ({ network_id: spell.network(networkId), gateway }),
  },
  'claim-in-the-way': {
    status: 409,
    english: (refusal, spell) => {
      const allocation = `allocation ${spell.allocation(refusal.allocationId)} (${refusal.claim})`
      return `${refusal.cidr} is not possible: ${obstacleText(obstacleOf(refusal), allocation)}.`
    },
    chinese: '已有的分配与该网段冲突',
    fields: (refusal, spell) => ({
      allocation_id: spell.allocation(refusal.allocationId),
      ...obstacleOf(refusal),
    }),
  },
  // `facet` is the role that pins the network in place: pool or region.
  'network-fixed': {
    status: 409,
    english: ({ id, cidr, facet }, spell) =>
      `Network ${spell.network(id)} (${cidr}) is a ${facet}, ${facet === 'pool' ? 'which can be resized, but not split, merged or moved' : 'and keeps its range and its VRF'}.`,
    chinese: '资源池只能调整大小，区域的网段范围不能更改',
  },
  'place-taken': {
    status: 409,
    english: ({ cidr, taken, holder }, spell) =>
      `${cidr} cannot move there: ${taken} is ${holderText(holder, spell)}.`,
    chinese: '目标VRF中该地址范围已被占用',
    fields: ({ taken, holder }, spell) => ({ address: taken, holder: holderFields(holder, spell) }),
  },
  // `what` is the address or range that a resize, split or merge would leave outside the network.
  'left-outside': {
    status: 409,
    english: ({ cidr, what, holder }, spell) =>
      holder.kind === 'gateway'
        ? `${what} is ${holderText(holder, spell)}, and would not be the gateway of ${cidr}; remove it first.`
        : `${what} is ${holderText(holder, spell)}, and would not fit in ${cidr}.`,
    chinese: '更改后该地址将不属于任何网段',
    fields: ({ what, holder }, spell) => ({ address: what, holder: holderFields(holder, spell) }),
  },
  'served-by-other': {
    status: 409,
    english: ({ cidr, ip }) =>
      `${cidr} would take in ${ip}, a client or node of the DHCP scope around it, which would then be in the wrong network.`,
    chinese: '扩大后的网段会包含外层DHCP作用域的客户端或节点',
    fields: ({ ip }) => ({ address: ip }),
  },
  'label-would-change': {
    status: 409,
    english: ({ what, key, from, to }) =>
      `This would change the ${key} of ${what} from ${from ?? 'none'} to ${to ?? 'none'}. First give it a ${key} of its own, or give its old and new network the same ${key}.`,
    chinese: '此更改会改变主机或网段的租户、站点或角色',
    fields: ({ what, key, from, to }) => ({ address: what, label: key, from, to }),
  },
  'merge-conflict': {
    status: 409,
    english: ({ what, cidr, other }) =>
      `${cidr} and ${other} differ in ${what}, and the merged network can have only one value. Give both the same value first.`,
    chinese: '要合并的网段在某个字段上不一致',
    fields: ({ what, cidr, other }) => ({ what, cidr, other }),
  },
  'zones-cannot-follow': {
    status: 409,
    english: ({ cidr, obstacle }) =>
      `The DNS zones cannot grow to ${cidr}, because ${zoneObstacles[obstacle]}. Have the zones changed first, or accept hosts without DNS names with ${LEAVE_ZONES}.`,
    chinese: 'DNS区域无法随该网段扩大',
    fields: ({ cidr, obstacle }) => ({ cidr, obstacle }),
  },
  'names-would-vanish': {
    status: 409,
    english: ({ count, name, obstacle }) =>
      `DNS would lose ${countWithNoun(count, 'record')}${name === null ? '' : `, such as ${name}`}${obstacle === null ? '' : `, because ${zoneObstacles[obstacle]}`}. Have the zones changed first, or change the network with ${LEAVE_ZONES}, which accepts the loss.`,
    chinese: '此更改会使DNS记录消失',
    fields: ({ count, name, obstacle }) => ({ count, name, obstacle }),
  },
  'carry-not-permitted': {
    status: 403,
    english: ({ what }) =>
      `Only ${what === 'zones' ? 'a manager or admin' : 'a signed-in admin'} can carry ${what}. Ask one, or change the network without them.${what === 'zones' ? '' : ' A pool cannot grow without its grants.'}`,
    chinese: '没有权限让DNS区域或授权跟随该网段',
    fields: ({ what }) => ({ what }),
  },
  'cannot-carry': {
    status: 409,
    english: ({ name, obstacle }) => `The zone ${name} cannot follow: ${carryObstacles[obstacle]}.`,
    chinese: '该DNS区域无法跟随该网段',
    fields: ({ name, obstacle }) => ({ zone: name, obstacle }),
  },
  'larger-than-network': {
    status: 409,
    english: ({ wanted, size }) => `${wanted} is more than the network could ever hold (${size}).`,
    chinese: '请求的数量超过网段容量',
    fields: ({ wanted, size }) => ({ wanted, size }),
  },
} satisfies Refusals

function parentText({ parent }: { readonly parent?: string }): string {
  if (parent === undefined) return ''
  return `, or give them to ${parent}: ipam network delete --to-parent, or to_parent=true under /api/v1`
}

function discoveredText({ discovered }: { readonly discovered?: number }): string {
  if (discovered === undefined) return ''
  const devices = countWithNoun(discovered, 'unknown device')
  return ` To free the addresses of ${devices}, forget the network's sightings: on its Seen tab, or with "ipam seen forget".`
}

function usageText({
  allocations,
  reservations = 0,
  ranges = 0,
}: Extract<Refusal, { code: 'network-in-use' }>): string {
  const parts = []
  if (allocations > 0 || reservations + ranges === 0)
    parts.push(countWithNoun(allocations, 'active allocation'))
  if (reservations > 0) parts.push(countWithNoun(reservations, 'active reservation'))
  if (ranges > 0) parts.push(countWithNoun(ranges, 'range'))
  return parts.join(' and ')
}
