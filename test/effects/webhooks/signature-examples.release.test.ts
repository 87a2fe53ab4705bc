// Runs the signature-checking examples of docs/integrate/webhooks.md against a real signature. A language that is not installed
// is skipped.
import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildWebhookHeaders } from '../../../src/effects/webhooks/webhook-body.js'
import { t } from '../../support/tap.js'
import { codeBlocks } from '../../system/doc-code-blocks.js'

const run = promisify(execFile)
const SECRET = 'whsec_é 1'
const body = Buffer.from('{"event_type":"host.allocated","data":{"hostname":"büro"}}')
const { 'X-IPAM-Signature': signature = '' } = buildWebhookHeaders(body, {
  event: 'host.allocated',
  secret: SECRET,
  deliveryId: 'one',
  attempt: 1,
})

type Language = {
  readonly name: string
  readonly program: string
  /** The argument that prints the version, used to check that the program is installed. */
  readonly version: string
  readonly file: string
  /** A driver that passes the body on standard input to the example and prints the verdict. */
  readonly caller: { readonly file: string; readonly text: string }
  readonly args: readonly string[]
}

const languages: readonly Language[] = [
  {
    name: 'python',
    program: 'python3',
    version: '--version',
    file: 'example.py',
    caller: {
      file: 'call.py',
      text: 'import sys\nfrom example import is_genuine\nprint(str(is_genuine(sys.stdin.buffer.read(), *sys.argv[1:])).lower())\n',
    },
    args: ['call.py'],
  },
  {
    name: 'js',
    program: process.execPath,
    version: '--version',
    file: 'example.mjs',
    caller: {
      file: 'call.mjs',
      text: "import { readFileSync } from 'node:fs'\nimport { isGenuine } from './example.mjs'\nconsole.log(isGenuine(readFileSync(0), ...process.argv.slice(2)))\n",
    },
    args: ['call.mjs'],
  },
  {
    name: 'go',
    program: 'go',
    version: 'version',
    file: 'example.go',
    caller: {
      file: 'call.go',
      text: 'package main\n\nimport (\n\t"fmt"\n\t"io"\n\t"os"\n)\n\nfunc main() {\n\tbody, _ := io.ReadAll(os.Stdin)\n\tfmt.Println(isGenuine(body, os.Args[1], os.Args[2]))\n}\n',
    },
    args: ['run', 'example.go', 'call.go'],
  },
]

function isInstalled({ program, version }: Language): boolean {
  try {
    execFileSync(program, [version], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

for (const language of languages) {
  const { name, program, file, caller, args } = language
  const skip = isInstalled(language) ? false : `${program} is not installed`
  t.test(`the ${name} example tells a genuine event from a forged one`, { skip }, async t => {
    const directory = mkdtempSync(join(tmpdir(), 'ipam-signature-'))
    t.teardown(() => rmSync(directory, { recursive: true }))
    const [example = ''] = codeBlocks('docs/integrate/webhooks.md', name)
    writeFileSync(join(directory, file), example)
    writeFileSync(join(directory, caller.file), caller.text)
    const verdict = async (
      sent: Buffer,
      signatureHeader: string,
      secret: string,
    ): Promise<string> => {
      const running = run(program, [...args, signatureHeader, secret], { cwd: directory })
      running.child.stdin?.end(sent)
      return (await running).stdout.trim()
    }
    t.equal(await verdict(body, signature, SECRET), 'true')
    t.equal(await verdict(Buffer.concat([body, Buffer.from(' ')]), signature, SECRET), 'false')
    t.equal(await verdict(body, signature, 'another secret'), 'false')
    t.equal(await verdict(body, 'sha256=é', SECRET), 'false')
  })
}
