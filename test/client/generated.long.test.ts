// Tests that the client's generated files are current. `npm run record` writes them first.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import ts from 'typescript'
import { startHarness } from '../http/harness.js'
import { projectRoot } from '../support/processes.js'
import { isRecording, RECORD_COMMAND } from '../support/recording.js'
import { t } from '../support/tap.js'
import { generateTypes } from './generate-types.js'

function checkGenerated(t: Test, path: string, source: string, lines: readonly string[]): void {
  const expected = [
    `// Generated from ${source}. Do not edit; run: ${RECORD_COMMAND}`,
    ...lines,
    '',
  ]
  const file = join(projectRoot(), path)
  if (isRecording) writeFileSync(file, expected.join('\n'))
  t.strictSame(
    readFileSync(file, 'utf8').split('\n'),
    expected,
    `to update ${path}: ${RECORD_COMMAND}`,
  )
}

t.test('the types are those of the OpenAPI document', async t => {
  const harness = await startHarness(t)
  const { schemas, paths } = generateTypes((await harness.call('GET', '/openapi.json')).json)
  checkGenerated(t, 'src/client/types/schemas.ts', '/openapi.json', schemas)
  checkGenerated(t, 'src/client/types/paths.ts', '/openapi.json', paths)
})

// They are committed, because `npm pack` runs without the compiler.
t.test("the package's declarations are those of the client", async t => {
  const source = 'src/client/client.ts'
  const { outputText, diagnostics } = ts.transpileDeclaration(
    readFileSync(join(projectRoot(), source), 'utf8'),
    { reportDiagnostics: true, compilerOptions: { target: ts.ScriptTarget.ES2023 } },
  )
  t.same(
    diagnostics?.map(({ messageText }) => messageText),
    [],
  )
  checkGenerated(t, 'bin/prepare/client.d.ts.txt', source, outputText.trimEnd().split('\n'))
})
