// Translates the title that the node gives an action. Overview and History show the result after the user's name.
import type { ActionTitle, TitleCode, TitleFields } from '../../lib/action-titles.js'
import { holderText, levelNames, scopeText } from '../access/grants'
import { formatLeaseTime } from '../dhcp/scope'
import { formatTimeOrDay, type TextKey, t } from '../ui/i18n'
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

type FieldsOf<Code extends TitleCode> = Extract<ActionTitle, { readonly code: Code }>['fields']
type Wording<Code extends TitleCode> = (fields: FieldsOf<Code>, undone?: ActionTitle) => Sentence

const UNIT_SECONDS = [86_400, 3600, 60]

const wordings: { readonly [Code in TitleCode]: Wording<Code> } = {
  object: deed,
  objects: fields => ({ verb: t(verbTexts[fields.verb]), name: countText(fields) }),
  number: fields => ({ ...deed(fields), rest: t('saidInPool', { name: fields.pool }) }),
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
    ofNetwork('didMerge', partsText(fields), t('saidInto', { name: fields.subject })),
  dissolved: ({ subject, to }) =>
    ofNetwork('didDelete', subject, t('saidContentsTo', { name: to })),
  'site-renamed': ({ subject, to }) => ({
    verb: t('didRename'),
    kind: t('kindSite'),
    name: subject,
    rest: t('saidRenamedTo', { name: to }),
  }),
  'zone-with-reverse': ({ subject, count }) => ({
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
  'work-set-aside': ({ subject }) => ({ verb: t('didSetAside', { name: subject }) }),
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

export function sentenceOf({ code, fields, undone }: ActionTitle): Sentence {
  const wording = wordings[code] as Wording<TitleCode>
  return { ...wording(fields, undone), moreCount: fields.more_count }
}

/** Returns the sentence as plain text. */
export function textOf({ verb, kind, name, alias, rest, moreCount }: Sentence): string {
  const more = moreCount && t('andMore', { n: moreCount })
  return [verb, kind, name, alias, rest, more].filter(Boolean).join(' ')
}

function deed({ verb, kind, subject, alias }: FieldsOf<'object'>): Sentence {
  const name = subject ?? (kind === 'scope' ? t('dhcpAllNetworks') : undefined)
  return { verb: t(verbTexts[verb]), kind: t(kindTexts[kind].one), name, alias }
}

function countText({ kind, count, count_is_minimum: isMinimum }: FieldsOf<'objects'>): string {
  const { one, counted } = kindTexts[kind]
  const n = isMinimum ? `${count}+` : count
  return counted ? t(counted, { n }) : t('countOfKind', { kind: t(one), n })
}

function ofNetwork(verb: TextKey, name: string, rest: string): Sentence {
  return { verb: t(verb), kind: t('kindNetwork'), name, rest }
}

function partsText({ networks, count }: FieldsOf<'split'>): string {
  const n = count - networks.length
  return n > 0 ? `${networks.join(', ')} ${t('andMore', { n })}` : networks.join(', ')
}

function rowsText(n: number | undefined): string | undefined {
  return n === undefined ? undefined : t('saidRows', { n })
}

function ofCopy(verb: TextKey, { from, to, site }: FieldsOf<'copy'>): Sentence {
  const rest = site ? t('saidToSite', { name: to, site }) : t('saidTo', { name: to })
  return { verb: t(verb), name: from, rest }
}

function ofGrant(verb: TextKey, fields: FieldsOf<'grant-given'>): Sentence {
  const level = t(levelNames[fields.level as keyof typeof levelNames])
  const terms = fields as Partial<TitleFields>
  return {
    verb: t(verb),
    name: holderText(terms),
    rest: t('saidGrant', { level, scope: scopeText(terms) }),
  }
}

function purposeText(fields: FieldsOf<'invitation'>): string | undefined {
  if (fields.node !== undefined) return t('saidForNode', { node: String(fields.node) })
  if (fields.replaces !== undefined) return t('saidToReplace', { node: String(fields.replaces) })
  return fields.is_non_voting ? t('saidForNonVoter') : undefined
}

/** The downtime is rounded to the largest unit that fits into it twice. */
function ofDowntime(verb: TextKey, { seconds }: FieldsOf<'downtime-noted'>): Sentence {
  const unit = UNIT_SECONDS.find(length => seconds >= 2 * length) ?? 1
  return { verb: t(verb, { time: formatLeaseTime(Math.round(seconds / unit) * unit) }) }
}
