// npm run bench -- company [pages] [lists] [console]: what reads cost in a company of 50 sites and in one of 500.
//   pages    CPU time and longest event loop block of pages and lookups, whose answers do not grow with the company
//   lists    the same for whole lists, for which only the block has a target
//   console  the JSON that each console page loads in Chromium, in the larger company
// Environment (defaults): COMPANY_SITES (50,500); COMPANY_ROUNDS (9); COMPANY_ONLY, a regular expression that selects
// requests and pages; COMPANY_DATA, a directory in which the generated companies are kept for later runs.
// IPAM_OLDER_PROGRAM adds an older build. That build then generates the companies, so that both can open them.
// COMPANY_OLDER_ONLY=1 skips this build.
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { generateCompany } from '../../support/company.js'
import { type Build, builds, olderBuild, printNodes, thisBuild } from '../builds.js'
import { print } from '../statistics.js'
import { CompanyNode } from './company-node.js'
import { CONSOLE_PAGES, measureConsole } from './console-traffic.js'
import { LISTS, type Operation, PAGES } from './operations.js'
import { measureRequests, printBlocks, printGrowth } from './request-costs.js'

const ALL_PARTS = ['pages', 'lists', 'console']
const PARTS = process.argv.length > 2 ? process.argv.slice(2) : ALL_PARTS
if (PARTS.some(part => !ALL_PARTS.includes(part))) throw new Error(`The parts are ${ALL_PARTS}`)
const [SMALL = 0, LARGE = 0] = (process.env.COMPANY_SITES ?? '50,500').split(',').map(Number)
if (!(SMALL >= 2 && LARGE >= SMALL && LARGE <= 512))
  throw new Error('COMPANY_SITES takes two ascending numbers from 2 to 512')
const ROUNDS = Number(process.env.COMPANY_ROUNDS ?? 9)
const LIST_ROUNDS = 3
const ONLY = new RegExp(process.env.COMPANY_ONLY ?? '')
/** Some requests would take the older build minutes. */
const OLDER_CAP_MS = 2000
const CAP_MS = 20_000

const directory = mkdtempSync(join(tmpdir(), 'ipam-company-'))
const running: CompanyNode[] = []
process.on('exit', () => {
  for (const node of running) node.daemon.signal('SIGKILL')
  rmSync(directory, { recursive: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

printNodes()
for (const build of process.env.COMPANY_OLDER_ONLY ? builds.slice(1) : builds) {
  print(`\n${build === thisBuild ? 'This build' : 'Older program'}, ${SMALL} and ${LARGE} sites`)
  await measureBuild(build)
  await Promise.all(running.splice(0).map(node => node.daemon.end('SIGKILL')))
}

async function measureBuild(build: Build): Promise<void> {
  const large = await openCopy(LARGE, build)
  const capMs = build === thisBuild ? CAP_MS : OLDER_CAP_MS
  const isChosen = ({ name, isNew }: Operation) =>
    ONLY.test(name) && (build === thisBuild || !isNew)
  if (PARTS.includes('pages')) {
    const nodes = [await openCopy(SMALL, build), large]
    const results = await measureRequests(nodes, PAGES.filter(isChosen), ROUNDS, capMs)
    printGrowth(results)
    printBlocks(results)
  }
  if (PARTS.includes('lists'))
    printBlocks(await measureRequests([large], LISTS.filter(isChosen), LIST_ROUNDS, capMs))
  if (PARTS.includes('console'))
    await measureConsole(
      large,
      CONSOLE_PAGES.filter(page => ONLY.test(page)),
    )
}

async function open(data: string, build: Build): Promise<CompanyNode> {
  const node = await CompanyNode.at(data, build)
  running.push(node)
  await node.start()
  return node
}

async function openCopy(sites: number, build: Build): Promise<CompanyNode> {
  const original = join(process.env.COMPANY_DATA ?? directory, String(sites))
  if (!existsSync(original)) await generate(sites, original)
  const copy = mkdtempSync(join(directory, 'copy-'))
  cpSync(original, copy, { recursive: true })
  return open(copy, build)
}

async function generate(sites: number, target: string): Promise<void> {
  print(`generating ${sites} sites`)
  const data = mkdtempSync(join(directory, 'new-'))
  const node = await open(data, olderBuild ?? thisBuild)
  await generateCompany(node.api, { sites })
  await node.indexed()
  await node.daemon.end('SIGTERM')
  // An interrupted copy must not be taken for a company by the next run.
  const partial = `${target}.partial`
  rmSync(partial, { recursive: true, force: true })
  cpSync(data, partial, { recursive: true })
  renameSync(partial, target)
}
