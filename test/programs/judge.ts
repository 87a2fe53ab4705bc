// Takes two builds through one scenario, and says what the old one gave to programs that the new one does not.
import { mkdtempSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import type { OpenApiDocument } from '../../src/http/operations/openapi.js'
import { shiftedClockArgs } from '../system/shifted-clock.js'
import { callClient } from './client-steps.js'
import { CommandLine, type Format } from './command-line.js'
import { runAllLines, runListingLines } from './command-steps.js'
import { corrections } from './corrections.js'
import { feedExports, noteState, readExports } from './exchange.js'
import { fill, read, takeApart } from './http-steps.js'
import { operationsOf, readDocuments, withIdsOf } from './operations.js'
import { Site } from './site.js'
import { Transcript } from './transcript.js'
import { type Finding, findingsOf, type Verdict, verdictOf } from './verdict.js'
import { withServer } from './with-server.js'

/** The paths of `dist/bin/ipam.js`. */
export type Builds = { readonly old: string; readonly new: string }

export type Judgement = Verdict & {
  /** What the old build gave, by step. */
  readonly judged: ReadonlyMap<string, unknown>
  /** The steps and routes that the old build does not know. */
  readonly unknown: readonly string[]
}

type Visit = <T>(program: string, to: Transcript, work: (site: Site) => Promise<T>) => Promise<T>
type Part = { readonly transcripts: readonly Transcript[]; readonly findings: readonly Finding[] }

const OLD_ON_NEW = 'old on new node: '

/** @param directory gets the data and logs of all nodes */
export function judge(builds: Builds, directory: string): Promise<Judgement> {
  const hooks = createServer((request, answer) => request.resume().on('end', () => answer.end()))
  // The run begins at noon, so that no report's day ends between the two builds.
  const clockArgs = shiftedClockArgs(new Date().setUTCHours(12, 0, 0, 0) - Date.now())
  return withServer(hooks, async hookUrl => {
    const visit: Visit = (program, transcript, work) => {
      const own = mkdtempSync(join(directory, 'ipam-programs-'))
      return Site.with({ program, directory: own, clockArgs, hookUrl }, transcript, work)
    }
    const parts = await allEnded([
      judgeApis(builds, visit),
      judgeTools(builds, visit, 'json'),
      judgeTools(builds, visit, 'csv'),
    ] as const)
    const findings = parts.flatMap(part => part.findings)
    const transcripts = parts.flatMap(part => part.transcripts)
    return {
      ...verdictOf(findings, corrections, parts[0].release),
      judged: new Map(transcripts.flatMap(({ results }) => [...results])),
      unknown: transcripts.flatMap(({ unknown }) => [...unknown]),
    }
  })
}

/** Waits for all even if one fails, so that no node is left behind. */
async function allEnded<T extends readonly Promise<unknown>[]>(running: T) {
  await Promise.allSettled(running)
  return Promise.all(running)
}

/** The HTTP APIs, the lists of the command line on that full node, and the exchange of exports. */
function judgeApis(builds: Builds, visit: Visit): Promise<Part & { release: string }> {
  const old = new Transcript()
  const now = new Transcript(old)
  return visit(builds.old, old, oldSite =>
    visit(builds.new, now, async newSite => {
      const onBoth = <T>(work: (site: Site) => Promise<T>) =>
        allEnded([work(oldSite), work(newSite)] as const)
      const [documents, newDocuments] = await onBoth(readDocuments)
      for (const route of routesOf(newDocuments)) old.unknown.add(route)
      for (const route of routesOf(documents)) old.unknown.delete(route)

      noteSchemaNames(old, documents)
      noteSchemaNames(now, newDocuments)

      await allEnded([
        fill(oldSite, documents[0]),
        fill(newSite, withIdsOf(newDocuments[0], documents[0])),
      ])
      const [oldFiles, newFiles] = await onBoth(readExports)
      const feed = async (site: Site) => {
        await feedExports(site, 'old', oldFiles)
        await feedExports(site, 'new', newFiles)
      }
      const readAll = async () => {
        await onBoth(site => read(site, documents))
        const lists = await judgeLists(oldSite, newSite)
        await onBoth(site => takeApart(site, documents))
        return lists
      }
      const [lists] = await allEnded([
        readAll(),
        visit(builds.old, old, feed),
        visit(builds.new, now, feed),
      ] as const)
      return {
        release: String(documents[0].info.version),
        transcripts: [old, ...lists.transcripts],
        findings: [...findingsOf(old, now), ...lists.findings],
      }
    }),
  )
}

async function judgeLists(oldSite: Site, newSite: Site): Promise<Part> {
  const run = async (owner: Site, site: Site, transcript: Transcript) => {
    await CommandLine.with({ program: owner.setting.program, site, transcript }, runListingLines)
    return transcript
  }
  const old = await run(oldSite, oldSite, new Transcript())
  const now = await run(newSite, newSite, new Transcript(old))
  const mixed = await run(oldSite, newSite, new Transcript(old))
  const label = 'on the full node: '
  const findings = [...findingsOf(old, now, label), ...findingsOf(old, mixed, OLD_ON_NEW + label)]
  return { transcripts: [old], findings }
}

/** The types of `ipam/client` and of generated clients are named after the schemas. */
function noteSchemaNames(transcript: Transcript, documents: readonly OpenApiDocument[]): void {
  for (const { components } of documents) {
    const names = Object.keys(components.schemas).map(name => [name, 'present'])
    transcript.note('the schemas of an OpenAPI document', Object.fromEntries(names))
  }
}

function routesOf(documents: readonly OpenApiDocument[]): string[] {
  return operationsOf(documents).map(({ method, path }) => `${method} ${path}`)
}

/** Each build's command line on its own node. With CSV also the client, and the old ones of both on the new node. */
async function judgeTools(builds: Builds, visit: Visit, format: Format): Promise<Part> {
  const run = (program: string, node: string, transcript: Transcript) =>
    visit(node, transcript, async site => {
      await CommandLine.with({ program, site, transcript }, each => runAllLines(each, format))
      if (format === 'csv') await callClient(site, program)
      await noteState(site, `the lines with -o ${format}`)
      return transcript
    })
  const old = await run(builds.old, builds.old, new Transcript())
  const compare = async (program: string, label: string) =>
    findingsOf(old, await run(program, builds.new, new Transcript(old)), label)
  // What the old command line prints as JSON is the node's answer, which is judged already.
  const mixed = format === 'csv' ? [compare(builds.old, OLD_ON_NEW)] : []
  const findings = await allEnded([compare(builds.new, ''), ...mixed])
  return { transcripts: [old], findings: findings.flat() }
}
