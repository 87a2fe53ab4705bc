// A sticky holder that names no cluster may be asked for by pods of two clusters. So a tag on the address says which
// container runs with it, and another pod gets it only after that one's DEL, or if both are known to be of one cluster.
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Api } from '../../client/index.js'
import type { Calls } from '../cluster.js'
import { digest, readMachine, UNKNOWN } from '../origin.js'
import { CniError } from './cni-error.js'
import type { Options } from './configuration.js'
import { nodeName } from './holder-names.js'

const TAG = 'cni-runs='
/** The DaemonSet puts the cluster's CA beside the node's name; kubeadm has it on every node. */
const [CA_NAME, KUBEADM_CA] = ['kubernetes-ca.crt', '/etc/kubernetes/pki/ca.crt']

/** `cni-runs=NODE/MACHINE/CLUSTER/CONTAINER`. All but the node's name are digests. */
export function useTag(ipam: Options): string {
  const beside = ipam.node_file == null ? [] : [join(dirname(ipam.node_file), CA_NAME)]
  const caPath = [...beside, KUBEADM_CA].find(existsSync)
  const machine = digest(readMachine().id)
  const cluster = digest(caPath && readFileSync(caPath, 'utf8').trim())
  return `${TAG}${[nodeName(ipam), machine, cluster, digest(process.env.CNI_CONTAINERID)].join('/')}`
}

/** Makes this container the one that runs with the addresses. @throws CniError if a pod elsewhere may still do so */
export async function beginUse(
  calls: Calls,
  ipam: Options,
  allocations: readonly Api.Allocation[],
): Promise<void> {
  const own = useTag(ipam)
  for (const { ip, tags } of allocations) {
    const other = tags.find(tag => tag.startsWith(TAG))
    // With `inherit`, the operator has said whose the holders are.
    if (other === undefined || ipam.cluster != null || isOneCluster(own, other)) continue
    throw new CniError(
      'later',
      `a pod of this name may still run with ${ip} on the node ${partsOf(other).node}, which may be another cluster's: give each cluster its own ipam.cluster, and set ipam.inherit in the one that keeps its addresses`,
    )
  }
  for (const allocation of allocations)
    if (!allocation.tags.includes(own)) await setUse(calls, allocation, [own])
}

/** A late DEL of a former container leaves the tag of the present one. */
export async function endUse(calls: Calls, ipam: Options, name: string): Promise<void> {
  const own = partsOf(useTag(ipam))
  const isOwn = (tag: string) =>
    tag.startsWith(TAG) &&
    partsOf(tag).node === own.node &&
    partsOf(tag).container === own.container
  const { holders } = await calls.call({ method: 'GET', path: '/api/v1/holders', query: { name } })
  for (const { id } of holders.filter(({ kind }) => kind === 'allocation')) {
    const allocation = await calls.call({
      method: 'GET',
      path: '/api/v1/allocations/{id}',
      params: { id },
    })
    if (allocation.tags.some(isOwn)) await setUse(calls, allocation, [])
  }
}

function isOneCluster(tag: string, otherTag: string): boolean {
  const [one, other] = [partsOf(tag), partsOf(otherTag)]
  if (one.cluster !== UNKNOWN && other.cluster !== UNKNOWN) return one.cluster === other.cluster
  return one.node === other.node && one.machine === other.machine
}

/** Of two pods that start at once, the revision lets one pass. */
async function setUse(
  calls: Calls,
  { id, tags, revision }: Api.Allocation,
  use: readonly string[],
): Promise<void> {
  const body = { tags: [...tags.filter(tag => !tag.startsWith(TAG)), ...use] }
  await calls.call({
    method: 'PATCH',
    path: '/api/v1/allocations/{id}',
    params: { id },
    body,
    ifMatch: revision,
  })
}

function partsOf(tag: string) {
  const [node, machine, cluster, container] = tag.slice(TAG.length).split('/')
  return { node, machine, cluster, container }
}
