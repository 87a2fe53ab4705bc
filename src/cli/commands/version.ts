// ipam version: prints the version of this program and, if reachable, of the server.
import { Command } from 'commander'
import { UnreachableError } from '../../client/index.js'
import { programCommit, softwareVersion } from '../../lib/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { describeProgram, withCommit } from '../describe-program.js'
import { show } from '../output/output.js'

export function versionCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('version'))
  return command.action(async () => {
    const { client, output, servers } = contextOf(command, io)
    const answer = await client.call({ method: 'GET', path: '/version' }).catch(error => {
      if (!(error instanceof UnreachableError)) throw error
      // With HTTPS the server may well be running, and only its certificate is not trusted.
      if (servers.some(url => url.startsWith('https:'))) io.stderr(`${error.message}\n`)
      return null
    })
    const server = answer?.version ?? null
    const commits = { program_commit: programCommit, server_commit: answer?.commit ?? null }
    await show(output, { program: softwareVersion, server, ...commits }, () =>
      [
        describeProgram(),
        answer === null
          ? 'server not reachable'
          : `server ${withCommit(answer.version, answer.commit)}`,
      ].join('\n'),
    )
  })
}
