// Sentences for the warnings about the route distinguishers and targets of VRFs.
import type { VrfUseWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const vrfWarnings: Sentences<VrfUseWarning> = {
  'number-used-by-vrf': ({ value, vrf, count }) =>
    `${value} is already used by ${vrfsText(vrf, count)}. Give it to another customer only if they are meant to share it.`,
  'vrf-keeps-number': ({ value, vrf, count }) =>
    `${value} is still used by ${vrfsText(vrf, count)}. No pool chooses it until it is removed there.`,
  'number-used-by-hidden-vrf': ({ value }) => `${value} is used by a VRF that you may not see.`,
  'rd-shared': ({ value, vrf }) =>
    `The VRF ${vrf} has the route distinguisher ${value} too. Give one of them another.`,
}

function vrfsText(name: string, count: number): string {
  return count === 1 ? `the VRF ${name}` : `the VRF ${name} and ${count - 1} more`
}
