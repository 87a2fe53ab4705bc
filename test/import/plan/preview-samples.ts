// The files that owe nothing to a state: the samples, if they are there, and tables as people make them.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { samples, samplesFolder } from '../samples.js'
import { csvOf, tables } from '../tables/generated-tables.js'

export type File = { readonly name: string; readonly bytes: Buffer }

export function sampleFiles(): File[] {
  if (samplesFolder === null) return []
  const plans = '../../faults/plans'
  const planNames = existsSync(join(samplesFolder, plans))
    ? readdirSync(join(samplesFolder, plans))
    : []
  const paths = planNames
    .filter(name => /^\d.*(?<!\.sh)$/.test(name))
    .map(name => join(plans, name))
  const folder = samplesFolder
  return [...Object.keys(samples), ...paths.sort()].map(name => ({
    name,
    bytes: readFileSync(join(folder, name)),
  }))
}

export async function tableFiles(seed: number, count: number): Promise<File[]> {
  const drawn = await fc.sample(tables, { seed, numRuns: count })
  return drawn.map(table => ({ name: 'a table', bytes: Buffer.from(csvOf(table)) }))
}
