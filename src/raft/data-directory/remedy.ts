// The advice included in every error about a node whose disk cannot be trusted.

/** No repair is attempted: we cannot tell what this node lost, and the other nodes still have all the data. */
export const rejoinRemedy =
  'Nothing was repaired. Remove this node from the cluster and add it again under a new id with an empty data directory: on a member, ipam cluster invite --replace ID (in a cluster made by hand, ipam cluster replace). To empty the directory without deleting anything, use ipam set-aside.'
