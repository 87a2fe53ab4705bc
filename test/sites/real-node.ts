// Moves the site to a real node by the command line, and goes through the story with packets.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { Lab, SERVING } from '../dhcp/lab.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import type { SiteFile } from './site.js'
import { afterTheMove, type Transcript } from './story.js'
import { Wire } from './wire.js'

type Options = { readonly directory: string; readonly program: string }

const ROWS_REFUSED = 1

export async function moveToNode(
  files: readonly SiteFile[],
  { directory, program }: Options,
): Promise<Transcript> {
  const lab = await Lab.open(directory)
  let opened: Wire | undefined
  try {
    const [{ url, address }] = await lab.startNodes(SERVING, 1, program)
    const env = { IPAM_SERVER: url, HOME: directory }
    const ipam = (...args: readonly string[]) =>
      promisify(execFile)(process.execPath, [program, ...args], { env })
    const refusals: Transcript = {}
    for (const file of files)
      await ipam('import', file.path, '--yes', ...flagsOf(file)).catch(error => {
        if (error.code !== ROWS_REFUSED) throw error
        refusals[`the import of ${file.path}`] = `exit code ${error.code}`
      })
    await ipam('dhcp', 'set', '--all', '--take-over', '--yes', '--no-ping-check')

    const wire = await Wire.open(lab.router, address)
    opened = wire
    const transcript = await afterTheMove({
      ask: (...request) => wire.ask(...request),
      resolve: questions => wire.resolve(questions),
      release: async (client, ip) => {
        await wire.sendRelease(client, ip)
        await until(`${ip} is released`, async () => {
          const { body } = await call(url, `/api/v1/allocations?mac_address=${client.mac}`)
          return (body as unknown[]).length === 0
        })
      },
    })
    return { ...refusals, ...transcript }
  } finally {
    opened?.close()
    await lab.close()
  }
}

function flagsOf({ origin, leases }: SiteFile): string[] {
  if (origin !== undefined) return ['--zones', '--origin', origin]
  return leases ? ['--leases'] : []
}
