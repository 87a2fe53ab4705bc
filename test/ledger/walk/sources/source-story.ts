// Runs of commands in which a source fills a network, removes or rearranges it, and has that undone.
// Chance seldom lines these up.
import { type Command, formatCidr, type ImportCommand } from '../../../../src/ledger/index.js'
import { subnet } from '../../office.js'
import { importOf, removal } from '../../source-commands.js'
import type { Scene } from '../device-stories.js'
import type { Draw } from '../draw.js'
import { drawCommand } from '../generators.js'
import { sourceRun, sourceStepGenerators } from './source-generators.js'
import { successionGenerators } from './succession-generators.js'

export function sourceStory(draw: Draw): Scene[] {
  const around = draw.network()
  const vrf = draw.reads.vrf(draw.reads.network(around.id)?.vrfId ?? 1)?.name ?? 'default'
  const place = { ...around, ...draw.near(around) }
  const filling = (later: Draw): ImportCommand[] => [
    { ...subnet(formatCidr(place)), vrf, holdHours: later.oneOf(0, 1) } as ImportCommand,
    ...later.list(
      0,
      2,
      (): ImportCommand => ({ type: 'allocation.create', vrf, place: { ip: later.ipIn(place) } }),
    ),
    ...later.list(
      0,
      2,
      (): ImportCommand => ({
        ...{ type: 'reservation.add', uid: later.uid(), vrf, ip: later.ipIn(place) },
        ...later.some({ isCloud: true } as const, 0.5),
      }),
    ),
  ]
  const meddling = draw.list(0, 2, () =>
    draw.oneOf<Scene[]>('allocation.create', 'reservation.add', 'network.create', 'network.resize'),
  )
  const undo: Scene = later => ({ ...drawCommand(later, 'import.undo'), uid: lastRun(later) })
  const ending = draw.chance(0.7) ? [...meddling.slice(1), undo, 'import.advance' as const] : []
  const next = draw.chance(0.5) ? pruning : succeeding
  return [...runOf(draw, filling), ...meddling, ...runOf(draw, next), ...ending]
}

function succeeding(draw: Draw): ImportCommand[] {
  return draw.list(1, 4, () => {
    const type = draw.oneOf(
      'source.move',
      'source.move',
      'source.replace',
      'source.resize',
      'source.clear',
    )
    return { type, ...successionGenerators[type](draw) } as ImportCommand
  })
}

function pruning(draw: Draw): ImportCommand[] {
  const page = { afterId: 0, limit: 20 }
  const id = draw.reads.sources.byName('aws')?.id ?? 0
  const { sources } = draw.reads
  const type = draw.oneOf('source.adopt', 'source.mark-missing', 'source.mark-listed')
  const removals = [
    ...sources.allocations(id, page).map(one => removal('allocation', one)),
    ...sources.reservations(id, page).map(one => removal('reservation', one)),
    ...sources
      .networks(id, page)
      .toReversed()
      .map(one => removal('network', one)),
  ]
  return [{ type, ...sourceStepGenerators[type](draw) }, ...removals.filter(() => draw.chance(0.7))]
}

function runOf(draw: Draw, stepsOf: (draw: Draw) => ImportCommand[]): Scene[] {
  const uid = draw.uid()
  const create = (later: Draw): Command => importOf(uid, stepsOf(later), sourceRun(later, 'aws'))
  return [create, () => ({ type: 'import.apply', uid }), 'import.advance']
}

function lastRun(draw: Draw): string {
  return draw.reads.sources.byName('aws')?.lastImportUid ?? 'none'
}
