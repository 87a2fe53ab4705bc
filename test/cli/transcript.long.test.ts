// Tests what a session with the common commands prints. `npm run record` renews the transcript.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PASSWORD, startOffice } from '../http/subnet/office.js'
import { ipam } from '../support/command-line.js'
import { projectRoot } from '../support/processes.js'
import { isRecording } from '../support/recording.js'
import { t } from '../support/tap.js'

const FILE = join(projectRoot(), 'test', 'cli', 'transcript.txt')

/** Splits a command line at spaces, keeping double-quoted text together. */
function wordsOf(line: string): string[] {
  return [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '')
}

/** Replaces the values that differ from run to run. */
function normalize(text: string): string {
  return (
    text
      .replace(/ipam_\w{49}/g, 'TOKEN')
      .replace(/ipam_\w{4}/g, 'HINT')
      .replace(/127\.0\.0\.1:\d+/g, 'SERVER')
      .replace(/^(ipam|server) \d+\.\d+\.\d+(-dev)?( \([\w-]+\))?$/gm, '$1 VERSION')
      .replace(/(?<="hash": ")[0-9a-f]{64}/, '0'.repeat(64))
      // '$10' is group 1 followed by the digit 0.
      .replace(/("?(?:revision|applied_index|command_version)"?: +)\d+/g, '$10')
      .replace(/("leader_heard_ms": )(?:null|\d+)/, '$10')
  )
}

/** Whether every recorded line still appears, in order. New lines are allowed. */
function containsAllLines(recorded: string, actual: string): boolean {
  const lines = actual.split('\n')
  let at = 0
  return recorded.split('\n').every(line => {
    // The last line of a JSON object gains a comma when a new field is added after it.
    while (at < lines.length && lines[at] !== line && lines[at] !== `${line},`) at++
    return at++ < lines.length
  })
}

t.test('every command prints what the transcript has', async t => {
  // A test server with the users admin, manager and reader.
  const server = await startOffice(t)
  const environment = {
    IPAM_SERVER: server.harness.url,
    IPAM_API_TOKEN: await server.token('admin'),
    IPAM_PASSWORD: PASSWORD,
  }
  const recorded = readFileSync(FILE, 'utf8')
  const replayed: string[] = []
  for (const block of recorded.split(/^(?=\$ )/m)) {
    const [command = ''] = block.split('\n')
    const { code, out, err } = await ipam(wordsOf(command).slice(2), environment)
    const answer = normalize(`${out}${err}`)
    const actual = `${command}\n${answer}${code === 0 ? '' : `exit code ${code}\n`}`
    if (isRecording || containsAllLines(block, actual)) t.pass(command)
    else t.equal(actual, block, command)
    replayed.push(actual)
  }
  if (isRecording) writeFileSync(FILE, replayed.join(''))
})
