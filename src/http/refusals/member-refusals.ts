// Status and messages for each refusal (rejected command) about cluster membership.
import type { Refusals } from './refusal-table.js'

const GET_ANOTHER = 'Get a new one with ipam cluster invite on a member.'

export const memberRefusals = {
  'member-exists': {
    status: 409,
    english: ({ nodeId, raftAddress }) => `Node ${nodeId} is already a member, at ${raftAddress}.`,
    chinese: '节点已是集群成员',
  },
  'data-unconfirmed': {
    status: 409,
    english: () =>
      'The cluster was restored or recovered, so an address or number that appears to be free may be in use. Request a specific one, or ask an admin to record what is missing and then run `ipam cluster confirm-data`.',
    chinese: '集群已还原或恢复，管理员执行 ipam cluster confirm-data 之前不会自动分配',
  },
  'member-not-found': {
    status: 404,
    english: ({ nodeId }) => `Node ${nodeId} is not a member of the cluster.`,
    chinese: '节点不是集群成员',
  },
  'member-id-used': {
    status: 409,
    english: ({ nodeId }) =>
      `Node ${nodeId} was removed, and an id is never used again; choose another one.`,
    chinese: '节点编号已使用过',
  },
  'member-address-taken': {
    status: 409,
    english: ({ raftAddress, nodeId }) => `The address ${raftAddress} belongs to node ${nodeId}.`,
    chinese: '节点地址已被占用',
  },
  'member-change-under-way': {
    status: 409,
    english: ({ nodeId, replacedBy }) =>
      replacedBy === undefined
        ? `Node ${nodeId} is leaving or being replaced, and one change is made at a time. Wait until it is done, or cancel it with ipam cluster keep ${nodeId}.`
        : `Node ${nodeId} is being replaced by node ${replacedBy}, and one change is made at a time. Wait until node ${replacedBy} has caught up, or cancel the replacement with ipam cluster remove ${replacedBy}.`,
    chinese: '正在进行另一项成员变更',
  },
  'member-not-leaving': {
    status: 409,
    english: ({ nodeId }) => `Node ${nodeId} is not leaving.`,
    chinese: '该节点并未离开集群',
  },
  'member-other-data': {
    status: 409,
    english: ({ nodeId }) => `Node ${nodeId} is registered with a different data directory.`,
    chinese: '该节点的数据目录不同',
  },
  'last-member': {
    status: 409,
    english: ({ nodeId }) =>
      `Node ${nodeId} is the last member that would stay; add another one first.`,
    chinese: '不能移除最后一个成员',
  },
  'no-voter-left': {
    status: 409,
    english: ({ nodeId }) =>
      `Node ${nodeId} is the last voter, and a cluster needs at least one. Promote or add another node first.`,
    chinese: '集群至少需要一个投票节点',
  },
  'too-many-members': {
    status: 409,
    english: ({ what, max }) =>
      what === 'members'
        ? `A cluster has at most ${max} nodes.`
        : `${max} nodes have already been removed from this cluster, and their ids are kept; no more can be removed.`,
    chinese: '集群成员数量已达上限',
  },
  'invitation-not-found': {
    status: 404,
    english: ({ id }) => `There is no invitation ${id}; ipam cluster invitations lists them.`,
    chinese: '邀请不存在',
  },
  'invitation-unknown': {
    status: 403,
    english: () =>
      `The cluster does not know this invitation: it ended long ago, or the cluster was restored since. ${GET_ANOTHER}`,
    chinese: '集群无法识别该邀请',
  },
  'invitation-expired': {
    status: 410,
    english: ({ id }) => `Invitation ${id} has expired: it lasts an hour. ${GET_ANOTHER}`,
    chinese: '邀请已过期',
  },
  'invitation-revoked': {
    status: 410,
    english: ({ id }) =>
      `Invitation ${id} was revoked, or so was the token that made it, or its maker's account has changed. ${GET_ANOTHER}`,
    chinese: '邀请已被撤销',
  },
  'invitation-used': {
    status: 410,
    english: ({ id, nodeId }) =>
      `Invitation ${id} was already used, by node ${nodeId}, and each serves once. ${GET_ANOTHER}`,
    chinese: '邀请已被使用',
  },
  'too-many-invitations': {
    status: 409,
    english: ({ max }) =>
      `At most ${max} invitations can be open at once; use or revoke some, or wait until they expire.`,
    chinese: '未使用的邀请数量已达上限',
  },
} satisfies Refusals
