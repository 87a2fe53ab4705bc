// Dry runs and carrying with as many users, grants and zones as a ledger can have. Times are printed, not judged.
import type { Test } from 'tap'
import { Rights } from '../../../src/ledger/core/access/rights.js'
import { type Command, formatIpv4, type ReshapeCommand } from '../../../src/ledger/index.js'
import type { OpenStoreOptions } from '../../../src/store/index.js'
import { IN_MEMORY, openState } from '../../../src/store/open-state.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { move, resize, split, vrf } from '../reshaping.js'
import { narrowedToken } from '../walk/confined.js'
import { Draw } from '../walk/draw.js'
import { drawCommand } from '../walk/generators.js'
import { allocate, GENESIS, network, START_MS } from '../world.js'
import { ADMIN, CountedLedger, GRANT } from './lopsided-state.js'

const [OLD, WIDER] = ['10.0.0.0/16', '10.0.0.0/15']
const carry = ['zones', 'grants'] as const
const scopeOn = (cidr: string) => ({ kind: 'cidr', id: 1, cidr }) as const
const ipAt = (offset: number) => formatIpv4((10 << 24) + offset)

t.setTimeout(600_000)

/** Network 1 is `OLD`. */
async function start(t: Test) {
  const options = { directory: IN_MEMORY, cachePagesBytes: 1 << 25 } as OpenStoreOptions
  const state = new CountedLedger(await openState(options), 0, false)
  t.teardown(() => state.db.close())
  const draw = new Draw(seededRandom(1), state.reads, START_MS, 0, false)
  const fill = (count: number, make: (index: number) => Command) => {
    for (let index = 0; index < count; index++) {
      const outcome = state.execute(make(index))
      if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    }
  }
  for (const command of [GENESIS, drawCommand(draw, 'user.bootstrap'), vrf('red'), network(OLD)])
    fill(1, () => command)
  const timed = <Value>(what: string, work: () => Value): Value => {
    const started = process.cpuUsage()
    const value = work()
    t.comment(`${what}: ${Math.round(process.cpuUsage(started).user / 1000)} ms of processor time`)
    return value
  }
  const preview = (command: ReshapeCommand) =>
    timed(`dry run of ${command.type}`, () =>
      state.ledger.plan.preview(command, state.principalOf(ADMIN), START_MS),
    )
  const run = (command: Command) => timed(command.type, () => state.execute(command, ADMIN))
  const written = () => Number(state.db.prepare('SELECT total_changes()').pluck().get())
  const grants = () => state.ledger.identities().grants()
  return { draw, fill, preview, run, written, grants }
}

t.test('very many users, tokens and grants', async t => {
  const { draw, fill, preview, run, grants } = await start(t)
  const users = 9999
  const grant = (n: number, cidr: string): Command => ({
    ...GRANT,
    teamId: null,
    userId: 2 + (n % users),
    scope: scopeOn(cidr),
  })
  fill(users, n => ({ type: 'service-account.create', username: `user${n}`, role: 'member' }))
  fill(users, n => narrowedToken(draw, 2 + n, [scopeOn(OLD)]))
  fill(1000, n => grant(n, OLD))
  fill(47_000, n => grant(n, `${ipAt(n)}/32`))
  const lose = { count: 2000, first: { length: 10 } }
  t.has(preview(resize(1, WIDER)), { impact: { access: { lose }, isComplete: true } })

  let checks = 0
  const { allowances } = Rights.prototype
  t.teardown(() => {
    Rights.prototype.allowances = allowances
  })
  Rights.prototype.allowances = function (...question) {
    checks++
    return allowances.apply(this, question)
  }
  t.has(preview(split(1, 24)), { impact: { isComplete: false } })
  t.ok(checks < 1_000_000, 'not everybody is looked up in every part')

  fill(1000, n => grant(1000 + n, OLD))
  t.has(preview({ ...resize(1, WIDER), carry }), { impact: { access: { gain: { count: 2000 } } } })
  t.has(run({ ...resize(1, WIDER), carry }), { ok: true })
  fill(100, n => grant(2000 + n, WIDER))
  t.has(run({ ...move(1, 'red'), carry }), { refusal: { code: 'too-many-rows' } })
  t.has(run(move(1, 'red')), { refusal: { code: 'too-many-grant-changes' } })
  const wider = grants().filter(({ scope }) => scope.cidr === WIDER)
  fill(1100, n => ({ type: 'grant.delete', id: wider[n]?.id ?? 0 }))
  t.has(run(move(1, 'red')), { ok: true })
  const steps = Array.from({ length: 100 }, (_, n) => move(1, n % 2 ? 'red' : 'default'))
  t.has(run({ type: 'transaction', steps }), { ok: true })
})

t.test('very many zones', async t => {
  const { fill, preview, run, written } = await start(t)
  const networksOf = (n: number) => Array.from({ length: 16 }, (_, at) => `${ipAt(16 * n + at)}/32`)
  fill(500, n => ({ type: 'zone.create', name: `z${n}.example`, set: { networks: networksOf(n) } }))
  fill(3000, n => allocate(1, { count: 1 }, { hostname: `pc${n}` }))
  const withoutZones = { ...move(1, 'red'), leavesZones: true } as const
  t.has(preview(withoutZones), { impact: { names: { vanish: { count: 3000 } } } })
  t.has(preview({ ...move(1, 'red'), carry }), { impact: { names: { vanish: { count: 0 } } } })
  const before = written()
  t.has(run({ ...move(1, 'red'), carry }), { ok: true })
  t.ok(written() - before < 30_000, 'a zone is not written again for each other zone')
  // As a bulk edit of NetBox's API sends them.
  fill(400, n => network(`${ipAt(65_536 + n)}/32`, { vrf: 'red' }))
  const steps = Array.from({ length: 400 }, (_, n) => move(2 + n, 'default'))
  t.has(run({ type: 'transaction', steps }), { ok: true })
})

t.test('very many addresses', async t => {
  const { fill, preview, run } = await start(t)
  fill(1, () => network('10.1.0.0/16'))
  fill(66_000, n => allocate(1 + (n % 2), { count: 1 }, { hostname: `pc${n}` }))
  fill(1, () => ({ type: 'zone.create', name: 'corp.example', set: { networks: [OLD] } }))
  fill(1, () => ({ type: 'zone.create', name: OLD, set: {} }))
  const names = { appear: { first: { length: 10 } }, vanish: { count: 0 } }
  t.has(preview({ ...resize(1, WIDER), carry }), { impact: { names, isComplete: false } })
  t.has(run({ ...resize(1, WIDER), carry }), { ok: true })
})
