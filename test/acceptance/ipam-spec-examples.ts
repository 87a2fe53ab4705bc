// Extracts the curl examples, their documented responses and the example programs from the /ipam specification,
// test/fixtures/document-000.md.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** A response as the specification shows it. */
export type DocumentedResponse = { readonly status: number; readonly body: unknown }
export type CurlExample = {
  /** The section heading, e.g. `1.1 Create a Region Reservation`. */
  readonly heading: string
  /** `POST /ipam/reservations`. */
  readonly endpoint: string
  readonly command: string
  /** All responses documented for the command; `body` is undefined if a response has none. */
  readonly documentedResponses: readonly DocumentedResponse[]
}

const readSpecification = () =>
  readFileSync(join(projectRoot(), 'test/fixtures/document-000.md'), 'utf8')
/** Matches a section heading, an endpoint line, a response line, or a fenced code block. */
const PARTS =
  /^### ([\d.]+ .+)$|^\*\*Endpoint\*\*: `([^`]+)`$|^\*\*Response\*\* \((.+)\):?$|^```(\w+)\n([\s\S]*?)^```$/gm

/** @returns the examples in the order of the specification */
export function readCurlExamples(): readonly CurlExample[] {
  const examples: { -readonly [K in keyof CurlExample]: CurlExample[K] }[] = []
  let heading = ''
  let endpoint = ''
  let status: number | null = null
  const addResponse = (body?: unknown): void => {
    const last = examples.at(-1)
    if (last !== undefined && status !== null)
      last.documentedResponses = [...last.documentedResponses, { status, body }]
    status = null
  }
  for (const [, title, path, response, language, code = ''] of readSpecification().matchAll(
    PARTS,
  )) {
    if (title !== undefined) heading = title
    else if (path !== undefined) endpoint = path
    else if (response !== undefined) {
      // The response labelled "(Insufficient Data)" has no status code; it is a 200.
      status = Number.parseInt(response, 10) || 200
      if (status === 204) addResponse()
    } else if (language === 'bash' && code.startsWith('curl '))
      examples.push({ heading, endpoint, command: code, documentedResponses: [] })
    else if (language === 'json') addResponse(JSON.parse(code))
  }
  return examples
}

/** The `n`th code block (from 0) in this language. @param number the section's number, such as `1.1` */
export function readExampleProgram(
  number: string,
  language: 'python' | 'javascript',
  n = 0,
): string {
  const [, section = ''] =
    new RegExp(`^### ${number.replace('.', '\\.')} .+?$(.*?)(?=^##|(?![^]))`, 'ms').exec(
      readSpecification(),
    ) ?? []
  const programs = [...section.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, 'gms'))]
  const code = programs[n]?.[1]
  if (code === undefined) throw new Error(`${number} has no ${language} program ${n}`)
  return code
}

/**
 * Lists where a response differs from the documented one (`printed`): missing fields, wrong types, and request values
 * that come back changed. Extra fields are allowed, and null matches anything.
 */
export function differencesFromDocumented(
  answer: unknown,
  printed: unknown,
  command: string,
): string[] {
  const differences: string[] = []
  const compare = (want: unknown, got: unknown, path: string): void => {
    if (want === null || got === null) return
    if (Array.isArray(want)) {
      if (!Array.isArray(got)) differences.push(`${path} is no list`)
      else if (want.length > 0 && got.length > 0) compare(want[0], got[0], `${path}.0`)
      else if (want.length > 0) differences.push(`${path} is empty`)
      return
    }
    if (typeof want !== typeof got) {
      differences.push(`${path} is ${got === undefined ? 'missing' : `a ${typeof got}`}`)
      return
    }
    if (typeof want === 'object') {
      for (const key of Object.keys(want))
        compare(Reflect.get(want, key), Reflect.get(got as object, key), `${path}.${key}`)
      return
    }
    const isFromRequest = typeof want === 'string' && command.includes(`"${want}"`)
    if (isFromRequest && want !== got)
      differences.push(`${path} is ${got}, and ${want} was asked for`)
  }
  compare(printed, answer, 'answer')
  return differences
}
