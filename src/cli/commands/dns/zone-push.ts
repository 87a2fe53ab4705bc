// ipam zone push: publishes the names of zones on another DNS server.
import { isIP, isIPv6 } from 'node:net'
import { Command } from 'commander'
import type { Identity, Server } from '../../../dns-push/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { nonEmpty, refuseArgument } from '../../parse.js'

const DNS_PORT = 53
const HOST_NAME = /^(?!-)[a-z0-9_-]+(\.[a-z0-9_-]+)*$/

type Flags = {
  readonly to: Server
  readonly state: string
  readonly keyFile?: string
  readonly keytab?: string
  readonly principal?: string
  readonly dryRun?: boolean
  readonly adopt?: boolean
  readonly leases?: boolean
  readonly force?: boolean
  readonly carryOver?: string
  readonly forgetZone?: readonly string[]
  readonly watch?: boolean
  readonly metricsFile?: string
}

export function pushCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('push'))
    .description("publish the zones' host names on another DNS server, as dynamic updates")
    .addArgument(named('<zone...>', 'zones', 'zones to publish; a CIDR means its reverse zones'))
    .requiredOption('--to <server[:port]>', 'the DNS server to query and update', parseServer)
    .requiredOption('--state <directory>', 'where to remember which records it wrote', nonEmpty)
    .option('--key-file <file>', 'sign with this TSIG key, as tsig-keygen prints it', nonEmpty)
    .option('--keytab <file>', 'sign with Kerberos, using this keytab', nonEmpty)
    .option('--principal <name>', 'the account in the keytab, such as svc-ipam', nonEmpty)
    .option('--dry-run', 'show what would happen, and change nothing')
    .option('--adopt', 'take over records on the server that equal what ipam publishes')
    .option('--leases', 'also publish the names that DHCP clients chose')
    .option('--force', 'remove records even if they are more than 20% of all')
    .option('--carry-over <cluster-uuid>', 'use the state for this restored cluster', nonEmpty)
    .option(
      '--forget-zone <name>',
      'accept that the server no longer has this zone; repeatable',
      addZone,
    )
    .option('--watch', 'keep running; --adopt and --force then apply only to the first comparison')
    .option('--metrics-file <file>', "write metrics for Prometheus's node_exporter", nonEmpty)
  return command.action(async (zones: string[], flags: Flags) => {
    if (flags.dryRun && flags.watch) throw new UsageError('--dry-run cannot be used with --watch')
    const identity = identityOf(flags)
    const context = contextOf(command, io)
    // The other zone commands start faster without this code.
    const { runPush } = await import('./zone-push-run.js')
    await runPush(context, io, {
      zones,
      identity,
      isDryRun: flags.dryRun === true,
      carryOver: flags.carryOver?.toLowerCase() ?? null,
      forgottenZones: flags.forgetZone ?? [],
      server: flags.to,
      stateDirectory: flags.state,
      metricsFile: flags.dryRun ? null : (flags.metricsFile ?? null),
      adopt: flags.adopt === true,
      force: flags.force === true,
      leases: flags.leases === true,
      watches: flags.watch === true,
    })
  })
}

/** @returns null for a dry run without a credential */
function identityOf({ keyFile, keytab, principal, dryRun }: Flags): Identity | null {
  if (keyFile !== undefined && (keytab ?? principal) !== undefined)
    throw new UsageError('give either --key-file, or --keytab and --principal, but not both')
  if ((keytab === undefined) !== (principal === undefined))
    throw new UsageError('--keytab and --principal must be given together')
  if (keyFile !== undefined) return { keyFile }
  if (keytab !== undefined && principal !== undefined) return { keytab, principal }
  if (dryRun) return null
  throw new UsageError('give --key-file for TSIG, or --keytab and --principal for Kerberos')
}

function addZone(text: string, earlier: readonly string[] = []): string[] {
  const name = text.toLowerCase().replace(/\.$/, '')
  if (!HOST_NAME.test(name)) refuseArgument('A zone name is needed, such as 1.10.in-addr.arpa.')
  return [...earlier, name]
}

function parseServer(text: string): Server {
  const parts = isIPv6(text) ? [text, text] : /^(?:\[(.+)\]|([^:]+))(?::(\d+))?$/.exec(text)
  const host = (parts?.[1] ?? parts?.[2] ?? '').toLowerCase().replace(/\.$/, '')
  const port = Number(parts?.[3] ?? DNS_PORT)
  const isHost = HOST_NAME.test(host) || (isIP(host) !== 0 && !host.includes('%'))
  if (!isHost || port < 1 || port > 65_535)
    refuseArgument('A host name or address is needed, such as dc1.corp.example or [fd00::53]:5353.')
  const bracketed = isIPv6(host) ? `[${host}]` : host
  return { host, port, label: port === DNS_PORT ? host : `${bracketed}:${port}` }
}
