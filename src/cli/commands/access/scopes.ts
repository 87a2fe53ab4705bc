// The scopes and levels of grants and tokens, as they are typed and shown.
import { InvalidArgumentError, Option } from 'commander'
import type { Api } from '../../../client/index.js'

export const SCOPE_HELP = 'CIDR, CIDR@VRF, vrf:NAME, pool:NAME (a number pool) or zone:NAME'

export function levelOption(help: string): Option {
  return new Option('-l, --level <level>', help).choices(['view', 'allocate', 'manage'])
}

/** The server judges the CIDR. */
export function parseScope(text: string): Api.Scope {
  const [, kind = '', name] = /^(vrf|pool|zone):(.+)$/.exec(text) ?? []
  if (name !== undefined) return { [kind]: name }
  const [, cidr, vrf = 'default'] = /^([\da-f:.]+\/\d+)(?:@(.+))?$/i.exec(text) ?? []
  if (cidr !== undefined) return { vrf, cidr }
  throw new InvalidArgumentError(`${SCOPE_HELP} is needed.`)
}

/** The reverse of `parseScope`. */
export function scopeText({ vrf, cidr, pool, zone }: Api.Scope): string {
  if (zone !== undefined) return `zone:${zone}`
  if (pool !== undefined) return `pool:${pool}`
  if (cidr === undefined) return `vrf:${vrf}`
  return vrf === 'default' ? cidr : `${cidr}@${vrf}`
}
