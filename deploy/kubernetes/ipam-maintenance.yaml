# An idle pod with the volume of a stopped node, for commands such as `ipam restore`.
# docs/operate/kubernetes.md shows how to fill in the image and the name of the node's pod.
apiVersion: v1
kind: Pod
metadata:
  # It must not have the label `app: ipam`, or the services would send requests to it.
  name: ipam-maintenance
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  # As process 1, `sleep` ignores SIGTERM.
  terminationGracePeriodSeconds: 1
  containers:
    - name: ipam
      image: NODE_IMAGE
      imagePullPolicy: IfNotPresent
      command: [sleep, infinity]
      env:
        - { name: IPAM_CONFIG, value: /etc/ipam/cluster.yaml }
        - { name: IPAM_DATA_DIR, value: /data/ipam }
      resources:
        requests: { cpu: "1", memory: 1Gi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: options, mountPath: /etc/ipam }
  volumes:
    - name: data
      persistentVolumeClaim: { claimName: data-NODE_POD }
    - name: options
      projected:
        defaultMode: 0440
        sources:
          - configMap: { name: ipam }
          - secret: { name: ipam }
