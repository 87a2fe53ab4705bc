// Runs the "Complete Workflow Example" from the specification of /api/v1, and other bash scripts.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** The port in the example's URLs. */
export const WORKFLOW_PORT = 8080

/** The example, a shell script that existing clients of /api/v1 are modelled on. */
export function workflowText(): string {
  return readFileSync(join(projectRoot(), 'test/fixtures/document-002-workflow.sh'), 'utf8')
}

export type WorkflowRun = {
  readonly exitCode: number
  /** The script's standard output. */
  readonly printed: string
  /** This field and the following ones are the shell variables that the script sets. */
  readonly network: unknown
  readonly networkId: string
  readonly allocation: unknown
  readonly allocationId: string
  readonly ip: string
}

/** Runs the example with only the port in its URLs replaced. */
export async function runWorkflow(port: number): Promise<WorkflowRun> {
  const text = workflowText().replaceAll(`localhost:${WORKFLOW_PORT}`, `localhost:${port}`)
  const printVariables = `printf '%s\\0' "$NETWORK" "$NETWORK_ID" "$ALLOCATION" "$ALLOCATION_ID" "$IP" >&3`
  const { exitCode, printed, fd3Output } = await runBash(`${text}\n${printVariables}\n`)
  const [network = '', networkId = '', allocation = '', allocationId = '', ip = ''] =
    fd3Output.split('\0')
  return {
    exitCode,
    printed,
    network: parseOrText(network),
    networkId,
    allocation: parseOrText(allocation),
    allocationId,
    ip,
  }
}

/** Runs a script with bash. @returns its stdout as `printed`, stderr as `errors`, and file descriptor 3 as `told` */
export async function runBash(
  script: string,
  options: { readonly directory?: string } = {},
): Promise<{ exitCode: number; printed: string; errors: string; fd3Output: string }> {
  const child = spawn('bash', ['-c', script], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    env: environmentWithoutTestHooks(),
    ...(options.directory === undefined ? {} : { cwd: options.directory }),
  })
  const texts = ['', '', '']
  for (const [position, stream] of child.stdio.slice(1).entries()) {
    stream?.on('data', (chunk: Buffer) => {
      texts[position] += chunk.toString()
    })
  }
  const exitCode = await new Promise<number>((resolve, reject) => {
    child.once('error', reject)
    child.once('close', code => resolve(code ?? -1))
  })
  const [printed = '', errors = '', told = ''] = texts
  return { exitCode, printed, errors, fd3Output: told }
}

/** The environment without the test runner's loaders in NODE_OPTIONS, so that programs run as they are shipped. */
export function environmentWithoutTestHooks(): NodeJS.ProcessEnv {
  const { NODE_OPTIONS: _, ...environment } = process.env
  return environment
}

/** Returns the text itself if it is not JSON, so that a failing check shows it. */
function parseOrText(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}
