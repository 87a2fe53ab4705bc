// The AWS emulator moto on loopback, and the real AWS CLI, set up so that it contacts nothing else.
import { execFile, spawn } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { freePorts } from '../../support/processes.js'
import { temporaryDirectory } from '../cluster-of-three.js'
import { until } from '../until.js'

/** .ci/release installs both programs here, and not on the PATH, where their Python would hide Debian's. */
const programDirectory = ['/opt/moto/bin', ...(process.env.PATH ?? '').split(delimiter)].find(
  directory => ['moto_server', 'aws'].every(name => existsSync(join(directory, name))),
)

export const noMoto: string | false =
  programDirectory === undefined && 'moto_server and aws are not installed'

type Variables = { readonly [name: string]: string }

export type Cloud = {
  /** A directory with a command `aws` that calls the emulator, for the PATH of a script. */
  readonly commandDirectory: string
  /** Runs `aws` with these space-separated arguments, and returns its output. */
  aws(line: string, variables?: Variables): Promise<string>
  /** @returns the id of the VPC */
  createVpc(cidr: string, variables?: Variables): Promise<string>
  /** @returns the id of the subnet */
  createSubnet(vpcId: string, cidr: string): Promise<string>
  /** Saves the listings of the VPCs and of the subnets in new files, and returns their paths. */
  saveListing(variables?: Variables): Promise<[string, string]>
}

export async function startMoto(t: Test): Promise<Cloud> {
  const directory = temporaryDirectory(t)
  const home = join(directory, 'home')
  mkdirSync(home)
  const [port] = await freePorts(1)
  const endpoint = `http://127.0.0.1:${port}`
  const server = spawn(`${programDirectory}/moto_server`, ['-H', '127.0.0.1', '-p', `${port}`], {
    env: { HOME: home, AWS_EC2_METADATA_DISABLED: 'true', MOTO_EC2_LOAD_DEFAULT_AMIS: 'false' },
    stdio: 'ignore',
  })
  const ended = new Promise(resolve => server.once('exit', resolve))
  t.teardown(async () => {
    server.kill('SIGKILL')
    await ended
  })
  await until('moto answers', async () => (await fetch(`${endpoint}/moto-api/`)).ok)

  // Every call goes through this script, which passes on nothing of the caller's own AWS configuration.
  const command = join(directory, 'aws')
  const script = `#!/bin/sh
exec env -i HOME='${home}' AWS_EC2_METADATA_DISABLED=true AWS_PAGER= \\
  AWS_ACCESS_KEY_ID="\${MOTO_KEY:-testing}" AWS_SECRET_ACCESS_KEY=testing \\
  '${programDirectory}/aws' --endpoint-url ${endpoint} --region "\${MOTO_REGION:-eu-central-1}" "$@"
`
  writeFileSync(command, script, { mode: 0o755 })
  const aws = async (line: string, variables: Variables = {}): Promise<string> => {
    const env = { PATH: process.env.PATH, ...variables }
    return (await promisify(execFile)(command, line.split(' '), { env })).stdout
  }
  let savedCount = 0
  const save = async (kind: string, variables?: Variables): Promise<string> => {
    const file = join(directory, `${kind}-${++savedCount}.json`)
    writeFileSync(file, await aws(`ec2 describe-${kind}`, variables))
    return file
  }
  return {
    commandDirectory: directory,
    aws,
    createVpc: async (cidr, variables) =>
      JSON.parse(await aws(`ec2 create-vpc --cidr-block ${cidr}`, variables)).Vpc.VpcId,
    createSubnet: async (vpcId, cidr) =>
      JSON.parse(await aws(`ec2 create-subnet --vpc-id ${vpcId} --cidr-block ${cidr}`)).Subnet
        .SubnetId,
    saveListing: variables => Promise.all([save('vpcs', variables), save('subnets', variables)]),
  }
}

/** The variables with which `aws` acts in another account of the emulator. */
export async function inAccount(cloud: Cloud, accountId: string): Promise<Variables> {
  const role = `arn:aws:iam::${accountId}:role/reader`
  const answer = await cloud.aws(`sts assume-role --role-arn ${role} --role-session-name test`)
  return { MOTO_KEY: JSON.parse(answer).Credentials.AccessKeyId }
}
