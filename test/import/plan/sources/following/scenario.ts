// A scenario is a list of runs and of actions by hand. It depends only on its seed, so that any part of it can be replayed.
import { seededRandom } from '../../../../support/seeded-random.js'
import { CROWD, Dice, Editor } from './editor.js'
import {
  addressRowsOf,
  cidr,
  type Format,
  hostsOf,
  ip,
  type Listing,
  rowText,
  type Span,
} from './listing.js'

export type SourceName = 'first' | 'second'
export type Pruning = 'immediate' | 'delayed' | 'off'
export type Run = {
  readonly type: 'run'
  readonly source: SourceName
  readonly listing: Listing
  readonly pruning: Pruning
  /** Whether the run is undone, and then made again. */
  readonly isUndone: boolean
}
/** Each concerns the entry or the network that has the address. It does nothing if the ledger refuses it. */
export type HandAction = {
  readonly type: keyof typeof handTexts
  readonly address: number
  /** Makes the names and values that it writes unique. */
  readonly serial: number
}
export type Action = Run | HandAction | { readonly type: 'wait' }
export type Setting = {
  /** That of the first source. The second always reads JSON. */
  readonly format: Format
  /** Whether a network lies around all others. */
  readonly hasContainer: boolean
  /** Whether the sources run as a member whose grants lack a part of the space, instead of an admin. */
  readonly isMember: boolean
}
export type Scenario = Setting & { readonly actions: readonly Action[] }

/** One wait ends every hold, and two waits exceed the delay of pruning. */
export const WAIT_HOURS = 2
export const HOLD_HOURS = 1
export const PRUNE_DELAY_HOURS = 3
/** The part of the space that a member's grants lack. */
const UNGRANTED: Span = { first: 224, last: 255 }
const COMMITS = 8
const CROWD_COMMITS = 3

const handTexts = {
  allocate: 'allocate',
  'allocate-next': 'allocate the next free address in the network of',
  reserve: 'reserve',
  release: 'release the manual host at',
  'edit-host': "set assigned_to on the source's host at",
  'set-hold': 'set an address hold on the network of',
} as const

type Edit = (editor: Editor, dice: Dice, taken: readonly number[]) => void

const edits: readonly (readonly [weight: number, edit: Edit])[] = [
  [2, editor => editor.addNetwork()],
  [1, editor => editor.dropNetwork()],
  [2, editor => editor.grow()],
  [2, editor => editor.shrink()],
  [1, editor => editor.split()],
  [1, editor => editor.moveGateway()],
  [1, editor => editor.renumberNetwork()],
  [4, editor => editor.add('host')],
  [1, editor => editor.add('reservation')],
  [2, editor => editor.add('range')],
  [3, editor => editor.drop()],
  [2, editor => editor.succeed()],
  [3, editor => editor.convert()],
  [3, editor => editor.renumber()],
  [2, editor => editor.resizeRange()],
  [1, editor => editor.cutRange()],
  [2, editor => editor.rotate(2)],
  [2, (editor, dice) => editor.rotate(3 + dice.below(3))],
  [2, editor => editor.shift()],
  [2, editor => editor.rename()],
  [2, editor => editor.editField()],
  [1, editor => editor.blank()],
  [3, editor => editor.revert()],
  [1, (editor, dice, taken) => editor.add('host', dice.pick(taken))],
  [2, (editor, dice, taken) => editor.renumber(dice.pick(taken))],
]
const weightedEdits = edits.flatMap(([weight, edit]) => Array<Edit>(weight).fill(edit))

/** Each scenario has only some of the complications, so that one of them does not always hide the others. */
export function scenarioOf(seed: number): Scenario {
  const dice = new Dice(seededRandom(seed))
  const format = dice.chance(0.25) ? 'dhcpd' : 'json'
  const hasGateways = dice.chance(0.75)
  const hasCrowd = dice.chance(0.04)
  const isMember = dice.chance(0.35)
  const hasSecond = dice.chance(0.3)
  const usualPruning = dice.pick(['immediate', 'immediate', 'immediate', 'delayed', 'off'] as const)
  const handTypes: HandAction['type'][] = ['edit-host', 'edit-host']
  if (dice.chance(0.5))
    handTypes.push('allocate', 'allocate', 'allocate-next', 'reserve', 'release')
  if (dice.chance(0.4)) handTypes.push('set-hold', 'set-hold')

  const first = new Editor(dice, format, hasGateways)
  const second = new Editor(dice, 'json', hasGateways)
  const actions: Action[] = []
  const manual: number[] = []
  const run = (source: SourceName, editor: Editor): void => {
    const pruning = (dice.chance(0.8) && usualPruning) || 'immediate'
    const listing = editor.commit()
    actions.push({ type: 'run', source, listing, pruning, isUndone: dice.chance(0.25) })
  }
  const edit = (editor: Editor, other: Editor): void => {
    const taken = [...manual, ...addressRowsOf(other.listing).map(row => row.first)]
    dice.pick(weightedEdits)?.(editor, dice, taken)
  }
  const actByHand = (): void => {
    const type = dice.pick(handTypes) as HandAction['type']
    const hosts = hostsOf(first.listing).map(host => host.first)
    const likely = type === 'edit-host' ? hosts : type === 'release' ? manual : []
    const address = dice.pick(likely) ?? first.anyAddress()
    if (type === 'allocate' || type === 'reserve') manual.push(address)
    actions.push({ type, address, serial: dice.serial() })
  }

  for (let count = 0; count < 2; count++) first.addNetwork()
  for (const kind of ['host', 'host', 'host', 'host', 'reservation', 'range'] as const)
    first.add(kind)
  if (hasCrowd) first.addCrowd()
  run('first', first)
  for (let commit = 1; commit < (hasCrowd ? CROWD_COMMITS : COMMITS); commit++) {
    while (dice.chance(0.55)) actByHand()
    if (dice.chance(0.3)) actions.push({ type: 'wait' })
    if (hasSecond && dice.chance(0.5)) {
      do second.share(first.listing)
      while (dice.chance(0.6))
      if (dice.chance(0.5)) edit(second, first)
      run('second', second)
    }
    if (dice.chance(0.5)) first.correct(isMember ? UNGRANTED : null, manual)
    if (hasCrowd && dice.chance(0.5)) first.shift(CROWD)
    else if (hasCrowd) first.rotate(first.listing.length)
    do edit(first, second)
    while (dice.chance(0.55))
    run('first', first)
  }
  return { format, hasContainer: dice.chance(0.5), isMember, actions }
}

/** Shows each listing as its difference from the source's listing before it. */
export function scenarioText({ format, hasContainer, isMember, actions }: Scenario): string {
  const user = isMember ? `a member without a grant for ${cidr(UNGRANTED)}` : 'an admin'
  const container = hasContainer ? ' The network 10.30.0.0/16 exists.' : ''
  const lines = [`The first source reads ${format}, and the runs are made by ${user}.${container}`]
  const listed = { first: [] as string[], second: [] as string[] }
  for (const action of actions) {
    if (action.type === 'wait') lines.push(`wait ${WAIT_HOURS} hours`)
    else if (action.type !== 'run')
      lines.push(`by hand: ${handTexts[action.type]} ${ip(action.address)}`)
    else {
      const { source, pruning, isUndone } = action
      const old = listed[source]
      const rows = action.listing.map(rowText)
      lines.push(
        `run ${source}, pruning ${pruning}${isUndone ? ', then undo it and run it again' : ''}`,
        ...old.filter(row => !rows.includes(row)).map(row => `  - ${row}`),
        ...rows.filter(row => !old.includes(row)).map(row => `  + ${row}`),
      )
      listed[source] = rows
    }
  }
  return lines.join('\n')
}
