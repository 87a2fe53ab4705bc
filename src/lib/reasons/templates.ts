// The English of every reason, by its code. Codes and field names are part of the API; `src/web/errors` and the office
// API translate them. The ledger stores and hashes these texts, so one that it uses can never be reworded.

/** Why a text is not an address. */
export const addressFaults = {
  'address-empty': 'the address is empty',
  'address-space': 'there is a space in the address',
  'not-address': '{text} is not an address',
  'not-octet': '{text} is not a decimal octet',
  'octet-count': 'an IPv4 address has four octets, not {n}',
  'octet-missing': 'an octet is missing',
  'leading-zero': 'octet {octet} has a leading zero',
  'octet-above': 'octet {octet} is above 255',
  'zone-id': 'a zone id (%) is not part of an address',
  'three-colons': "':::' is not allowed, only '::'",
  'second-gap': "'::' may stand only once",
  'outer-colon': "a single ':' may not begin or end the address",
  'long-group': 'group {text} has more than four digits',
  'not-group': '{text} is not a hexadecimal group',
  'early-ipv4': 'an embedded IPv4 address may stand only at the end',
  'not-embedded-octet': 'in the embedded IPv4 address {text} is not a decimal octet',
  'bad-ipv4': 'in the embedded IPv4 address {why}',
  'empty-gap': "'::' leaves no group to stand for",
  'group-count': 'an IPv6 address has eight groups, not {n}',
} as const

export const reasonTemplates = {
  ...addressFaults,

  // Of any value
  missing: 'is missing',
  required: 'is required',
  'unknown-field': 'is not known here',
  wrong: 'is wrong',
  'read-only': 'cannot be changed: leave it out, or send it as it is',
  'repeated-parameter': 'the parameter may be given only once',
  'not-empty': 'must not be empty',
  'one-of': 'must be one of {choices}',
  'type-string': 'must be string',
  'type-integer': 'must be integer',
  'type-number': 'must be number',
  'type-boolean': 'must be boolean',
  'type-object': 'must be object',
  'type-array': 'must be array',
  'true-or-false': 'must be true or false',
  scalar: 'must be a string, a number, true or false',
  'finite-scalar': 'must be a text, a finite number, true or false',

  // Texts and lists
  text: 'must be a text',
  'no-controls': 'must be text without control characters',
  'characters-min': 'must have at least {min} characters',
  'characters-max': 'must have at most {max} characters',
  'items-min': 'must have at least {min} items',
  'items-max': 'must have at most {max} items',
  'count-max': 'must be at most {max}',
  'unique-items': 'no two of its items may be the same',
  regex: "must match regex '{regex}'",
  colour: 'must be a colour like {example}',
  email: 'must be an address like name@host',

  // Numbers
  number: 'must be a number',
  'whole-number': 'must be a whole number',
  'whole-number-between': 'must be a whole number from {min} to {max}',
  minimum: 'must be >= {min}',
  maximum: 'must be <= {max}',
  'at-least': 'must be at least {min}',
  'not-above': 'must not exceed {max}',

  // Times
  future: 'must be in the future',
  time: 'must be a time like {example}',
  day: 'must be a day like {example}',
  'day-or-time': 'must be a day like {day} or a time like {time}',
  'day-format': 'must be a day as YYYY-MM-DD',
  'after-end': 'must not be after end_date',
  'period-max': 'must be less than {max} days before end_date',
  seconds: 'must be a whole number of seconds, such as {example}',

  // Users
  'user-name': 'must be 1 to 64 letters, digits or ._@+-, not begin with a sign, not be system',
  'password-min': 'a password has at least {min} characters',
  'password-max': 'a password has at most {max} characters',
  'password-is-name': 'a password is not the user name',
  'password-repeats': 'a password is not one character repeated',
  'password-unicode': 'a password is well-formed Unicode',

  // Tags and custom fields
  'tag-key': 'a tag begins with its key',
  'tag-twice': 'the key {key} has two values',
  'options-unwanted': 'only a select has options',
  'options-missing': 'a select has at least one option',
  'options-repeated': 'an option may be given only once',

  // Route distinguishers and targets
  'route-value':
    'must be an AS number or IPv4 address, a colon and a number, such as 65000:100 or 192.0.2.1:100',
  'route-number':
    'the number after the colon must not exceed 65535, or 4294967295 after an AS number below 65536',
  'route-targets-max': 'the list has {n} characters, and a VRF stores at most {max} per direction',
  'value-or-pool': 'give either a value or a pool, not both',
  'pool-of-rd': 'must be a pool of route distinguishers',
  'pool-of-rt': 'must be a pool of route targets',
  'used-by-vrf': 'is used by a VRF',

  // Addresses and networks
  ipv4: 'must be an IPv4 address',
  'address-or-cidr': 'must be an address or a CIDR',
  mac: 'must be 12 hexadecimal digits',
  'host-name': 'must be a host name: labels of letters, digits, - and _, with dots between them',
  'host-or-address': 'must be a host name or an IP address',
  'prefix-missing': 'the prefix length is missing (as in 10.0.0.0/8)',
  'prefix-empty': 'the prefix length after the slash is missing',
  'prefix-above': "prefix length '{length}' is above {max}",
  'range-fixed': "a subnet's range is fixed: delete it and make another one",
  'not-with-status': 'cannot be combined with the status {status}',
  'network-address': 'is the network address',
  'broadcast-address': 'is the broadcast address',
  'anycast-address': 'is the subnet-router anycast address (RFC 4291, 2.6.1)',

  // DHCP
  'client-unknown': 'is neither a MAC address nor the name of a DHCP client',
  'client-unserved': 'has no address where DHCP serves, so name the network',
  'client-ambiguous': 'fits several, so name the MAC and the network: {clients}',
  'client-id': 'must be 2 to 255 bytes in hex, such as {example}, or none',
  'option-code': 'must be a code from 1 to 254',
  'option-code-or-name': 'must be a code from 1 to 254, or a name such as routers',
  'option-of-server':
    "is set by the server, from the network's gateway or the scope's other settings",
  'option-bytes': 'must have up to 1,024 bytes, as pairs of hexadecimal digits',

  // DNS
  'dns-name': 'must be a DNS name',
  'zone-name': 'must be the name of a zone, such as {forward} or {reverse}',
  'other-zone': 'belongs to the zone {zone}',
  'record-type': 'must be a type of record, such as {examples} or {example}',
  'record-in-reverse': 'must not be an address in a reverse zone; use PTR',
  'record-soa': "must not be SOA, which comes from the zone's ns and contact",
  'record-dnssec': 'must not be a type of DNSSEC, as zones are not signed here',
  'record-at-apex': 'must not be the zone itself for a {type}',
  'record-ns-at-apex': "must lie below the zone for an NS; the zone's own servers are its ns",
  'data-address': 'must be an IPv{family} address in an {type} record',
  'data-name': 'must be a name, such as {example}',
  'data-mx': 'must be a preference up to 65535 and a name, such as {example}',
  'data-srv': 'must be priority, weight and port up to 65535 and a name, such as {example}',
  'data-caa': 'must be flags, a tag and a value, such as {example}',
  'data-sshfp':
    'must be algorithm, type and the whole fingerprint in hex, such as {example} and 64 digits',
  'data-tlsa':
    'must be usage, selector, matching type and the digest in hex, such as {example} and 64 digits',
  'data-opaque': 'must be its length and its bytes in hex (RFC 3597), such as {example}',

  // What cannot be undone
  'undo-deleted': '{cidr} was deleted in a way that cannot be undone; create it again',
  'undo-merged':
    '{cidr} was merged into {merged}, and a split would not give the networks their own ids and fields back',
  'undo-moved': 'moved to another network',
  'undo-not-yours': 'only {holder} can reserve it again',
  'undo-kind': 'a change of this kind ({entity}) is not undone',
} as const
