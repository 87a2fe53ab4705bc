// Commands in which VRFs and pools compete for a few route distinguishers and targets, also through imports and undos.
import { type Command, type ImportCommand, stepText } from '../../../../src/ledger/index.js'
import { number, numberPool, releaseNumber } from '../../world.js'
import type { Draw } from '../draw.js'
import { drawCommand } from '../generators.js'
import { planUndo } from '../undo/product-plans.js'

const POOLS = [
  numberPool('targets', { rangeStart: 1, rangeEnd: 6 }),
  numberPool('wide-targets', { format: 2, rangeStart: 3, rangeEnd: 8 }),
  numberPool('distinguishers', { kind: 'rd', rangeStart: 1, rangeEnd: 6 }),
] as const
const RECENT_CHANGES = 4

export const VRF_OPENING: readonly Command[] = POOLS

export async function nextVrfCommand(draw: Draw): Promise<Command> {
  const { imports } = draw.reads
  if (imports.running(1).length > 0) return drawCommand(draw, 'import.advance')
  const [newest] = imports.newest()
  if (newest?.state === 'planned' && draw.chance(0.8))
    return { type: 'import.apply', uid: newest.uid }
  if (newest?.state === 'applied' && draw.chance(0.1))
    return { type: 'import.undo', uid: newest.uid }
  const recent = draw.pick(draw.reads.changesBefore(null, RECENT_CHANGES))
  const undo = recent && draw.chance(0.15) ? await planUndo(draw, null, recent.revision) : null
  if (undo !== null) return undo
  if (draw.chance(0.1)) return newImport(draw)
  if (draw.chance(0.2)) return { type: 'transaction', steps: draw.list(2, 4, () => newStep(draw)) }
  return newStep(draw)
}

function newStep(draw: Draw) {
  const pool = draw.oneOf(...POOLS)
  const value = `65000:${draw.integer(1, 6)}`
  return draw.oneOf(
    number(pool.name),
    number(pool.name),
    number(pool.name, value),
    { ...number(pool.name, value), unlessUsed: true },
    releaseNumber(pool.name, value),
    { ...releaseNumber(pool.name, value), fromVrfs: true },
    vrfChange(draw),
    vrfChange(draw),
    draw.oneOf(
      pool,
      pool,
      { type: 'number-pool.delete', name: pool.name, ifRevision: null } as const,
      { type: 'vrf.delete', id: draw.id(draw.reads.vrfs()), ifRevision: null } as const,
    ),
  )
}

function vrfChange(draw: Draw): Command<'vrf.create' | 'vrf.update'> {
  const value = (): string =>
    `${draw.oneOf('65000', '065000')}:${draw.oneOf('', '0')}${draw.integer(1, 6)}`
  const targets = (): string | null => draw.list(0, 2, value).join(' ') || null
  const customFields = draw.some({
    rd: value(),
    import_targets: targets(),
    export_targets: targets(),
  })
  if (draw.chance(0.7))
    return {
      type: 'vrf.update',
      id: draw.id(draw.reads.vrfs()),
      ifRevision: null,
      set: { customFields },
    }
  const name = draw.oneOf('bank', 'shop', 'clinic')
  return { type: 'vrf.create', name, description: null, details: { customFields } }
}

function newImport(draw: Draw): Command {
  const steps = draw.list(1, 3, row =>
    stepText({ row, command: vrfChange(draw) as ImportCommand }, 1),
  )
  const parts = { partCount: 1, stepCount: steps.length, rows: '', steps: `[${steps.join()}]` }
  return { type: 'import.create', uid: draw.uid(), name: null, about: '{}', ...parts }
}
