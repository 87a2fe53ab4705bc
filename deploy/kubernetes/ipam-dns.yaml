# Port 53 for the pods of ipam.yaml, once they have ipam-dns.patch.yaml.
# A service for each pod, ready or not: one that is cut off still answers, and a resolver that gets SERVFAIL needs another
# address to ask. `Local` keeps the asker's address, by which `dns.allow` and a zone's secondaries are judged.
apiVersion: v1
kind: Service
metadata:
  name: ipam-dns-0
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: ipam-0 }
  ports:
    - { name: dns, port: 53, targetPort: 5300, protocol: UDP }
    - { name: dns-tcp, port: 53, targetPort: 5300, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: ipam-dns-1
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: ipam-1 }
  ports:
    - { name: dns, port: 53, targetPort: 5300, protocol: UDP }
    - { name: dns-tcp, port: 53, targetPort: 5300, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: ipam-dns-2
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: ipam-2 }
  ports:
    - { name: dns, port: 53, targetPort: 5300, protocol: UDP }
    - { name: dns-tcp, port: 53, targetPort: 5300, protocol: TCP }
