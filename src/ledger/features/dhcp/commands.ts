// Commands and refusals of DHCP.

import { DhcpScope } from '../../core/dhcp/scope.js'
import { command, since } from '../../declarations/command.js'
import {
  count,
  flag,
  maybe,
  number,
  numbers,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import { part } from '../../declarations/record.js'
import type { EnabledScopes, LeaseList } from '../deletion/commands.js'
import type { ScopeObstacle } from '../networks/outcomes.js'
import type { NamedRange } from '../ranges/outcomes.js'

const ifRevision = optional(maybe(number))

export const dhcpCommands = {
  /**
   * Answers with the network. `takeOver` adds the imported scopes to the ranges, and makes leases of imported ones.
   * While some remain it answers with a `slice` instead: send it again, without `ifRevision`.
   */
  'dhcp.set': command(252, 11, 'update', {
    networkId: count,
    scope: part(DhcpScope),
    takeOver: flag,
    ifRevision,
  }).asStep(11),
  /** Answers with the network. Its leases stay until they expire. */
  'dhcp.off': command(253, 11, 'update', { networkId: count, ifRevision }).asStep(11),
  /**
   * Creates or renews a lease. `key` is the client identifier in hex. If `hostname` is null, a lease keeps its name.
   */
  'dhcp.lease': command(254, 11, 'cluster', {
    networkId: count,
    ip: text,
    key: text,
    mac: text,
    hostname: maybe(text),
    /**
     * The client is using the address, or had it last. The lease may then replace a hint or an unconfirmed reservation,
     * and may be for a server's address.
     */
    isOwn: since(16, optional(flag)),
    /**
     * The client is boot firmware that is identified only by its MAC. The lease passes to the next client identifier
     * that is sent from this MAC, normally that of the operating system.
     */
    isPxe: since(16, optional(flag)),
    /** A rule's lease time, in place of the scope's. */
    seconds: since(17, optional(count)),
    /**
     * The rules no longer allow the client's current lease. It ends, and its address is held for its remaining time.
     */
    isMoving: since(17, optional(flag)),
  }),
  /** The client gives its lease up. Refused if the lease no longer has that expiry. */
  'dhcp.end': command(255, 11, 'cluster', { id: count, expiresMs: number, declined: flag }),
  /**
   * A static address is about to be acknowledged for `seconds`. This ends any lease that the client has in that scope.
   */
  'dhcp.promise': command(272, 13, 'cluster', { id: count, key: text, mac: text, seconds: count }),
  /** The client gives up a static or held address. Refused if its promise no longer has that end. */
  'dhcp.give-up': command(273, 13, 'cluster', { id: count, mac: text, untilMs: number }),
  /** What a node's DHCP server has found: see `MemberDhcp`. Three empty lists say that it serves nothing. */
  'dhcp.wires': command(274, 13, 'cluster', {
    nodeId: count,
    addresses: texts,
    wires: texts,
    relays: texts,
    canProbe: flag,
    allAnswer: numbers,
    selections: since(17, optional(texts)),
  }),
  /** The scope is no longer unsure; null means all scopes. */
  'dhcp.resume': command(275, 13, 'update', { networkId: maybe(count) }),
}

export type DhcpRefusal =
  | { readonly code: 'dhcp-is-on'; readonly cidr: string; readonly obstacle?: ScopeObstacle }
  | ({ readonly code: 'range-is-served' } & NamedRange)
  /** Other clients with that MAC have these `leases`, and would get `ip` too. */
  | {
      readonly code: 'mac-has-leases'
      readonly ip: string
      readonly mac: string
      readonly leases: string
    }
  /** A lease that a restore or recovery lost may have `ip` until then. */
  | {
      readonly code: 'scope-unsure'
      readonly cidr: string
      readonly ip: string
      readonly until: string
    }
  /** A client may use `ip` until then, whether its lease is live or on hold. */
  | {
      readonly code: 'lease-in-the-way'
      readonly cidr: string
      readonly ip: string
      readonly until: string
      /** These two are present if the command can be forced, and cover all networks that it would delete. */
      readonly leases?: LeaseList
      readonly scopes?: EnabledScopes
    }
