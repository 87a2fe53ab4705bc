// test/fixtures/command-table.txt has every command with its code, version, permission and fields, for whoever audits
// them. `npm run record` writes it again, but only if all that was released is unchanged.
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import {
  type CommandDescription,
  commandTable,
  type Field,
  since,
  text,
} from '../../src/ledger/index.js'
import { isRecording, RECORD_COMMAND, RELEASED_VERSION } from '../support/recording.js'
import { t } from '../support/tap.js'

const HEAD = `# type | code | since version | permission | level of a grant | a step since version
#   field @version, where * says that some values need a later one, and [its values]
`

/** The build does not copy fixtures, so a path under dist is mapped back to the source tree. */
const fixture = fileURLToPath(new URL('../fixtures/command-table.txt', import.meta.url)).replace(
  /([\\/])dist[\\/](test[\\/]fixtures)/,
  '$1$2',
)

function fieldLines(
  fields: CommandDescription<unknown>['fields'],
  outer: number,
  path = '',
): string[] {
  return fields.flatMap(([name, field]) => {
    const version = Math.max(outer, field.since ?? 1)
    const values = (field as Partial<Field<unknown>>).names?.names
    const line = `  ${path}${name} @${version}${field.versionOf ? '*' : ''}${values ? ` [${values.join(' ')}]` : ''}`
    return [line, ...fieldLines(field.of?.fields ?? [], version, `${path}${name}.`)]
  })
}

function tableOf(commands: typeof commandTable): string {
  const blocks = Object.entries(commands).map(([type, command]) => {
    const { code, since, needs, grant, stepSince = '-', fields } = command
    const permission = typeof needs === 'string' ? needs : 'read for their own, else admin'
    const level = typeof grant === 'string' ? `(${grant})` : grant[0]
    const head = [type, code, since, permission, level, stepSince].join(' | ')
    return `${[head, ...fieldLines(fields, since)].join('\n')}\n`
  })
  return `${HEAD}${blocks.sort().join('')}`
}

/** What the last release knew. A field whose values have versions of their own may gain some. */
function releasedPart(table: string): string[] {
  return table.split('\n').flatMap(line => {
    const columns = line.split(' | ')
    const version = Number(columns[2] ?? / @(\d+)/.exec(line)?.[1])
    if (!(version <= RELEASED_VERSION)) return []
    const head = Number(columns[5]) > RELEASED_VERSION ? columns.with(5, '-').join(' | ') : line
    return [head.replace(/\*.*/, '*')]
  })
}

const recorded = readFileSync(fixture, 'utf8')

t.test('the commands are as recorded', async t => {
  const table = tableOf(commandTable)
  const hint = 'released commands are unchanged: a new field needs since(COMMAND_VERSION, …)'
  const isSound = t.strictSame(releasedPart(table), releasedPart(recorded), hint)
  if (isSound && isRecording) writeFileSync(fixture, table)
  else t.equal(table, recorded, `after an intended change: ${RECORD_COMMAND}`)
})

t.test('no two commands have one code', async t => {
  const codes = Object.values(commandTable).map(({ code }) => code)
  t.equal(new Set(codes).size, codes.length)
})

t.test('a field that is added without a version changes what was released', async t => {
  const withField = (field: Field<string>) => {
    const command = commandTable['vrf.create']
    const fields = [...command.fields, ['colour', field] as const]
    return releasedPart(tableOf({ ...commandTable, 'vrf.create': { ...command, fields } }))
  }
  t.strictNotSame(withField(text), releasedPart(recorded))
  t.strictSame(withField(since(RELEASED_VERSION + 1, text)), releasedPart(recorded))
})
