# A second interface for pods, on the nodes' wire, with an address from the cluster. Needs Multus and ipam-cni.yaml.
# A pod asks for it with the annotation `k8s.v1.cni.cncf.io/networks: lan`.
# If Kubernetes clusters share the network, give each its own name in "ipam", such as "cluster": "east".
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  name: lan
spec:
  config: |
    {
      "cniVersion": "1.0.0",
      "name": "lan",
      "type": "macvlan",
      "master": "eth0",
      "capabilities": { "ips": true },
      "ipam": {
        "type": "ipam-cni",
        "servers": ["https://ipam-1:8080", "https://ipam-2:8080", "https://ipam-3:8080"],
        "token_file": "/etc/ipam-cni/token",
        "node_file": "/etc/ipam-cni/node",
        "networks": [{ "cidr": "10.66.0.0/24" }]
      }
    }
