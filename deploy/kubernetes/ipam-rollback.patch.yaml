# Rolls the pods of ipam.yaml back during an upgrade hold. In each pod, the new release converts the data before the old
# release starts. docs/operate/kubernetes.md shows how to fill in the images and the version.
spec:
  template:
    spec:
      initContainers:
        - name: downgrade
          image: NEW_IMAGE
          imagePullPolicy: IfNotPresent
          command: [ipam, downgrade, --to, OLD_VERSION, --yes]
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
      containers:
        - name: ipam
          image: OLD_IMAGE
