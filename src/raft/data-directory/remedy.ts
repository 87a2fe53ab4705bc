// The advice included in every error about a node whose disk cannot be trusted.

/** There is no telling what this node lost, but the rest of the cluster still has it. */
export const rejoinRemedy =
  'Nothing was repaired. Remove this node from the cluster and add it again under a new id with an empty data directory.'
