// Status and messages for each refusal (rejected command) about DHCP.
import { leasesFields, leasesMessage } from './deletion-refusals.js'
import type { Refusals } from './refusal-table.js'

const scopeObstacles = {
  exists: (cidr: string) => `${cidr} has a DHCP scope; remove that first, with "ipam dhcp off".`,
  shrinks: (cidr: string) =>
    `DHCP serves ${cidr}, so it can only grow. Switch the scope off first with "ipam dhcp disable", which keeps its settings.`,
  'two-scopes': (cidr: string) =>
    `${cidr} has a DHCP scope too, and a network has only one; remove it first, with "ipam dhcp off".`,
  router: (cidr: string) =>
    `The DHCP clients of ${cidr} could no longer reach their router. Change it first, with "ipam dhcp set --router".`,
  enclosed: (cidr: string) =>
    `DHCP serves ${cidr}, which would lie inside the larger network, whose clients could then no longer reach it.`,
}

export const dhcpRefusals = {
  'dhcp-is-on': {
    status: 409,
    english: ({ cidr, obstacle }) => scopeObstacles[obstacle ?? 'exists'](cidr),
    chinese: '该网段已启用DHCP',
    fields: ({ obstacle }) => (obstacle === undefined ? {} : { obstacle }),
  },
  'range-is-served': {
    status: 409,
    english: ({ range }) =>
      `DHCP hands out the range ${range}; take it out of the network's DHCP settings first.`,
    chinese: '该地址范围正由DHCP使用',
  },
  'scope-unsure': {
    status: 409,
    english: ({ cidr, ip, until }) =>
      `A DHCP client may use ${ip} until ${until}, as a restore or recovery may have lost its lease. Take an address outside the DHCP ranges, today's and the backup's, or name one that you know to be unused, with force. If no lease was lost, ipam dhcp resume ${cidr} ends the wait.`,
    chinese: '恢复时可能丢失了该地址的DHCP租约；请选择DHCP范围之外的地址，或执行 ipam dhcp resume',
  },
  'mac-has-leases': {
    status: 409,
    english: ({ ip, mac, leases }) =>
      `Other DHCP clients have the MAC ${mac}, at ${leases}, and would get ${ip} too. If they are the same device, release those leases first.`,
    chinese: '该MAC地址还有其他DHCP租约',
    fields: ({ mac, leases }) => ({ mac, leases }),
  },
  'lease-in-the-way': {
    status: 409,
    english: ({ cidr, ip, until, leases, scopes }) =>
      leases && scopes
        ? leasesMessage(leases, scopes)
        : `A DHCP client may use ${ip} until ${until}; wait until the leases of ${cidr} have run out.`,
    chinese: '该网段仍有未到期的DHCP租约',
    fields: ({ leases, scopes }) => (leases && scopes ? leasesFields(leases, scopes) : {}),
  },
} satisfies Refusals
