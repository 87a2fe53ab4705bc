// What the planner says about the entries of a source, and about cloud networks that it places.

export const sourceTemplates = {
  'row-not-listed': 'not listed since {time}',
  'row-removed-after': 'it will be removed after {time}',
  'row-listed-again': 'it is listed again',
  'row-adopted': 'the source adopts it',
  'row-handed-over': 'the source {source} still lists it, and takes it over',
  'row-of-source': 'it belongs to the source {source}',
  'row-excluded': 'the run excludes {cidr}',
  'row-ends-with-network': 'the cloud keeps it for itself, so it now ends with its network',
  'row-gateway-next-run':
    'it gets the gateway {ip} in the next run, once the network that it replaces is gone',
  'row-vpc-overlaps': '{vpc} overlaps {other}',
  'row-vpc-refused': 'it belongs to {vpc}, which is refused',
  'row-vpc-fits':
    'it was reserved for a refused cloud network, and a listed network now takes its place',
  'row-grants-end': 'These grants end or shrink with the networks that are removed: {grants}.',
  'row-listing-incomplete':
    'Some lines of the listing could not be read, so nothing becomes missing and no missing entry is removed.',
} as const
