# Has the pods of ipam.yaml answer DNS: kubectl patch statefulset ipam --patch-file ipam-dns.patch.yaml && ./update-pods
spec:
  template:
    spec:
      containers:
        - name: ipam
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            # The option takes no 0.0.0.0. Where pods have IPv6 addresses: "[$(POD_IP)]:5300"
            - { name: IPAM_DNS_LISTEN, value: "$(POD_IP):5300" }
