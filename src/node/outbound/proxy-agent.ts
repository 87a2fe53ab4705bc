// Makes the HTTP agent that sends one request through the proxy.
import { once } from 'node:events'
import type { Agent } from 'node:http'
import { TLSSocket } from 'node:tls'
import { HttpProxyAgent } from 'http-proxy-agent'
import { HttpsProxyAgent } from 'https-proxy-agent'

/**
 * Proxies usually allow tunnels only to the port of HTTPS, so plain HTTP is handed to the proxy to forward.
 * @param signal closes the connection
 */
export function openAgent(proxy: URL, target: URL, signal: AbortSignal): Agent {
  // The libraries get the URL without its credentials, because they print it if the variable DEBUG is set.
  const options = { signal, headers: credentialHeaders(proxy) }
  const ProxyAgent = target.protocol === 'http:' ? HttpProxyAgent : HttpsProxyAgent
  const agent: Agent & Pick<HttpsProxyAgent<string>, 'connect'> = new ProxyAgent(
    proxy.origin,
    options,
  )
  const connect = agent.connect.bind(agent)
  agent.connect = async (request, connectOptions) => {
    const socket = await connect(request, connectOptions)
    if (socket instanceof TLSSocket) await finishHandshake(socket, signal)
    return socket
  }
  return agent
}

/**
 * The libraries return a socket whose TLS handshake has only begun. If the other side's reply arrives before the request
 * takes that socket, Node's client mistakes the reply for an unsolicited response, and fails with "socket hang up".
 */
async function finishHandshake(socket: TLSSocket, signal: AbortSignal): Promise<void> {
  // An abort ends the wait before the socket reports its error, which would otherwise crash the process.
  socket.on('error', () => {})
  await once(socket, 'secureConnect', { signal })
}

function credentialHeaders({ username, password }: URL): Record<string, string> {
  if (username === '' && password === '') return {}
  const credentials = Buffer.from(decodeURIComponent(`${username}:${password}`))
  return { 'Proxy-Authorization': `Basic ${credentials.toString('base64')}` }
}
