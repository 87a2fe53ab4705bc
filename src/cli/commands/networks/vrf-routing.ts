// The options and columns for a VRF's route distinguisher (RD) and route targets.
import { type Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import type { Column } from '../../output/output.js'
import { textOrNull } from '../../parse.js'

export type RoutingOptions = {
  readonly rd?: string
  readonly rdFrom?: string
  readonly targets?: string[]
  readonly targetFrom?: string
  readonly importTargets?: string[]
  readonly importFrom?: string
  readonly exportTargets?: string[]
  readonly exportFrom?: string
}

/** Routers print a list of targets with spaces, so those separate too. */
function targetList(text: string, previous: readonly string[] = []): string[] {
  return [...previous, ...text.split(/[\s,]+/).filter(target => target !== '')]
}

export function withRoutingOptions(command: Command): Command {
  const list = (flag: string, help: string): Option =>
    new Option(`${flag} <a,b>`, `${help}; '' for none`).argParser(targetList)
  return command
    .option('--rd <value>', "route distinguisher, such as 65000:100; '' for none")
    .addOption(new Option('--rd-from <pool>', 'take the next free RD of a pool').conflicts('rd'))
    .addOption(
      list('--targets', 'all route targets to import and export').conflicts([
        'importTargets',
        'exportTargets',
      ]),
    )
    .addOption(list('--import-targets', 'all route targets to import'))
    .addOption(list('--export-targets', 'all route targets to export'))
    .addOption(
      new Option(
        '--target-from <pool>',
        'add the next free route target of a pool, to import and export',
      ).conflicts(['importFrom', 'exportFrom']),
    )
    .option('--import-from <pool>', 'the same, only to import')
    .option('--export-from <pool>', 'the same, only to export')
}

export function routingOf(options: RoutingOptions) {
  return {
    rd: textOrNull(options.rd),
    rd_pool: options.rdFrom,
    import_targets: options.importTargets ?? options.targets,
    export_targets: options.exportTargets ?? options.targets,
    import_target_pool: options.importFrom ?? options.targetFrom,
    export_target_pool: options.exportFrom ?? options.targetFrom,
  }
}

function rdText({ rd, rd_shared: isShared }: Api.Vrf): string | null {
  return isShared ? `${rd} (shared)` : (rd ?? null)
}

export const routingColumns: readonly Column<Api.Vrf>[] = [
  { title: 'RD', value: rdText, sparse: true },
  { title: 'IMPORT', value: vrf => vrf.import_targets, sparse: true, text: true },
  { title: 'EXPORT', value: vrf => vrf.export_targets, sparse: true, text: true },
]

export function routingFields(vrf: Api.Vrf): object {
  return {
    rd: rdText(vrf),
    import_targets: vrf.import_targets ?? [],
    export_targets: vrf.export_targets ?? [],
  }
}
