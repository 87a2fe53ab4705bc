# Installs the CNI plugin on every node, with its own Node, and keeps the node's copy of the secret up to date.
# Beforehand, once (add --from-file=ca.pem if the cluster's certificates are from a CA of your own):
#   kubectl -n kube-system create secret generic ipam-cni --from-file=token
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ipam-cni
  namespace: kube-system
spec:
  selector:
    matchLabels: { app: ipam-cni }
  template:
    metadata:
      labels: { app: ipam-cni }
    spec:
      # It must start before any pod has a network.
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations:
        - operator: Exists
      nodeSelector: { kubernetes.io/os: linux }
      automountServiceAccountToken: false
      containers:
        - name: install
          image: ipam
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -ec
            - |
              trap exit TERM
              umask 077
              put() { cat > /host/config/.new; mv /host/config/.new "/host/config/$1"; }
              echo "$NODE_NAME" | put node
              ipam-cni install /host/bin
              while true; do
                for file in /secret/*; do put "${file##*/}" < "$file"; done
                sleep 60 & wait
              done
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
          securityContext:
            # The host's directories are root's.
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
          volumeMounts:
            - { name: bin, mountPath: /host/bin }
            - { name: config, mountPath: /host/config }
            - { name: secret, mountPath: /secret, readOnly: true }
      volumes:
        - name: bin
          hostPath: { path: /opt/cni/bin, type: DirectoryOrCreate }
        - name: config
          hostPath: { path: /etc/ipam-cni, type: DirectoryOrCreate }
        - name: secret
          projected:
            sources:
              - secret: { name: ipam-cni }
              # By this, the plugin knows two nodes to be of one cluster.
              - configMap:
                  name: kube-root-ca.crt
                  items: [{ key: ca.crt, path: kubernetes-ca.crt }]
