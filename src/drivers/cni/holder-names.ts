// Whose an address is: the names that follow from the runtime's environment.
import { readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { CniError } from './cni-error.js'
import { type Attachment, demand, type Options } from './configuration.js'

const HOSTNAME_LENGTH_MAX = 255

export function nodeName({ node_file }: Options): string {
  const node = node_file == null ? hostname() : readFileSync(node_file, 'utf8').trim()
  demand(/^[^\s/]+$/.test(node), `${node_file} must hold one name, without spaces or slashes`)
  return node
}

/** How the names of all this node's attachments start. */
export function nodePrefix(options: Options): string {
  return `cni/${qualifier(options.cluster)}${nodeName(options)}/`
}

/** How the names of the cluster's sticky pods start. */
export function podPrefix({ cluster }: Options): string {
  return `pod/${qualifier(cluster)}`
}

function qualifier(cluster: string | undefined): string {
  return cluster == null ? '' : `${cluster}:`
}

/** The options as they were before the cluster had a name. */
export function unnamed({ cluster: _, ...others }: Options): Options {
  return others
}

/** The options under whose names this cluster has holders. */
export function ownNamings(options: Options): Options[] {
  return options.cluster != null && options.inherit ? [options, unnamed(options)] : [options]
}

export function attachmentName(prefix: string, { containerID, ifname }: Attachment): string {
  return `${prefix}${containerID}/${ifname}`
}

/** @throws CniError */
export function holderName(options: Options): string {
  const containerID = namePart('CNI_CONTAINERID', process.env.CNI_CONTAINERID)
  const ifname = namePart('CNI_IFNAME', process.env.CNI_IFNAME)
  if (!options.sticky) return attachmentName(nodePrefix(options), { containerID, ifname })
  const [namespace, pod] = ['K8S_POD_NAMESPACE', 'K8S_POD_NAME'].map(name =>
    namePart(`with sticky, ${name} in CNI_ARGS`, argument(name)),
  )
  return `${podPrefix(options)}${namespace}/${pod}/${ifname}`
}

/** `web-0.prod`. Podman sends no namespace. */
export function podHostname(): string | null {
  const names = [argument('K8S_POD_NAME'), argument('K8S_POD_NAMESPACE')]
  return names[0] ? names.filter(Boolean).join('.').slice(0, HOSTNAME_LENGTH_MAX) : null
}

/** One value of CNI_ARGS, which has the form `A=1;B=2`. */
export function argument(name: string): string | undefined {
  const pairs = process.env.CNI_ARGS?.split(';')
  return pairs?.find(pair => pair.startsWith(`${name}=`))?.slice(name.length + 1)
}

function namePart(what: string, value = ''): string {
  if (/^[^\s/]+$/.test(value)) return value
  throw new CniError('environment', `${what} must be set, without spaces or slashes`)
}
