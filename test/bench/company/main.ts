// npm run bench -- company [pages] [lists] [console] [jobs] [writes]: what requests cost with 50 sites and with 500.
//   pages    CPU time and longest event loop block of pages and lookups, whose answers do not grow with the company
//   lists    the same for whole lists, for which only the block has a target
//   console  the JSON that each console page loads in Chromium, in the larger company
//   jobs     the CLI's whole jobs, such as an import or a backup (see jobs.ts)
//   writes   CPU time of every write route of the OpenAPI documents, and of its preview
// Environment (defaults): COMPANY_SITES (50,500); COMPANY_ROUNDS (9, and 5 for writes); COMPANY_ONLY, a regular expression
// that selects requests and pages; COMPANY_DATA, a directory in which the generated companies are kept for later runs.
// IPAM_OLDER_PROGRAM adds an older build. That build then generates the companies, so that both can open them.
// COMPANY_OLDER_ONLY=1 skips this build.
import { type Build, builds, printNodes, thisBuild } from '../builds.js'
import { print } from '../statistics.js'
import { copyCompany, killNodes, startNode } from './company-copies.js'
import { CONSOLE_PAGES, measureConsole } from './console-traffic.js'
import { measureJobs } from './jobs.js'
import { FIRST_SEARCH, LISTS, type Operation, PAGES } from './operations.js'
import { measureRequests, printBlocks, printGrowth, printSlowPages } from './request-costs.js'
import { measureWrites } from './writes/write-costs.js'

const ALL_PARTS = ['pages', 'lists', 'console', 'jobs', 'writes']
const PARTS = process.argv.length > 2 ? process.argv.slice(2) : ALL_PARTS
if (PARTS.some(part => !ALL_PARTS.includes(part))) throw new Error(`The parts are ${ALL_PARTS}`)
const [SMALL = 0, LARGE = 0] = (process.env.COMPANY_SITES ?? '50,500').split(',').map(Number)
if (!(SMALL >= 2 && LARGE >= SMALL && LARGE <= 512))
  throw new Error('COMPANY_SITES takes two ascending numbers from 2 to 512')
const ROUNDS = Number(process.env.COMPANY_ROUNDS ?? 9)
const WRITE_ROUNDS = Number(process.env.COMPANY_ROUNDS ?? 5)
const LIST_ROUNDS = 3
const ONLY = new RegExp(process.env.COMPANY_ONLY ?? '')
/** Some requests would take the older build minutes. */
const OLDER_CAP_MS = 2000
const CAP_MS = 20_000
const START_POLLS_MAX = 100
/** The writes to a notification have to wait for one. */
const ENVIRONMENT = { IPAM_NOTIFICATIONS_REVIEW_EVERY: '1s' }

printNodes()
if (PARTS.includes('jobs')) await measureJobs([SMALL, LARGE], ONLY)
if (PARTS.every(part => part === 'jobs')) process.exit()
for (const build of process.env.COMPANY_OLDER_ONLY ? builds.slice(1) : builds) {
  print(`\n${build === thisBuild ? 'This build' : 'Older program'}, ${SMALL} and ${LARGE} sites`)
  await measureBuild(build)
  await killNodes()
}

async function measureBuild(build: Build): Promise<void> {
  const large = await startNode(await copyCompany(LARGE), build, ENVIRONMENT)
  const capMs = build === thisBuild ? CAP_MS : OLDER_CAP_MS
  const isChosen = ({ name, isNew }: Operation) =>
    ONLY.test(name) && (build === thisBuild || !isNew)
  // The background work of a start would count as work of the first request.
  await large.becomesIdle(START_POLLS_MAX)
  const hasFirstSearch = PARTS.includes('pages') && isChosen(FIRST_SEARCH)
  const first = hasFirstSearch ? await measureRequests([large], [FIRST_SEARCH], 1, capMs) : []
  const isCompared = PARTS.includes('pages') || PARTS.includes('writes')
  const nodes = isCompared
    ? [await startNode(await copyCompany(SMALL), build, ENVIRONMENT), large]
    : [large]
  if (PARTS.includes('pages')) {
    const results = await measureRequests(nodes, PAGES.filter(isChosen), ROUNDS, capMs)
    printGrowth(results)
    printSlowPages([...first, ...results])
    printBlocks(results)
  }
  if (PARTS.includes('lists'))
    printBlocks(await measureRequests([large], LISTS.filter(isChosen), LIST_ROUNDS, capMs))
  if (PARTS.includes('console'))
    await measureConsole(
      large,
      CONSOLE_PAGES.filter(page => ONLY.test(page)),
    )
  // The writes come last, because they leave history and users behind.
  if (PARTS.includes('writes')) await measureWrites(nodes, ONLY, WRITE_ROUNDS)
}
