// Status and messages for each refusal (rejected command) about DHCP.
import type { Refusals } from './refusal-table.js'

export const dhcpRefusals = {
  'dhcp-is-on': {
    status: 409,
    english: ({ cidr }) => `DHCP serves ${cidr}; switch that off first.`,
    chinese: '该网段已启用DHCP',
  },
  'range-is-served': {
    status: 409,
    english: ({ range }) =>
      `DHCP hands out the range ${range}; take it out of the network's DHCP settings first.`,
    chinese: '该地址范围正由DHCP使用',
  },
  'lease-in-the-way': {
    status: 409,
    english: ({ cidr, ip, until }) =>
      `A DHCP client may use ${ip} until ${until}; wait until the leases of ${cidr} have run out.`,
    chinese: '该网段仍有未到期的DHCP租约',
  },
} satisfies Refusals
