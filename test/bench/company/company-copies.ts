// Temporary copies of generated companies, and the nodes that serve them. All are removed when the process exits.
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { generateCompany } from '../../support/company.js'
import { type Build, olderBuild, thisBuild } from '../builds.js'
import { print } from '../statistics.js'
import { CompanyNode, type Environment } from './company-node.js'

const directory = mkdtempSync(join(tmpdir(), 'ipam-company-'))
const running: CompanyNode[] = []
process.on('exit', () => {
  for (const node of running) node.daemon.signal('SIGKILL')
  rmSync(directory, { recursive: true, maxRetries: 5 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

/** Generates the company unless COMPANY_DATA already holds it. @returns the data directory of the copy */
export async function copyCompany(sites: number): Promise<string> {
  const original = join(process.env.COMPANY_DATA ?? directory, String(sites))
  if (!existsSync(original)) await generate(sites, original)
  const copy = mkdtempSync(join(directory, 'copy-'))
  cpSync(original, copy, { recursive: true })
  return copy
}

/** Resolves when the node's search index is complete. */
export async function startNode(
  data: string,
  build: Build,
  environment?: Environment,
): Promise<CompanyNode> {
  const node = await CompanyNode.at(data, build, environment)
  running.push(node)
  await node.start()
  return node
}

export async function killNodes(): Promise<void> {
  await Promise.all(running.splice(0).map(node => node.daemon.end('SIGKILL')))
}

async function generate(sites: number, target: string): Promise<void> {
  print(`generating ${sites} sites`)
  const data = mkdtempSync(join(directory, 'new-'))
  const node = await startNode(data, olderBuild ?? thisBuild)
  await generateCompany(node.api, { sites })
  await node.indexed()
  await node.daemon.end('SIGTERM')
  // An interrupted copy must not be taken for a company by the next run.
  const partial = `${target}.partial`
  rmSync(partial, { recursive: true, force: true })
  cpSync(data, partial, { recursive: true })
  renameSync(partial, target)
}
