// Translates the title that the node gives an action. Overview and History show the result after the user's name.
import { holderText, levelNames, scopeText } from '../access/grants'
import type { Api } from '../api/types'
import { formatLeaseTime } from '../dhcp/scope'
import { formatCount, formatTimeOrDay, type TextKey, t } from '../ui/i18n'
import { kindTexts, verbTexts } from './vocabulary'

/** The parts of a sentence in reading order: "allocated", "VLAN", "20", "Cameras", "in pool campus". */
export type Sentence = {
  readonly verb: string
  readonly kind?: string
  readonly name?: string | undefined
  readonly alias?: string | undefined
  readonly rest?: string | undefined
  /** The number of further changes, which the other parts do not cover. */
  readonly moreCount?: number | undefined
}

type TitleCode = Api.ActionTitle['code']
/** The API's schema makes every field optional, but a code that uses one of these always has it. */
type Certain = 'verb' | 'kind' | 'from' | 'to' | 'networks' | 'seconds' | 'level'
type Fields = Api.ActionTitleFields & {
  readonly [Name in Certain]: NonNullable<Api.ActionTitleFields[Name]>
}
type Wording = (fields: Fields, undone?: Api.ActionTitle) => Sentence

const UNIT_SECONDS = [86_400, 3600, 60]

const codesOfMany: ReadonlySet<TitleCode> = new Set([
  'objects',
  'import',
  'import-undo',
  'source-run',
  'source-run-undo',
  'copy',
  'copy-undo',
] as const)

const wordings: { readonly [Code in TitleCode]: Wording } = {
  object: deed,
  objects: fields => ({ verb: t(verbTexts[fields.verb]), name: objectsText(fields) }),
  number: fields => ({ ...deed(fields), rest: t('saidInPool', { name: fields.pool ?? '' }) }),
  'host-moved': ({ subject, from, to }) => ({
    verb: t('didMove'),
    ...(subject ? { name: subject } : { kind: t('kindAddress') }),
    rest: t('saidFromTo', { from, to }),
  }),
  'moved-to-network': fields => ({
    ...deed({ ...fields, verb: 'moved' }),
    rest: t('saidTo', { name: fields.to }),
  }),
  'moved-to-vrf': ({ subject, to }) =>
    ofNetwork('didMove', subject, t('saidTo', { name: `${t('vrf')} ${to}` })),
  resized: ({ subject, to }) => ofNetwork('didResize', subject, t('saidResizedTo', { name: to })),
  split: fields =>
    ofNetwork('didSplit', fields.subject, t('saidInto', { name: partsText(fields) })),
  merged: fields =>
    ofNetwork('didMerge', partsText(fields), t('saidInto', { name: fields.subject ?? '' })),
  dissolved: ({ subject, to }) =>
    ofNetwork('didDelete', subject, t('saidContentsTo', { name: to })),
  'site-renamed': ({ subject, to }) => ({
    verb: t('didRename'),
    kind: t('kindSite'),
    name: subject,
    rest: t('saidRenamedTo', { name: to }),
  }),
  'zone-with-reverse': ({ subject = '', count = 0 }) => ({
    ...deed({ verb: 'created', kind: 'zone', subject }),
    rest: t('saidReverseZones', { n: count }),
  }),
  'source-adopted': fields => ({ ...deed({ ...fields, verb: 'edited' }), rest: t('saidAdopted') }),
  'source-missing': fields => ({ ...deed({ ...fields, verb: 'edited' }), rest: t('saidMissing') }),
  'source-listed': fields => ({ ...deed({ ...fields, verb: 'edited' }), rest: t('saidListed') }),

  import: ({ subject = t('saidAFile'), count }) => ({
    verb: t('didImport'),
    name: subject,
    rest: rowsText(count),
  }),
  'import-undo': ({ subject = t('saidAFile') }) => ({ verb: t('didUndoImport'), name: subject }),
  'source-run': ({ subject, count }) => ({
    verb: t('didRun'),
    kind: t('kindSource'),
    name: subject,
    rest: rowsText(count),
  }),
  'source-run-undo': ({ subject }) => ({
    verb: t('didUndoRun'),
    kind: t('kindSource'),
    name: subject,
  }),
  copy: fields => ofCopy('didCopy', fields),
  'copy-undo': fields => ofCopy('didUndoCopy', fields),
  undo: (_, undone) =>
    undone
      ? { verb: t('didUndo'), rest: t('saidQuoted', { text: textOf(sentenceOf(undone)) }) }
      : { verb: t('didUndoAction') },

  'grant-given': fields => ofGrant('didGrant', fields),
  'grant-revoked': fields => ofGrant('didRevokeGrant', fields),
  'signed-in': () => ({ verb: t('didSignIn') }),
  'sign-in-failed': () => ({ verb: t('didFailSignIn') }),
  'signing-key-rotated': () => ({ verb: t('didRotateKey'), kind: t('kindCluster') }),

  'non-voter-added': fields => ({
    ...deed({ ...fields, verb: 'added', kind: 'node' }),
    rest: t('saidAsNonVoter'),
  }),
  invitation: fields => ({ ...deed({ ...fields, kind: 'invitation' }), rest: purposeText(fields) }),
  'data-confirmed': () => ({ verb: t('didConfirmData') }),
  'effects-on': () => ({ verb: t('didStartJobs') }),
  'effects-off': () => ({ verb: t('didStopJobs') }),
  'work-set-aside': ({ subject = '' }) => ({ verb: t('didSetAside', { name: subject }) }),
  'history-pruned': () => ({ verb: t('didPrune'), kind: t('kindCluster') }),
  'clock-set': ({ from, to }) => ({
    verb: t('didSetClock'),
    kind: t('kindCluster'),
    rest: t('saidFromTo', { from: formatTimeOrDay(from), to: formatTimeOrDay(to) }),
  }),
  'downtime-noted': fields => ofDowntime('didNoteDowntime', fields),
  'downtime-extended': fields => ofDowntime('didExtendLeases', fields),
  'downtime-expired': fields => ofDowntime('didLetExpire', fields),
}

export function sentenceOf({ code, fields, undone }: Api.ActionTitle): Sentence {
  return { ...wordings[code](fields as Fields, undone), moreCount: fields.more_count }
}

/** During an upgrade, a newer node may send a title that this console does not know. It is then shown in English. */
export function sentenceOfAction({ title, summary }: Api.Action): Sentence {
  const isKnown = ({ code, fields: { verb, kind } }: Api.ActionTitle): boolean =>
    code in wordings && (!verb || verb in verbTexts) && (!kind || kind in kindTexts)
  return isKnown(title) && isKnown(title.undone ?? title) ? sentenceOf(title) : { verb: summary }
}

/** Whether the title is about the object of the action's main change, rather than about many objects. */
export function namesOneObject(title: Api.ActionTitle): boolean {
  const { code, fields } = title.undone ?? title
  return !codesOfMany.has(code) && fields.kind !== 'site'
}

/** Returns the sentence as plain text. */
function textOf({ verb, kind, name, alias, rest, moreCount }: Sentence): string {
  const more = moreCount && t('andMore', { n: moreCount })
  return [verb, kind, name, alias, rest, more].filter(Boolean).join(' ')
}

/** Returns the value for a text's `n`. The node stops counting the changes of a very large action. */
export function countText(count: number, isMinimum = false): number | string {
  return isMinimum ? `${formatCount(count)}+` : count
}

function deed({
  verb,
  kind,
  subject,
  alias,
}: Pick<Fields, 'verb' | 'kind' | 'subject' | 'alias'>): Sentence {
  // The console writes a range with a dash, and the node with a hyphen.
  const written = kind === 'range' ? subject?.replace('-', '–') : subject
  const name = written ?? (kind === 'scope' ? t('dhcpAllNetworks') : undefined)
  return { verb: t(verbTexts[verb]), kind: t(kindTexts[kind].one), name, alias }
}

function objectsText({ kind, count = 0, count_is_minimum: isMinimum }: Fields): string {
  const { one, counted } = kindTexts[kind]
  const n = countText(count, isMinimum)
  return counted ? t(counted, { n }) : t('countOfKind', { kind: t(one), n })
}

function ofNetwork(verb: TextKey, name: string | undefined, rest: string): Sentence {
  return { verb: t(verb), kind: t('kindNetwork'), name, rest }
}

function partsText({ networks, count = 0 }: Fields): string {
  const n = count - networks.length
  return n > 0 ? `${networks.join(', ')} ${t('andMore', { n })}` : networks.join(', ')
}

function rowsText(n: number | undefined): string | undefined {
  return n === undefined ? undefined : t('saidRows', { n })
}

function ofCopy(verb: TextKey, { from, to, site }: Fields): Sentence {
  const rest = site ? t('saidToSite', { name: to, site }) : t('saidTo', { name: to })
  return { verb: t(verb), name: from, rest }
}

function ofGrant(verb: TextKey, fields: Fields): Sentence {
  const level = t(levelNames[fields.level as keyof typeof levelNames])
  return {
    verb: t(verb),
    name: holderText({ user: fields.user ?? null, team: fields.team ?? null }),
    rest: t('saidGrant', { level, scope: scopeText(fields) }),
  }
}

function purposeText(fields: Fields): string | undefined {
  if (fields.node !== undefined) return t('saidForNode', { node: String(fields.node) })
  if (fields.replaces !== undefined) return t('saidToReplace', { node: String(fields.replaces) })
  return fields.is_non_voting ? t('saidForNonVoter') : undefined
}

/** The downtime is rounded to the largest unit that fits into it twice. */
function ofDowntime(verb: TextKey, { seconds }: Fields): Sentence {
  const unit = UNIT_SECONDS.find(length => seconds >= 2 * length) ?? 1
  return { verb: t(verb, { time: formatLeaseTime(Math.round(seconds / unit) * unit) }) }
}
