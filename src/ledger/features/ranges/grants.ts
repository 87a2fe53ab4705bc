// What the commands for ranges touch.
import { isFailure } from '../../../lib/index.js'
import { type GrantCheckContext, sees, type Touch, type Touches } from '../../core/access/touch.js'
import { atAddress, touchToChange } from '../../core/access/touch-addresses.js'
import {
  ofNetwork,
  placeOf,
  seenAllocation,
  seenNetwork,
  seenRange,
  using,
} from '../../core/access/touch-targets.js'
import { readAddress } from '../../core/checks.js'
import { type Range, rangeText } from '../../core/claims/range.js'
import type { Command } from '../../core/commands.js'
import { type Refused, refuse } from '../../core/decision.js'
import { joined } from '../networks/grants.js'

export function ofNewRange(context: GrantCheckContext, command: Command<'range.create'>): Touches {
  const { networkId: id, vrf, outside } = command
  if (id === null)
    return using(atAddress(context, vrf, command.first, outside), ({ node, touch }) =>
      node === null
        ? outsideRange(context.vrfs.named(vrf)?.id ?? 0, command, touch.what)
        : [{ ...ofNetwork(node), what: touch.what }],
    )
  const hidden = context.space.outside.node(id)
  if (hidden === null) return using(seenNetwork(context, id), node => [ofNetwork(node)])
  const touches = outsideRange(hidden.network.vrfId, command, () => command.first)
  const isSeen = !isFailure(touches) && touches[0].places.every(place => sees(context, place))
  return isSeen ? touches : refuse({ code: 'network-not-found', id })
}

export function ofRange(
  context: GrantCheckContext,
  command: Command<'range.update' | 'range.delete'>,
): Touches {
  return using(seenRange(context, command.id), ({ node, range }) => {
    const touch = {
      ...ofNetwork(node),
      places: [placeOf(context, range)],
      what: () => rangeText(range),
    }
    if (!node.network.isOutside || command.type === 'range.delete') return [touch]
    const [oldFirst = '', oldLast = ''] = rangeText(range).split('-')
    const { first = oldFirst, last = oldLast } = command.set
    const after = outsideRange(range.vrfId, { first, last }, () => `${first}-${last}`)
    return isFailure(after) ? after : [joined(touch, after[0])]
  })
}

export function ofRunOpening(context: GrantCheckContext, command: Command<'range.open'>): Touches {
  const opened = seenRange(context, command.id)
  if (!isFailure(opened))
    return [
      {
        places: [placeOf(context, opened.range)],
        what: () => rangeText(opened.range),
        level: 'allocate',
      },
    ]
  if (context.space.ranges.get(command.id) !== null)
    return refuse({ code: 'allocation-not-found', id: command.id })
  return using(seenAllocation(context, command.id), run => {
    const node = context.space.node(run.networkId)
    return [
      node === null
        ? touchToChange(context, run)
        : joined(ofNetwork(node), touchToChange(context, run)),
    ]
  })
}

/** Outside every network a range counts by its own ends, and is nobody's. */
function outsideRange(
  vrfId: number,
  ends: { readonly [End in keyof Pick<Range, 'first' | 'last'>]: string },
  what: () => string,
): readonly [Touch] | Refused {
  const [first, last] = [readAddress('first', ends.first), readAddress('last', ends.last)]
  if (isFailure(first)) return first
  if (isFailure(last)) return last
  const places = [first, last].map(({ family, value }) => ({
    vrfId,
    span: { family, first: value, last: value },
  }))
  return [{ places, what, creators: () => [null] }]
}
