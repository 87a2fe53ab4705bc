// The API's types, which are generated from /openapi.json, under the names that many pages share.
import type { Api } from '../../client/types/index.js'

export type { Answer, Api } from '../../client/types/index.js'

export type Session = Api.Session
export type Permission = Api.SessionUser['permissions'][number]
export type Grant = Api.Grant
export type Level = Grant['level']
export type Scope = Grant['scope']
export type NetworkInTree = Api.NetworkInTree
export type TakenAddress = Api.TakenAddress
/** `held`: released, but not yet reusable. `conflict`: seen with more than one MAC address. */
export type TakenState = TakenAddress['state']
export type NetworkAddresses = Api.NetworkAddresses
export type Allocation = Api.Allocation
/** Custom field values by name. */
export type CustomValues = NonNullable<Allocation['custom_fields']>
export type ClusterStatus = Api.ClusterStatus
/** An entry in the change feed or in history. */
export type Change = Api.WatchEvent
/** A snapshot of an object's fields before or after a change. */
export type FieldSnapshot = NonNullable<Change['after']>
