// Status and messages for each refusal (rejected command) to end something that is still relied on.
import { wholeSeconds } from '../answer/timestamps.js'
import type { Refusals } from './refusal-table.js'

export const endingRefusals = {
  'address-has-holders': {
    status: 409,
    english: ({ ip, holders }) =>
      `${ip} is in use by these holders: ${holders.join(', ')}. To release one holder's share, use \`ipam release ${ip} --holder NAME\` or DELETE /api/v1/allocations/{id}?holder=NAME. To release the address for all of them, use \`ipam release ${ip} --force\`, or send force in /api/v1.`,
    chinese: '该地址仍有持有者在使用，请逐个释放持有者，或强制释放',
    fields: ({ ip, holders }) => ({ ip, holders }),
  },
  'address-promised': {
    status: 409,
    english: ({ ip, mac, until }) =>
      `The DHCP client ${mac} may use ${ip} until ${wholeSeconds(until)}, so another device cannot have it yet. Switch that client off and wait until then. If it is already gone, use \`ipam edit --force\`, or send force in /api/v1.`,
    chinese: '原 DHCP 客户端仍可使用该地址，请等待租约到期，或在设备已移除时强制修改',
    fields: ({ ip, mac, until }) => ({ ip, mac_address: mac, until: wholeSeconds(until) }),
  },
  'address-reserved': {
    status: 409,
    english: ({ ip, holder }) =>
      `${ip} is reserved by ${holder}. Cancel that reservation first. To end it with the move, use \`ipam move --force\`, or send force.`,
    chinese: '该地址已被预留，请先取消预留，或强制迁移',
    fields: ({ ip, holder }) => ({ ip, holder }),
  },
  'address-is-gateway': {
    status: 409,
    english: ({ ip }) =>
      `${ip} is the gateway of its network, so a router uses it. If this host is that router, use \`ipam move --force\`, or send force.`,
    chinese: '该地址是网关；如果此主机就是该路由器，请强制迁移',
    fields: ({ ip }) => ({ ip }),
  },
  'hold-would-end': {
    status: 409,
    english: ({ ip, until }) =>
      `${ip} is on hold until ${wholeSeconds(until)}, and the deletion would end that hold. Wait until then, or ask for a deletion with the contents (--with-contents, with_contents=true, or cascade=true for a region).`,
    chinese: '删除会提前结束地址的冷却期，请等待冷却期结束，或连同内容一起删除',
    fields: ({ ip, until }) => ({ ip, until: wholeSeconds(until) }),
  },
  'expiry-has-passed': {
    status: 409,
    english: ({ ip }) =>
      `The former expiry of ${ip} has passed, so the undo would free the address at once. Give it a new expiry instead, or release it if it is no longer in use.`,
    chinese: '原到期时间已过，撤销会立即释放该地址；请设置新的到期时间，或直接释放',
    fields: ({ ip }) => ({ ip }),
  },
} satisfies Refusals
