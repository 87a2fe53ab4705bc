// Usage examples for a new token. They run as pasted and need only curl or Python's standard library.
import { apiBase, linkTo } from '../api/request'

/** Single-quotes text for the shell. */
const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`

/** Where `ipam cluster init` and `ipam cluster join` put the cluster's own CA. */
export const CA_PATH = '/etc/ipam/ca.pem'

/** @param caPath a file with the CA that has issued the node's certificate */
export function curlSnippet(token: string, caPath?: string): string {
  const url = linkTo({ path: '/api/v1/networks' }).href
  const ca = caPath ? `--cacert ${quoted(caPath)} ` : ''
  return `curl -sS ${ca}-H ${quoted(`Authorization: Bearer ${token}`)} ${quoted(url)}`
}

/** Values are quoted with JSON.stringify, whose output is also a valid Python string literal. */
export function pythonSnippet(token: string, caPath?: string): string {
  const cafile = caPath ? `cafile=${JSON.stringify(caPath)}` : ''
  return `import json
import ssl
import urllib.request

API = ${JSON.stringify(new URL('api/v1/', apiBase).href)}
TOKEN = ${JSON.stringify(token)}
TLS = ssl.create_default_context(${cafile})


def ipam(path, body=None):
    headers = {"Authorization": "Bearer " + TOKEN, "Content-Type": "application/json"}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(API + path, data, headers)
    with urllib.request.urlopen(request, context=TLS) as answer:
        return json.load(answer)


for network in ipam("networks"):
    print(network["id"], network["cidr"], network["description"] or "")

# The next free address of a network:
# print(ipam("allocations", {"network_id": "net-1", "hostname": "web-1"})["ip"])`
}

const serverUrl = (): string => apiBase.href.replace(/\/$/, '')

export function ansibleSnippet(token: string): string {
  return `netbox_url: ${serverUrl()}\nnetbox_token: ${token}`
}

export function terraformSnippet(token: string): string {
  return `provider "netbox" {\n  server_url = "${serverUrl()}"\n  api_token  = "${token}"\n}`
}
