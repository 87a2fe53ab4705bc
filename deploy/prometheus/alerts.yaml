# Severity page: clients are being refused, or one more failure would cause an outage. Severity ticket: fix within days.
# `runbook` is the section of the manual that says what to do.
groups:
  - name: ipam
    rules:
      # A node that is down reports nothing, so its last report tells whether it is a non-voter.
      - alert: IpamNodeDown
        expr: up{job="ipam"} == 0 unless on (job, instance) last_over_time(ipam_non_voter{job="ipam"}[30d]) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} does not answer; the cluster goes on while most of its nodes do"
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      # With service discovery, a node that is gone has no `up` series, so no other rule would fire.
      - alert: IpamNoTargets
        expr: absent(up{job="ipam"})
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Prometheus finds no node to scrape; check that the nodes exist and that the job is named ipam
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - alert: IpamNonVoterDown
        expr: up{job="ipam"} == 0 and on (job, instance) last_over_time(ipam_non_voter{job="ipam"}[30d]) == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The non-voting node {{ $labels.instance }} does not answer; the quorum is not affected"
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - alert: IpamNoLeader
        expr: sum by (job) (raft_leader{job="ipam"}) != 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No node leads, so nothing can be written. /readyz of the nodes says why
          runbook: docs/operate/troubleshooting.md#no-leader
      - alert: IpamTwoClusters
        expr: ipam_other_cluster_nodes{job="ipam"} > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} meets a second cluster that can hand out the same addresses; ipam cluster status names it"
          runbook: docs/operate/troubleshooting.md#other-alerts
      # Health checks and scrapes are left out: a balancer sends so many that they would hide the clients' errors.
      - alert: IpamErrors
        expr: |
          sum by (job) (rate(http_requests_total{job="ipam", status=~"5..", route!~"/livez|/readyz|/metrics|/health|/api/health|/api/v1/health"}[5m]))
            / sum by (job) (rate(http_requests_total{job="ipam", route!~"/livez|/readyz|/metrics|/health|/api/health|/api/v1/health"}[5m])) > 0.01
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the clients' requests end in a 5xx"
          runbook: docs/operate/troubleshooting.md#requests-get-503
      - alert: IpamDiskStalled
        expr: raft_disk_stalled{job="ipam"} == 1
        labels: { severity: page }
        annotations:
          summary: The disk of {{ $labels.instance }} hangs; it has handed leadership over
          runbook: docs/operate/troubleshooting.md#a-disk-is-full-or-fails
      - alert: IpamDiskKeepsStalling
        expr: raft_disk_slow{job="ipam"} == 1
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: The disk of {{ $labels.instance }} stalls repeatedly
          runbook: docs/operate/troubleshooting.md#a-disk-is-slow
      # Fewer than three voters never tolerate a failure, and IpamNodeDown reports a node that is missing.
      - alert: IpamNoRedundancy
        expr: min by (job) (ipam_failures_tolerated{job="ipam"}) == 0 and sum by (job) (raft_peer_active{job="ipam"} unless peer_non_voter{job="ipam"} == 1) >= 2
        for: 5m
        labels: { severity: page }
        annotations:
          summary: At least three nodes are up, but one more failure can stop the cluster; see ipam cluster status --links
          runbook: docs/operate/troubleshooting.md#a-link-between-nodes-is-down
      - alert: IpamStatesDiffer
        expr: increase(ipam_state_hash_mismatches_total{job="ipam"}[1h]) > 0 or ipam_history_conflicts_total{job="ipam"} > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} found a node with another state or history; the log names it"
          runbook: docs/operate/troubleshooting.md#a-node-takes-itself-out
      - alert: IpamComparisonFailing
        expr: ipam_state_comparison_failures{job="ipam"} >= 3
        labels: { severity: ticket }
        annotations:
          summary: State comparisons keep failing to finish on {{ $labels.instance }}
          runbook: docs/operate/troubleshooting.md#state-comparisons-do-not-finish
      - alert: IpamRuleFailed
        expr: increase(ipam_ledger_failures_total{job="ipam"}[1h]) > 0 or ipam_ledger_rows_set_aside{job="ipam"} > 0
        labels: { severity: ticket }
        annotations:
          summary: "A command met a bug on {{ $labels.instance }}; the log has the stack"
          runbook: docs/operate/troubleshooting.md#a-command-meets-a-bug
      - alert: IpamSearchIndexFailed
        expr: ipam_search_index_failed{job="ipam"} == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: The search index of {{ $labels.instance }} has failed; /readyz says why
          runbook: docs/operate/troubleshooting.md#search-fails
      - alert: IpamNodeBehind
        expr: raft_peer_lag_entries{job="ipam"} > 10000
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.peer }} is {{ $value }} entries behind and does not catch up
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      # This rule and IpamReplicationDelayed leave out a node that does not answer, which IpamNodeDown reports.
      - alert: IpamNodeStuck
        expr: raft_peer_can_store{job="ipam"} == 0 and raft_peer_active{job="ipam"} == 1 unless peer_non_voter{job="ipam"} == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Node {{ $labels.peer }} answers but cannot store entries, so the quorum cannot rely on it
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      # A stalled node serves no metrics, so IpamNodeDown or IpamNonVoterDown fires too. This rule gives the cause.
      - alert: IpamNodeStalled
        expr: raft_peer_stalled{job="ipam"} == 1
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: The main thread of node {{ $labels.peer }} is stalled, so it answers no requests
          runbook: docs/operate/troubleshooting.md#a-node-is-stalled
      # Without a leader no node can serve, which IpamNoLeader reports.
      - alert: IpamNodeNotServing
        expr: ipam_can_serve{job="ipam"} == 0 and on (job) sum by (job) (raft_leader{job="ipam"}) == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} runs, but cannot serve requests; its /readyz says why"
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - alert: IpamReplicationDelayed
        expr: raft_peer_log_wait_seconds{job="ipam"} > 10 and raft_peer_active{job="ipam"} == 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: An entry has waited {{ $value | humanizeDuration }} for node {{ $labels.peer }}; check its disk and its link to the leader
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      # Non-voters do not need to reach each other.
      - alert: IpamPeerUnreachable
        expr: peer_connected{job="ipam"} == 0 unless (peer_non_voter{job="ipam"} == 1 and on (job, instance) ipam_non_voter{job="ipam"} == 1)
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} does not reach node {{ $labels.peer }}"
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - alert: IpamDiskSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(raft_log_write_seconds_bucket{job="ipam"}[5m]))) > 0.25
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: One of 100 writes to the log of {{ $labels.instance }} takes {{ $value | humanizeDuration }}
          runbook: docs/operate/troubleshooting.md#a-disk-is-full-or-fails
      - alert: IpamManyElections
        expr: increase(raft_elections_total{job="ipam"}[10m]) > 3
        labels: { severity: ticket }
        annotations:
          summary: The leader changes again and again; look at network, disks and processors
          runbook: docs/operate/troubleshooting.md#the-leader-keeps-changing
      - alert: IpamSnapshotsFail
        expr: increase(raft_snapshots_failed_total{job="ipam"}[10m]) > 5
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot bring its state to another node; the log says why"
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - alert: IpamClocksDiffer
        expr: abs(ipam_clock_difference_seconds{job="ipam"}) > 60 or raft_clock_skew_seconds{job="ipam"} > 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Clocks of the nodes are wrong; do all of them have a time server?
          runbook: docs/operate/troubleshooting.md#other-alerts
      # A restart resets this metric on the node, so look back through Prometheus's history.
      - alert: IpamNoBackup
        expr: time() - max by (job) (max_over_time(http_backup_sent_timestamp_seconds{job="ipam"}[2d])) > 26 * 3600
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: No backup was taken for more than a day
          runbook: docs/operate/troubleshooting.md#other-alerts
      - alert: IpamDataUnconfirmed
        expr: ipam_data_unconfirmed{job="ipam"} == 1
        for: 30m
        labels: { severity: page }
        annotations:
          summary: Automatic allocation waits after a restore or a recovery; record what is missing, and run `ipam cluster confirm-data`
          runbook: docs/operate/troubleshooting.md#other-alerts
      - alert: IpamEffectsOff
        expr: ipam_effects_off{job="ipam"} == 1
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: No lease has ended since the restore; `ipam effects on` when you have looked
          runbook: docs/operate/troubleshooting.md#other-alerts
      - alert: IpamMailsWait
        expr: ipam_mails_waiting{job="ipam"} > 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: The mail server does not accept alert mails; the leader's log says why
          runbook: docs/operate/troubleshooting.md#other-alerts
      - alert: IpamSourceStopped
        expr: max by (job) (ipam_sources_overdue{job="ipam"}) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: An import source has stopped running or keeps failing; see ipam source list
          runbook: docs/operate/troubleshooting.md#other-alerts
      - alert: IpamDnsCutOff
        expr: ipam_dns_cut_off{job="ipam"} == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: This node reaches no majority, so its DNS answers are stale or SERVFAIL
          runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      # The cluster cannot mail this itself: an alert of its own needs the majority too.
      - alert: IpamDhcpStopped
        expr: count by (job) (ipam_dhcp_scope_size{job="ipam"}) > 0 and sum by (job) (raft_leader{job="ipam"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: DHCP has stopped, as no node has a majority. Clients keep their addresses until their leases end
          runbook: docs/operate/troubleshooting.md#no-leader
      # As the leader sees it: a node that is cut off finds no scope served.
      - alert: IpamScopeNotServed
        expr: max by (job, network) (ipam_dhcp_scope_served{job="ipam"} and on (job, instance) raft_leader{job="ipam"} == 1) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No node serves the DHCP scope {{ $labels.network }}; `ipam dhcp show` says why"
          runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      # Every node has the figures of every scope. One that is cut off has old ones, so all voters must agree.
      # Non-voters are left out, because a branch that is cut off for days would suppress these alerts.
      - alert: IpamScopeFull
        expr: max by (job, network) (ipam_dhcp_scope_free{job="ipam"} unless on (job, instance) ipam_non_voter{job="ipam"} == 1) == 0 and max by (job, network) (ipam_dhcp_scope_size{job="ipam"}) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "The DHCP scope {{ $labels.network }} has no free address, so new clients get none"
          runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - alert: IpamScopeNearlyFull
        expr: min by (job, network) (ipam_dhcp_scope_nearly_full{job="ipam"} unless on (job, instance) ipam_non_voter{job="ipam"} == 1) == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The DHCP scope {{ $labels.network }} is nearly full; add a range or shorten the lease time"
          runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - alert: IpamScopeUnsure
        expr: min by (job, network) (ipam_dhcp_scope_unsure{job="ipam"} unless on (job, instance) ipam_non_voter{job="ipam"} == 1) == 1
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "The DHCP scope {{ $labels.network }} may have lost leases, so new clients get only probed addresses; see `ipam dhcp show`"
          runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - alert: IpamScopeAllAnswer
        expr: min by (job, network) (ipam_dhcp_scope_all_answer{job="ipam"} unless on (job, instance) ipam_non_voter{job="ipam"} == 1) == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Every probed address of the DHCP scope {{ $labels.network }} answers; look for proxy ARP or a firewall that answers pings, or use ipam dhcp set --no-ping-check"
          runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      # `ipam zone push --metrics-file` writes these metrics for node_exporter, so they have that program's job.
      - alert: IpamDnsPushFailing
        expr: time() - ipam_dns_push_last_success_timestamp_seconds > 600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Host names do not reach the DNS server {{ $labels.server }}; see journalctl -u ipam-dns-push"
          runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
      - alert: IpamDnsPushConflicts
        expr: ipam_dns_push_conflicts > 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "Some names that ipam publishes cannot be pushed to the DNS server {{ $labels.server }}"
          runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
      # Windows machines register their own names, so unowned sets count only if owned ones have gone at the same time.
      - alert: IpamDnsPushLostRecords
        expr: >-
          ipam_dns_push_unowned_sets > min_over_time(ipam_dns_push_unowned_sets[1d])
          and ipam_dns_push_owned_sets < 0.5 * max_over_time(ipam_dns_push_owned_sets[1d])
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The push to {{ $labels.server }} no longer owns its records, so they will not follow their hosts"
          runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
      - alert: IpamDnsPushRunsTwice
        expr: >-
          count by (server, zone) (ipam_dns_push_zone_info
          and ignoring (zone) (time() - ipam_dns_push_last_success_timestamp_seconds < 600)) > 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Several services push {{ $labels.zone }} to {{ $labels.server }}, and each owns only some of the records"
          runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
