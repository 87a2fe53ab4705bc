// No GET route reads in proportion to the plan for a response of fixed size, unless exceptions.ts says why.
// IPAM_TEST_ROUTES limits the test to the paths that match a regular expression.
import { execFile } from 'node:child_process'
import { extname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { routes } from '../../http/contract/recorded-answers-world.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { EXCEPTIONS, UNMEASURED } from './exceptions.js'
import { findOffenders, findRejected, findUnneeded } from './findings.js'
import type { Measurement } from './growth.js'

const EXTENSION = extname(import.meta.url)
const PROGRAM = fileURLToPath(new URL(`./measure${EXTENSION}`, import.meta.url))
const LOADER = EXTENSION === '.ts' ? ['--import', 'tsx'] : []
const TIMEOUT_MS = 600_000
const chosen = new RegExp(process.env.IPAM_TEST_ROUTES ?? '')

t.setTimeout(TIMEOUT_MS)

t.test('a read costs what its response costs', { timeout: TIMEOUT_MS }, async t => {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...LOADER, PROGRAM, chosen.source],
    {
      env: { ...process.env, NODE_OPTIONS: undefined, NODE_V8_COVERAGE: undefined },
      cwd: projectRoot(),
      maxBuffer: 64 << 20,
      timeout: TIMEOUT_MS,
    },
  )
  const measurements: Measurement[] = JSON.parse(stdout)
  const isChosen = (line: string) => chosen.test(line.split(' ')[0] ?? '')
  const measured = new Set(measurements.map(({ path }) => path))
  const paths = routes.filter(({ method }) => method === 'GET').map(({ paths }) => paths[0])
  t.strictSame(
    paths.filter(path => isChosen(path) && !measured.has(path)).sort(),
    Object.keys(UNMEASURED).filter(isChosen).sort(),
    'all other routes are measured',
  )
  t.strictSame(findRejected(measurements), [], 'every request is valid')
  t.strictSame(findOffenders(measurements, EXCEPTIONS), [], 'no request reads too much')
  t.strictSame(
    findUnneeded(measurements, EXCEPTIONS).filter(isChosen),
    [],
    'every exception is needed',
  )
})
