// Tests that this build gives programs all that an older one gave them. IPAM_OLDER_PROGRAM is that one's dist/bin/ipam.js.
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { judge } from './judge.js'

const old = process.env.IPAM_OLDER_PROGRAM ?? ''
const skip = old === '' && 'IPAM_OLDER_PROGRAM names no older program'
/** One changed id changes many later answers. */
const BREAKS_SHOWN = 40
/** Two builds that refuse everything would agree, too. */
const SUCCESSES_MIN = { 'GET ': 400, 'POST ': 400, 'DELETE ': 40, 'ipam ': 300, 'client: ': 40 }

// The runner limits the file's time.
t.setTimeout(0)

t.test('what the older build gave to programs is still there', { skip, timeout: 0 }, async t => {
  const judgement = await judge({ old, new: ipamProgram() }, temporaryDirectory(t))
  const { breaks, stale, corrected, judged, unknown } = judgement
  t.comment(
    `${judged.size} steps, ${unknown.length} unknown, ${corrected.length} corrected results`,
  )
  t.same(breaks.slice(0, BREAKS_SHOWN), [], 'each difference is in test/programs/corrections.ts')
  t.same(stale, [], 'each listed correction occurs')
  for (const [kind, min] of Object.entries(SUCCESSES_MIN)) {
    const { length } = [...judged].filter(([step, one]) => step.startsWith(kind) && isSuccess(one))
    t.ok(length >= min, `${length} steps "${kind}…" succeed`)
  }
})

function isSuccess(result: unknown): boolean {
  const { status, code, answer } = Object(result)
  return status < 300 || code === 0 || answer !== undefined
}
