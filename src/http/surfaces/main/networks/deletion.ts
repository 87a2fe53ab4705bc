// Deletes a site, or a network with its contents, in one change that can be undone.
import { Type } from '@sinclair/typebox'
import type { DeletionCommand } from '../../../../ledger/index.js'
import { dryRunOfDeletion } from '../../../../service/index.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submitOrReplay } from '../../../commands/submit.js'
import { type Answer, defineRoute } from '../../../route.js'
import { dryRunField, ErrorBody } from '../schemas.js'
import { requireSite } from '../sites/sites.js'
import { DryRun } from './network-dry-run.js'

export const contentsParameters = {
  with_contents: Type.Optional(
    Type.Boolean({
      description: 'Also delete everything in it, including addresses that are in use.',
    }),
  ),
  if_contents: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 64,
      description:
        "A dry run's `contents.digest`. The response is 409 `deletion-changed` if the contents have changed since.",
    }),
  ),
  force: Type.Optional(
    Type.Boolean({
      description:
        'States that the DHCP clients are gone, so that their leases do not prevent the deletion. Every DHCP scope of the deleted networks must be disabled.',
    }),
  ),
}

const Deletion = Type.Object(
  { revision: Type.Integer({ description: 'Undo this revision to restore everything.' }) },
  { title: 'Deletion', ...noExtraFields },
)

export const deletionOrDryRun = Type.Union([Deletion, DryRun.schema])

export const deleteSite = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/sites/:name'],
  id: 'deleteSite',
  tag: 'Sites',
  summary: "Delete a site's networks and VLANs",
  description:
    'Networks of other sites, shared VLANs and zones stay. Grants end with their networks, unless they are your own. One undo restores everything.',
  permission: 'update',
  scoped: true,
  query: Type.Object({ ...dryRunField, ...contentsParameters }),
  answers: {
    200: {
      description: 'The site is deleted. With dry_run, what would happen.',
      schema: deletionOrDryRun,
    },
    409: {
      description: 'Addresses are in use or leased, or the site is too large for one change.',
      schema: ErrorBody,
    },
  },
  handle: (call, { query }) =>
    answerDeletion(call, query, () => ({
      type: 'site.delete',
      name: requireSite(call, call.param('name')).label.value,
      withContents: query.with_contents ?? false,
      ifContents: query.if_contents ?? null,
      ...(query.force && { force: true }),
    })),
})

/** @param plan builds the command from the latest state @throws ApiError, Refused, GatewayError */
export async function answerDeletion(
  call: Call,
  query: { readonly dry_run?: boolean },
  plan: () => DeletionCommand,
): Promise<Answer> {
  if (query.dry_run) return answerPreview(call, plan)
  const { headers } = await submitOrReplay(call, plan, null)
  // A retry must name the revision of the first attempt, because that is the one to undo.
  const [, originalRevision] = headers
  const revision = Number(originalRevision ?? call.access.revision)
  return { status: 200, body: JSON.stringify({ revision }), headers }
}

async function answerPreview(call: Call, plan: () => DeletionCommand): Promise<Answer> {
  const contents = await dryRunOfDeletion(call.access, () => submitOrReplay(call, plan, null))
  const { reads } = call.view
  const adopted = { allocations: 0, reservations: 0, ranges: 0, networks: 0 }
  const effects = { created: [], changed: [], deleted: contents.networks, adopted, contents }
  return { status: 200, body: DryRun.toJson({ ...effects, isUndoable: true }, reads) }
}
