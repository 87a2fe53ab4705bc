# Three nodes, each with a volume of its own, and the service `ipam` in front of those that are ready.
# Beforehand, once:
#   kubectl create secret generic ipam --from-literal=cluster.secret="$(head -c 32 /dev/urandom | base64)" \
#     --from-literal=admin.password="$(head -c 12 /dev/urandom | base64)"
# The nodes encrypt the traffic between them with cluster.secret. Clients connect without TLS.
# For upgrades, backups and secret rotation, see docs/operate/kubernetes.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ipam
data:
  cluster.yaml: |
    secret_file: /etc/ipam/cluster.secret
    auth:
      core: required
      admin_password_file: /etc/ipam/admin.password
    nodes:
      - { node_id: 1, raft_addr: "ipam-0.ipam-nodes:5001", api_addr: "ipam-0.ipam-nodes:8080" }
      - { node_id: 2, raft_addr: "ipam-1.ipam-nodes:5001", api_addr: "ipam-1.ipam-nodes:8080" }
      - { node_id: 3, raft_addr: "ipam-2.ipam-nodes:5001", api_addr: "ipam-2.ipam-nodes:8080" }
  # Arguments for each pod. A pod that loses its volume must rejoin under a new id: docs/operate/kubernetes.md
  ipam-0: --node 1
  ipam-1: --node 2
  ipam-2: --node 3
---
apiVersion: v1
kind: Service
metadata:
  name: ipam
spec:
  selector: { app: ipam }
  ports:
    - { name: http, port: 80, targetPort: http }
---
# DNS names for the nodes, published before they are ready: they must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: ipam-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: ipam }
  ports:
    - { name: http, port: 8080 }
    - { name: peers, port: 5001 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ipam
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: ipam }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ipam
spec:
  replicas: 3
  serviceName: ipam-nodes
  # A cluster forms once all its nodes have connected, so the pods must start together.
  podManagementPolicy: Parallel
  # After a change to the template, run ./update-pods. A rolling update would ignore the disruption budget, and could
  # delete a pod while another is down. The null removes the default that Kubernetes adds for a rolling update.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  selector:
    matchLabels: { app: ipam }
  template:
    metadata:
      labels: { app: ipam }
    spec:
      # Two on one machine would be lost together. For a trial on a single machine, take this out.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: ipam }
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      terminationGracePeriodSeconds: 60
      containers:
        - name: ipam
          image: ipam
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'options=$(cat "/etc/ipam/$POD") && exec ipam serve $options']
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: IPAM_CONFIG, value: /etc/ipam/cluster.yaml }
            # Not the volume itself, which may have a lost+found.
            - { name: IPAM_DATA_DIR, value: /data/ipam }
            - { name: IPAM_PEER_LISTEN, value: "0.0.0.0:5001" }
            # Allows time for every machine to learn that this pod no longer takes requests.
            - { name: IPAM_HTTP_DRAIN, value: 5s }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: peers, containerPort: 5001 }
          # It answers once it has read its log.
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            failureThreshold: 1
            timeoutSeconds: 2
          resources:
            # For 3,000 networks and 30,000 hosts. See docs/operate/sizing.md.
            requests: { cpu: "1", memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: options, mountPath: /etc/ipam }
      volumes:
        - name: options
          projected:
            defaultMode: 0440
            sources:
              - configMap: { name: ipam }
              - secret: { name: ipam }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          # For 3,000 networks, 30,000 hosts and 10,000 new leases per day. See docs/operate/sizing.md.
          # Choose the size before the first apply, because Kubernetes refuses to change it in an existing StatefulSet.
          requests: { storage: 10Gi }
