// A node that joins during an upgrade hold inherits it, so that replacing nodes does not make the upgrade final.
import type { Machine } from './machine.js'

export const HOLD_LINE = 'IPAM_UPGRADE_HOLD=true'

export type InheritedHold = {
  /** To be added to cluster.yaml. */
  readonly options: { readonly 'upgrade.hold'?: true }
  /** The environment file to which `HOLD_LINE` must be added. */
  readonly environmentFile?: string
  readonly note: string
}

/** The service's environment file is preferred, because the manual's procedure looks for the hold there. */
export function inheritedHold({ given, service, configFile }: Machine): InheritedHold {
  if (given['upgrade.hold'] === false) {
    const note =
      'The cluster has an upgrade hold, but this node does not inherit it, because upgrade.hold is set to false here. The upgrade becomes final once no node has the hold.'
    return { options: {}, note }
  }
  const noteFor = (setting: string, file: string): string =>
    `The cluster has an upgrade hold, so this node has it too: ${setting} in ${file}. Remove it there when you finalise the upgrade.`
  const origin = service?.origins.IPAM_UPGRADE_HOLD
  if (given['upgrade.hold'] === true && origin !== undefined)
    return { options: {}, note: noteFor(HOLD_LINE, origin) }
  const environmentFile = service?.environmentFile
  if (environmentFile === undefined || given['upgrade.hold'] === true)
    return { options: { 'upgrade.hold': true }, note: noteFor('upgrade.hold', configFile) }
  return { options: {}, environmentFile, note: noteFor(HOLD_LINE, environmentFile) }
}
