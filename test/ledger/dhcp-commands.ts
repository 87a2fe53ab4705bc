// Builders of the commands for DHCP. Client n has the MAC 02:00:00:00:00:0n, and the key that this MAC gives.
import {
  type Allocation,
  type AllocationFacts,
  type Command,
  type CreateAllocationCommand,
  DEFAULT_DHCP_SCOPE,
  type DhcpScope,
} from '../../src/ledger/index.js'
import { allocate } from './world.js'

export function client(n: number): { key: string; mac: string } {
  const digits = `02${n.toString(16).padStart(10, '0')}`
  return { key: `01${digits}`, mac: digits.replace(/(..)(?=.)/g, '$1:') }
}

export function serve(networkId: number, scope: Partial<DhcpScope> = {}, takeOver = false) {
  return {
    type: 'dhcp.set',
    networkId,
    scope: { ...DEFAULT_DHCP_SCOPE, ...scope },
    takeOver,
  } as const
}

export function stopServing(networkId: number) {
  return { type: 'dhcp.off', networkId } as const
}

export function lease(n: number, ip: string, more: Partial<Command<'dhcp.lease'>> = {}) {
  return { type: 'dhcp.lease', networkId: 1, ip, ...client(n), hostname: null, ...more } as const
}

export function giveUp({ id, expiresMs }: Pick<Allocation, 'id' | 'expiresMs'>, declined = false) {
  return { type: 'dhcp.end', id, expiresMs: expiresMs ?? 0, declined } as const
}

export function withMac(n: number, ip: string, more: Partial<CreateAllocationCommand> = {}) {
  return { ...allocate(1, { ip }), facts: { mac: client(n).mac }, ...more }
}

export function promise(id: number, n: number, seconds: number) {
  return { type: 'dhcp.promise', id, ...client(n), seconds } as const
}

export function setHost(id: number, set: AllocationFacts) {
  return { type: 'allocation.update', id, ifRevision: null, set } as const
}

/** Node 1 reports this many relays. */
export function reportRelays(count: number): Command<'dhcp.wires'> {
  const relays = Array.from({ length: count }, (_, n) => `10.${n >> 8}.${n & 255}.1`)
  return {
    type: 'dhcp.wires',
    nodeId: 1,
    addresses: [],
    wires: [],
    relays,
    canProbe: true,
    allAnswer: [],
  }
}
