// Status and messages for each refusal (rejected command) about deleting a site or network, and about undoing that.
import type { EnabledScopes, LeaseList, TakenKind } from '../../ledger/index.js'
import type { ErrorFields } from '../answer/api-error.js'
import { wholeSeconds } from '../answer/timestamps.js'
import type { Refusals } from './refusal-table.js'

/** Lists the leases that prevent a deletion, and the steps that are still to do. */
export function leasesMessage({ count, first, until }: LeaseList, scopes: EnabledScopes): string {
  const named = first.map(({ ip, hostname, mac }) => `${ip} (${hostname || mac})`)
  const addresses = count === 1 ? '1 address' : `${count} addresses`
  const wait = scopes.count === 0 ? 'Wait' : `Disable ${scopesText(scopes)}. Then wait`
  return `DHCP clients may use ${addresses} until ${wholeSeconds(until)}: ${sampleText(named, count)}. ${wait} until the leases have expired, or force the deletion if the devices are gone.`
}

export function leasesFields({ count, first }: LeaseList, scopes: EnabledScopes): ErrorFields {
  const leases = first.map(({ ip, mac, hostname, until }) => ({
    ip,
    mac_address: mac,
    hostname,
    until: wholeSeconds(until),
  }))
  return { lease_count: count, leases, ...scopesFields(scopes) }
}

function scopesFields({ count, first }: EnabledScopes): ErrorFields {
  return { enabled_scope_count: count, enabled_scopes: first }
}

function scopesText({ count, first }: EnabledScopes): string {
  return `the DHCP ${count === 1 ? 'scope' : 'scopes'} of ${sampleText(first, count)}`
}

function sampleText(first: readonly string[], count: number): string {
  return first.join(', ') + (count > first.length ? ` and ${count - first.length} more` : '')
}

/** For each kind of old value: what a message calls it, and how it can be freed. */
const takenValues: Record<TakenKind, readonly [noun: string, remedy: string]> = {
  address: ['address', 'Move or release the new owner'],
  network: ['CIDR', 'Resize or delete the new network'],
  'host-name': ['name', 'Rename that host'],
  mac: ['MAC address', 'Remove it from that host'],
  'route-target': ['route target', 'Take it away from the new owner'],
  'route-distinguisher': ['route distinguisher', 'Take it away from the new owner'],
  pool: ['pool name', 'Delete the new pool'],
  tag: ['label', 'Rename that definition'],
}

/** The words before the name of a value's new owner. */
const ownerPhrases: { readonly [ownerType: string]: string } = {
  allocation: 'the host',
  reservation: 'a reservation of',
  network: 'the new network',
  vrf: 'the VRF',
  number: 'a new allocation in the pool',
  'number-pool': 'the new pool',
  tag: 'the definition of',
}

export const deletionRefusals = {
  'site-not-found': {
    status: 404,
    english: ({ name }) => `No network belongs to the site ${name}.`,
    chinese: '站点不存在',
  },
  'site-name-taken': {
    status: 409,
    english: ({ site }) =>
      `Another site has taken the name ${site}, and would get what is restored. Rename that site first, with \`ipam site rename\`.`,
    chinese: '该站点名称已被另一个站点使用',
    fields: ({ site }) => ({ site }),
  },
  'vlan-id-taken': {
    status: 409,
    english: ({ cidr, vlan, pool }) =>
      `${cidr} had the VLAN id ${vlan}, which now belongs to another VLAN in the pool ${pool}. Release or renumber that VLAN first.`,
    chinese: '该VLAN ID现在属于另一个VLAN',
    fields: ({ cidr, vlan, pool }) => ({ cidr, vlan, pool }),
  },
  'value-reassigned': {
    status: 409,
    english: ({ kind, value, ownerType, owner }) => {
      const [noun, remedy] = takenValues[kind]
      return `The ${noun} ${value} cannot be brought back, because it now belongs to ${ownerPhrases[ownerType]} ${owner}. ${remedy} first, or enter the value yourself if you still want it.`
    },
    chinese: '该值现在属于另一个对象，无法恢复',
    fields: ({ kind, value, ownerType, owner }) => ({ kind, value, owner_type: ownerType, owner }),
  },
  'value-reassigned-hidden': {
    status: 409,
    english: ({ kind, value }) =>
      `The ${takenValues[kind][0]} ${value} cannot be brought back, because it now belongs to something outside your scope. Ask an admin or manager.`,
    chinese: '该值现在属于您权限范围之外的对象，无法恢复',
    fields: ({ kind, value }) => ({ kind, value }),
  },
  'site-in-use': {
    status: 409,
    english: ({ name, allocations, reservations }) =>
      `The site ${name} has addresses in use (${allocations} allocated, ${reservations} reserved); release them, or delete the site with its contents.`,
    chinese: '该站点仍有地址在使用',
    fields: ({ allocations, reservations }) => ({ allocations, reservations }),
  },
  'host-of-other-site': {
    status: 409,
    english: ({ ip, site }) =>
      `${ip} lies in this site's networks, but is labelled with the site ${site}; move it, release it or remove its label first.`,
    chinese: '该站点的网段中有属于其他站点的主机',
    fields: ({ site }) => ({ site }),
  },
  'scope-enabled': {
    status: 409,
    english: ({ scopes }) =>
      `A deletion cannot be forced while devices can still get leases. Disable ${scopesText(scopes)} first.`,
    chinese: 'DHCP作用域仍处于启用状态，无法强制删除',
    fields: ({ scopes }) => scopesFields(scopes),
  },
  'deletion-too-large': {
    status: 409,
    english: ({ what, max }) =>
      `There are more than ${max} objects in ${what}, too many to delete and restore in one change; first delete some of its networks with their contents, or release addresses.`,
    chinese: '对象过多，无法一次删除，请先删除部分网段或释放地址',
    fields: ({ what }) => ({ what }),
  },
  'deletion-changed': {
    status: 409,
    english: ({ what }) =>
      `The contents of ${what} have changed since the preview, so nothing was deleted; preview the deletion again.`,
    chinese: '预览之后内容已变化，未删除任何内容',
    fields: ({ what }) => ({ what }),
  },
  'taken-since-deletion': {
    status: 409,
    english: ({ cidr, taken }) =>
      `Nothing was restored, because addresses of ${cidr} were taken after its deletion and are in use or on hold: ${taken}.`,
    chinese: '删除之后部分地址已被占用，未恢复任何内容',
    fields: ({ taken }) => ({ taken }),
  },
  'changed-since-deletion': {
    status: 409,
    english: ({ what }) =>
      `Nothing was restored, because ${what} has already been restored or has changed since the deletion.`,
    chinese: '部分对象已恢复或已变化，未恢复任何内容',
    fields: ({ what }) => ({ what }),
  },
  'filled-since': {
    status: 409,
    english: ({ container, what }) =>
      `Nothing was undone, because ${container} now contains ${what}, which was added or changed later.`,
    chinese: '其中已有之后添加或修改的对象，未撤销任何内容',
    fields: ({ container, what }) => ({ container, what }),
  },
  'granted-since': {
    status: 409,
    english: ({ container }) =>
      `Nothing was undone, because a grant for ${container} has been added since. An admin must revoke it first.`,
    chinese: '之后已为其添加授权，未撤销任何内容',
    fields: ({ container }) => ({ container }),
  },
  'no-way-back': {
    status: 409,
    english: ({ what }) =>
      `Nothing was undone, because ${what} would have no place in the former networks. Move or remove it first.`,
    chinese: '部分对象在原网段中没有位置，未撤销任何内容',
    fields: ({ what }) => ({ what }),
  },
} satisfies Refusals
