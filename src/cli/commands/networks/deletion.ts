// ipam site delete and ipam network delete --with-contents: preview, confirmation, and the command that undoes them.
import { Command } from 'commander'
import { type Api, type ApiRequest, RefusedError } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { type ConfirmOptions, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { type Context, contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { isHumanReadable, type Output, show } from '../../output/output.js'
import { nonEmpty } from '../../parse.js'
import { previewOf } from './network-text.js'

type Target = {
  /** How the result names it for people, such as `Site berlin`. */
  readonly title: string
  /** How the result names it for programs. */
  readonly deleted: string
  readonly request: ApiRequest
}

/** The fields of the refusals `lease-in-the-way` and `scope-enabled`. */
type LeaseFields = {
  readonly reason: string
  readonly cidr?: string
  readonly enabled_scopes?: readonly string[]
}

const CONTENTS_ADVICE = 'To delete it together with its contents, add --with-contents.'
const PARTS_ADVICE = 'To delete one part, run "ipam network delete NETWORK --with-contents".'

export const FORCE_HELP =
  'state that the DHCP clients are gone, and end their leases; DHCP must be disabled first'

/** By the reason of the refusal. The API's messages do not know the CLI's commands and flags. */
const ADVICE: ReadonlyMap<string, string> = new Map([
  ['site-in-use', CONTENTS_ADVICE],
  ['network-in-use', CONTENTS_ADVICE],
  ['pool-has-numbers', CONTENTS_ADVICE],
  ['dhcp-is-on', CONTENTS_ADVICE],
  ['deletion-too-large', PARTS_ADVICE],
  ['too-many-bytes', PARTS_ADVICE],
  ['site-not-found', 'To see all sites, run "ipam site list".'],
])

export function deleteSiteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description("delete a site's networks and VLANs, in one change that can be undone")
    .addArgument(named('<site>', 'sites', 'name or slug of the site').argParser(nonEmpty))
    .option('--with-contents', "also release the site's allocations and reservations")
    .option('--force', FORCE_HELP)
  type Options = ConfirmOptions & { readonly withContents?: true; readonly force?: true }
  return command.action(async (name: string, options: Options) => {
    const query = { with_contents: options.withContents, force: options.force }
    await confirmAndDelete(io, contextOf(command, io), options, {
      title: `Site ${name}`,
      deleted: name,
      request: { method: 'DELETE', path: '/api/v1/sites/{name}', params: { name }, query },
    })
  })
}

export async function confirmAndDelete(
  io: ProcessIo,
  { client, output }: Pick<Context, 'client' | 'output'>,
  options: ConfirmOptions,
  { title, deleted, request }: Target,
): Promise<void> {
  const send = async <Answer>(query: ApiRequest['query']): Promise<Answer> => {
    const { answer } = await client
      .callWithHeaders<Answer>({ ...request, query: { ...request.query, ...query } })
      .catch(error => explainDeletionRefusal(error, output, leaseAdvice))
    return answer
  }
  // The prompt may stay open for a long time. The digest makes the server refuse anything that it did not show.
  let digest: string | undefined
  const isAgreed = await mayGoOn(
    { io, output },
    options,
    async () => {
      const dryRun = await send<Api.DryRun>({ dry_run: true })
      digest = dryRun.contents?.digest
      return { ...previewOf(dryRun, null), isHarmless: false }
    },
    null,
  )
  if (!isAgreed) return
  const { revision } = await send<Api.Deletion>({ if_contents: digest })
  await show(
    output,
    { deleted, revision },
    () => `${escapeControls(title)} deleted. To restore it: ipam undo ${revision}`,
  )
}

/** @param adviseOnLeases the default is for a deletion without contents, which gets this far only without a scope */
export function explainDeletionRefusal(
  error: unknown,
  output: Output,
  adviseOnLeases: (body: LeaseFields) => string = () =>
    'If the devices are gone, add --with-contents --force.',
): never {
  if (!(error instanceof RefusedError) || !isHumanReadable(output)) throw error
  const { status, message, path, body, reason } = error
  const isAboutLeases = reason === 'lease-in-the-way' || reason === 'scope-enabled'
  const advice = isAboutLeases ? adviseOnLeases(Object(body)) : ADVICE.get(reason ?? '')
  if (advice === undefined) throw error
  throw new RefusedError(status, `${message} ${advice}`, path, body, reason)
}

/** If the deletion cannot be forced, the refusal does not say which scopes are enabled. */
function leaseAdvice({ reason, cidr, enabled_scopes: scopes }: LeaseFields): string {
  if (scopes === undefined)
    return `If DHCP is still enabled there, stop the renewals with "ipam dhcp disable ${cidr}".`
  const commands = scopes.map(scope => `"ipam dhcp disable ${scope}"`).join(', ')
  return [
    ...(scopes.length > 0 ? [`To disable DHCP, run ${commands}.`] : []),
    ...(reason === 'lease-in-the-way' ? ['To force the deletion, add --force.'] : []),
  ].join(' ')
}
