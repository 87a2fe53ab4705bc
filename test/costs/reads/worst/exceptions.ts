// The requests that do much in one piece, or more for a repeated value, and why.
import { UNMEASURED } from '../exceptions.js'
import type { WorstException } from './findings.js'

export const UNMEASURED_AT_WORST: { readonly [path: string]: string } = {
  ...UNMEASURED,
  '/api/v1/cluster/state-hash': 'A node hashes the state in a worker thread.',
  '/metrics': "It grows with the routes that the test has called. A node's gauges are sliced.",
  '/redoc': 'The page is long, but does not depend on the plan.',
}

export const WORST_EXCEPTIONS: readonly WorstException[] = [
  {
    reason: 'The undo is rehearsed on a copy of the state, which a node does in a worker thread.',
    allows: 'piece',
    caller: 'admin',
    requests: { '/api/v1/imports/:id/rows': 'would_stay' },
  },
  {
    reason:
      "A member's page of allocations or reservations looks into the index of each visible network.",
    allows: 'piece',
    caller: 'member',
    requests: {
      '/api/v1/allocations': 'whole',
      '/api/v1/reservations': 'whole plain',
      '/api/v1/export': '*',
      '/api/v1/export/warnings': '*',
      '/api/virtualization/virtual-machines/': '*',
    },
  },
  {
    reason: 'The file has the column as often as it was requested.',
    allows: 'repetition',
    requests: { '/api/v1/addresses/export': 'columns=repeated' },
  },
]
