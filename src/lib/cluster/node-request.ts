// Marks the HTTP requests that a node itself sends.

/**
 * A user can point a webhook at a node's loopback address. This header tells the receiving node that the request does
 * not come from a local program, so that it gets no access without a token.
 */
export const NODE_REQUEST_HEADER = 'X-IPAM-Node-Request'
