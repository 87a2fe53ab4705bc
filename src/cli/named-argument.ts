// An argument that names something which exists, so that the shell can complete it.
import { Argument } from 'commander'

/** What `ipam __names` can list. */
export const nameKinds = [
  'networks',
  'allocations',
  'addresses',
  'reservations',
  'ranges',
  'webhooks',
  'sources',
  'sites',
  'vrfs',
  'zones',
  'pool',
  'rtrd',
  'number',
  'users',
  'teams',
  'grants',
  'nodes',
  'vlans',
  'tokens',
  'profiles',
] as const
export type NameKind = (typeof nameKinds)[number]

export class NamedArgument extends Argument {
  /** @param kind null if the name is a new one */
  constructor(
    usage: string,
    readonly kind: NameKind | null,
    description?: string,
  ) {
    super(usage, description)
  }
}

export function named(usage: string, kind: NameKind | null, description?: string): NamedArgument {
  return new NamedArgument(usage, kind, description)
}
