// Tests that a list which is read, kept and printed in pieces comes out whole, or not at all.
import { createServer, type ServerResponse } from 'node:http'
import { setImmediate } from 'node:timers/promises'
import { stringify as stringifyJson } from 'lossless-json'
import { stringify as stringifyYaml } from 'yaml'
import { createProgram, runProgram } from '../../../src/cli/index.js'
import { ListSplitter } from '../../../src/cli/output/read-list.js'
import { sortRows } from '../../../src/cli/output/sorting.js'
import { withServer } from '../../programs/with-server.js'
import { ipam, type Run } from '../../support/command-line.js'
import { t } from '../../support/tap.js'

const AWKWARD_TEXT = '机房 "a",]}\\\n\n'
/** More rows than a spool keeps in memory. The last one differs from all others in every way that shapes the output. */
const ROWS = [
  ...Array.from({ length: 1200 }, (_, n) => ({ id: `a-${n}`, tags: [], fields: {} })),
  { id: 'the-longest-id', size: 2n ** 64n, description: AWKWARD_TEXT },
]
const BODY = stringifyJson(ROWS) as string

async function runAgainst(
  respond: (response: ServerResponse) => void,
  run: (environment: Record<string, string>) => Promise<void>,
): Promise<void> {
  const server = createServer((_, response) => respond(response))
  await withServer(server, url => run({ IPAM_SERVER: url }))
}

t.test('rows are split off wherever the pieces of a response end', async t => {
  const rows = [{ a: AWKWARD_TEXT, rows: [[1], { b: '\\' }] }, {}, { c: '"rows":[' }]
  for (const [answer, frame] of [
    [rows, []],
    [
      { before: [1, 2], rows, after: [3] },
      { before: [1, 2], rows: [], after: [3] },
    ],
  ]) {
    const text = JSON.stringify(answer, null, 1)
    const results = Array.from(text, (_, index) => {
      const splitter = new ListSplitter('rows')
      const pieces = text.match(new RegExp(`.{1,${index + 1}}`, 'gs')) ?? []
      const found = pieces.flatMap(piece => JSON.parse(`[${splitter.push(piece)}]`))
      return JSON.stringify([found, JSON.parse(splitter.frame)])
    })
    t.same([...new Set(results)], [JSON.stringify([rows, frame])])
  }
})

t.test('a long list looks as if it had been formatted in one piece', async t => {
  await runAgainst(
    response => response.end(BODY),
    async environment => {
      const list = async (...args: string[]) => (await ipam(['list', ...args], environment)).out
      t.equal(await list('-o', 'json'), `${stringifyJson(ROWS, null, 2)}\n`)
      t.equal(await list('-o', 'yaml'), stringifyYaml(ROWS))
      t.match(await list('-o', 'csv'), /^\uFEFFid,tags,fields,size,description\na-0,,\{\},,\n/)
    },
  )
})

t.test('a long list inside an object keeps its place and its indentation', async t => {
  const answer = { pool: 'p', allocations: ROWS.slice(-150), after: [1] }
  await runAgainst(
    response => response.end(stringifyJson(answer)),
    async environment => {
      const list = async (...args: string[]) =>
        (await ipam(['number', 'list', 'p', ...args], environment)).out
      t.equal(await list('-o', 'json'), `${stringifyJson(answer, null, 2)}\n`)
      t.equal(await list('-o', 'yaml'), stringifyYaml(answer))
      const lines = (await list('--columns', 'id,size')).split('\n')
      t.same([lines[0], lines.length], ['ID              SIZE', 152])
    },
  )
})

t.test('sorting in runs keeps equal rows in their order', async t => {
  const rows = Array.from({ length: 4500 }, (_, id) => ({ id, rack: (id * 7) % 13 }))
  const sorted = rows.toSorted((left, right) => right.rack - left.rack)
  t.equal(JSON.stringify([...sortRows(rows, '-rack', [])]), JSON.stringify(sorted))
})

t.test('a list that breaks off prints no row', async t => {
  const half = BODY.slice(0, BODY.indexOf('},{', BODY.length / 2) + 1)
  const outcomeOf = ({ code, out, err }: Run) => [code, out, err.startsWith('error: ')]
  for (const [code, respond] of [
    [3, (response: ServerResponse) => response.write(half, () => response.destroy())],
    [1, (response: ServerResponse) => response.end(half)],
    [1, (response: ServerResponse) => response.end('{"status":"ok"}')],
  ] as const)
    await runAgainst(respond, async environment => {
      t.same(outcomeOf(await ipam(['list', '-o', 'json'], environment)), [code, '', true])
    })
})

t.test('a long list waits for its reader after each piece', async t => {
  await runAgainst(
    response => response.end(BODY),
    async environment => {
      let waiting = ''
      let longest = 0
      const io = {
        environment,
        stdout: (text: string) => {
          waiting += text
          longest = Math.max(longest, waiting.length)
        },
        stderr: () => {},
        writeBytes: async () => {},
        flushStdout: async () => {
          await setImmediate()
          waiting = ''
        },
        isTerminal: false,
      }
      t.equal(await runProgram(createProgram(io, []), ['list', '-o', 'json'], io), 0)
      t.ok(longest > 0 && longest < BODY.length / 4, `${longest} characters waited`)
    },
  )
})
