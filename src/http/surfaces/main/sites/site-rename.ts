// POST /api/v1/sites/{name}/rename, and the undo of a rename.
import { type Static, Type } from '@sinclair/typebox'
import {
  type CarrierKind,
  formWithoutSymbols,
  labelSlugOf,
  type Refusal,
} from '../../../../ledger/index.js'
import {
  dryRun,
  type PlannedRename,
  planSiteRename,
  planSiteRenameUndo,
  Refused,
  type RenameSummary,
  readRenameSummary,
  ServiceRefused,
  siteRenameAt,
  summaryOfPlan,
} from '../../../../service/index.js'
import { invalidValueError, quoted } from '../../../answer/api-error.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { isSlug } from '../../../commands/catalogue-entries.js'
import { replay, storedOutcome, submit } from '../../../commands/submit.js'
import { type Answer, defineRoute } from '../../../route.js'
import { SITE_CHARACTERS_MAX } from '../networks/network-copy.js'
import { dryRunQuery } from '../networks/network-dry-run.js'
import { ErrorBody } from '../schemas.js'
import { requireSite } from './sites.js'

const ATTEMPTS_MAX = 3
/** With these refusals, the ledger says that one of the two names came into use after the rename was planned. */
const OUTDATED: readonly Refusal['code'][] = ['tag-in-use', 'tag-exists']

const names = Type.Object({ slug: Type.String(), name: Type.String() }, noExtraFields)
const count = Type.Integer()

const SiteRenamed = Type.Object(
  {
    dry_run: Type.Boolean(),
    from: names,
    to: names,
    revision: Type.Unsafe<number | null>(
      Type.Integer({ nullable: true, description: 'The revision to undo; null in a dry run.' }),
    ),
    changed: Type.Object(
      {
        networks: count,
        allocations: count,
        ranges: count,
        reservations: count,
        numbers: count,
        number_pools: count,
        vrfs: count,
        tags: count,
      },
      { description: 'Objects with a label of their own, and tag definitions.', ...noExtraFields },
    ),
    kept_pool_names: Type.Array(Type.String(), {
      description:
        'Number pools that are named after the site. They keep their names and get the new label.',
    }),
    notes: Type.Array(Type.String(), { description: 'What the rename does not update.' }),
    spellings: Type.Array(Type.String(), {
      description: 'Each spelling of the old label that the rename covers.',
    }),
  },
  { title: 'SiteRenamed', ...noExtraFields },
)

export const renameSite = defineRoute({
  method: 'POST',
  paths: ['/api/v1/sites/:name/rename'],
  id: 'renameSite',
  tag: 'Sites',
  summary: 'Rename a site',
  description:
    'Changes the label on every object that has it, atomically, and needs `manage` on all of them. A firewall list for the old name fails until something that the list could contain has that name again.',
  permission: 'update',
  scoped: true,
  exampleId: 'berlin',
  query: dryRunQuery,
  body: Type.Object(
    { name: Type.String(singleLineOptions(1, SITE_CHARACTERS_MAX)) },
    { title: 'SiteRename', ...noExtraFields },
  ),
  example: { name: 'Potsdam' },
  answers: {
    200: { description: 'What changed, or with dry_run what would change.', schema: SiteRenamed },
    404: { description: 'Site not found.', schema: ErrorBody },
    409: { description: 'The name is taken, or the site is too large.', schema: ErrorBody },
  },
  handle: async (call, { body, query }) => {
    const plan = () => planRequest(call, body.name.trim().normalize('NFC'))
    if (query.dry_run) {
      let planned!: PlannedRename
      const keepPlan = async (): Promise<PlannedRename> => {
        planned = await plan()
        return planned
      }
      await dryRun(call.access, () => submitRename(call, keepPlan, body))
      return { status: 200, body: render(summaryOfPlan(planned), null) }
    }
    const { revision, headers } = await submitRename(call, plan, body)
    return {
      status: 200,
      body: render(await readRenameSummary(call.access, revision), revision),
      headers,
    }
  },
})

/** @returns null if the revision is not the rename of a site */
export async function undoSiteRename(
  call: Call,
  revision: number,
  body: unknown,
): Promise<Answer | null> {
  await call.awaitLinearizableRead()
  const event = siteRenameAt(call.access, revision)
  if (event === null) return null
  const { headers } = await submitRename(call, () => planSiteRenameUndo(call.access, event), body)
  return { status: 200, body: '{"results":[]}', headers }
}

async function planRequest(call: Call, name: string): Promise<PlannedRename> {
  if (formWithoutSymbols(name) === '')
    throw invalidValueError('name', name, 'it needs a letter or a digit')
  const site = requireSite(call, call.param('name'))
  const planned = await planSiteRename(call.access, site.label, name)
  const { from, to, relabels } = planned.command
  const changesNothing = site.name === name && from[0] === to && relabels.length === 0
  if (changesNothing) throw invalidValueError('name', name, 'the site already has this name')
  return planned
}

/** A retried request gets its stored outcome without a new plan, because the old name no longer exists. */
async function submitRename(
  call: Call,
  plan: () => Promise<PlannedRename>,
  body: unknown,
): Promise<{ revision: number; headers: string[] }> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    await call.awaitLinearizableRead()
    try {
      const stored = storedOutcome(call, body, attempt)
      const { headers } = stored
        ? replay(call, stored)
        : await submit(call, (await plan()).command, body, attempt)
      const original = storedOutcome(call, body, attempt)?.originalRevision
      return { revision: original ?? Number(call.access.revision), headers }
    } catch (error) {
      if (!(error instanceof Refused && OUTDATED.includes(error.refusal.code))) throw error
    }
  }
  throw new ServiceRefused({ code: 'site-changing' })
}

function render(
  { from, to, spellings, kinds, poolNames }: RenameSummary,
  revision: number | null,
): string {
  const countOf = (kind: CarrierKind) => kinds.filter(one => one === kind).length
  const namesOf = ({ value, name }: RenameSummary['from']) => ({
    slug: value !== name && isSlug(value) ? value : labelSlugOf(value),
    name,
  })
  const renamed: Static<typeof SiteRenamed> = {
    dry_run: revision === null,
    from: namesOf(from),
    to: namesOf(to),
    revision,
    changed: {
      networks: countOf('network'),
      allocations: countOf('allocation'),
      ranges: countOf('range'),
      reservations: countOf('reservation'),
      numbers: countOf('number'),
      number_pools: countOf('number-pool'),
      vrfs: countOf('vrf'),
      tags: countOf('tag'),
    },
    kept_pool_names: [...poolNames],
    notes: [
      `Update the firewall URLs and inventory groups that use the old name ${quoted(from.name)}. A firewall list for a name that a rename removed fails until the name is used again.`,
      ...poolNames.map(pool => `The pool ${quoted(pool)} keeps its name and stays with the site.`),
    ],
    spellings: [...spellings],
  }
  return JSON.stringify(renamed)
}
