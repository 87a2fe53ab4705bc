// Builders of the commands that resize, split, merge and move networks, and of the VRF to move them to.
import type { Command } from '../../src/ledger/index.js'

export function resize(id: number, cidr: string): Command<'network.resize'> {
  return { type: 'network.resize', id, ifRevision: null, cidr }
}

export function split(id: number, prefixLength: number): Command<'network.split'> {
  return { type: 'network.split', id, ifRevision: null, prefixLength }
}

export function merge(id: number, ...others: number[]): Command<'network.merge'> {
  return { type: 'network.merge', id, ifRevision: null, others }
}

export function move(id: number, vrf: string): Command<'network.move'> {
  return { type: 'network.move', id, ifRevision: null, vrf }
}

export function vrf(name: string): Command<'vrf.create'> {
  return { type: 'vrf.create', name, description: null }
}
