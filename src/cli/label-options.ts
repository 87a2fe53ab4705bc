// --tenant, --site and --role as filters that count what is inherited.
import type { Command } from 'commander'
import type { Api } from '../client/index.js'
import { nonEmpty } from './parse.js'

export type LabelFilter = Api.InheritedLabels

export function withLabelFilter(command: Command): Command {
  for (const label of ['tenant', 'site', 'role'])
    command.option(`--${label} <name>`, `only entries that have or inherit this ${label}`, nonEmpty)
  return command
}

export function labelFilterOf({ tenant, site, role }: LabelFilter): LabelFilter {
  return { tenant, site, role }
}

type Labelled = LabelFilter & { readonly inherited?: LabelFilter | undefined }

export function siteOf({ site, inherited }: Labelled): string | undefined {
  return site ?? inherited?.site
}
