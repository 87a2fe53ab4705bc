// Usage examples for a new token. They run as pasted and need only curl or Python's standard library.
import { apiBase, linkTo } from '../api/request'

/** Single-quotes text for the shell. */
const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`

export function curlSnippet(token: string): string {
  const url = linkTo({ path: '/api/v1/networks' }).href
  return `curl -sS -H ${quoted(`Authorization: Bearer ${token}`)} ${quoted(url)}`
}

/** Values are quoted with JSON.stringify, whose output is also a valid Python string literal. */
export function pythonSnippet(token: string): string {
  return `import json
import urllib.request

API = ${JSON.stringify(new URL('api/v1/', apiBase).href)}
TOKEN = ${JSON.stringify(token)}


def ipam(path, body=None):
    headers = {"Authorization": "Bearer " + TOKEN, "Content-Type": "application/json"}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(API + path, data, headers)
    with urllib.request.urlopen(request) as answer:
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
