# Unit tests for `promtool test rules`: input that must raise each alert, and input that must not.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="ipam", instance="a"}', values: "1x10 0x10" }
      - { series: 'up{job="ipam", instance="b"}', values: "1x20" }
      - { series: 'up{job="other", instance="c"}', values: "0x20" }
      - { series: 'raft_leader{job="ipam", instance="a"}', values: "1x10 _x10" }
      - { series: 'raft_leader{job="ipam", instance="b"}', values: "0x11 1x9" }
      - { series: 'raft_disk_stalled{job="ipam", instance="b"}', values: "0x10 1x10" }
      - { series: 'peer_connected{job="ipam", instance="b", peer="1"}', values: "1x10 0x10" }
      - { series: 'raft_clock_skew_seconds{job="ipam", instance="b"}', values: "0.1x20" }
      - { series: 'ipam_clock_difference_seconds{job="ipam", instance="b"}', values: "0x10 -90x10" }
      - { series: 'ipam_other_cluster_nodes{job="ipam", instance="b"}', values: "0x10 1x10" }
    alert_rule_test:
      - { eval_time: 10m, alertname: IpamTwoClusters }
      - eval_time: 13m
        alertname: IpamTwoClusters
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: b }
            exp_annotations:
              summary: "b meets a second cluster that can hand out the same addresses; ipam cluster status names it"
              runbook: docs/operate/troubleshooting.md#other-alerts
      - { eval_time: 9m, alertname: IpamNodeDown }
      - eval_time: 13m
        alertname: IpamNodeDown
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: a }
            exp_annotations:
              summary: "a does not answer; the cluster goes on while most of its nodes do"
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - { eval_time: 20m, alertname: IpamNoLeader }
      - eval_time: 11m
        alertname: IpamDiskStalled
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: b }
            exp_annotations:
              summary: "The disk of b hangs; it has handed leadership over"
              runbook: docs/operate/troubleshooting.md#a-disk-is-full-or-fails
      - { eval_time: 13m, alertname: IpamPeerUnreachable }
      - eval_time: 17m
        alertname: IpamPeerUnreachable
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: b, peer: 1 }
            exp_annotations:
              summary: b does not reach node 1
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - { eval_time: 10m, alertname: IpamClocksDiffer }
      - eval_time: 17m
        alertname: IpamClocksDiffer
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: b }
            exp_annotations:
              summary: "Clocks of the nodes are wrong; do all of them have a time server?"
              runbook: docs/operate/troubleshooting.md#other-alerts

  - interval: 1m
    input_series:
      - { series: 'raft_leader{job="ipam", instance="a"}', values: "0x20" }
      - { series: 'raft_leader{job="ipam", instance="b"}', values: "0x20" }
      - { series: 'http_requests_total{job="ipam", route="/api/v1/allocations", status="503"}', values: "0+2x20" }
      - { series: 'http_requests_total{job="ipam", route="/api/v1/allocations", status="201"}', values: "0+98x20" }
      - { series: 'ipam_state_hash_mismatches_total{job="ipam", instance="a"}', values: "0x10 1x10" }
      - { series: 'ipam_state_comparison_failures{job="ipam", instance="a"}', values: "2x10 3x10" }
      - { series: 'ipam_search_index_failed{job="ipam", instance="a"}', values: "1x20" }
      - { series: 'ipam_ledger_failures_total{job="ipam", instance="a"}', values: "0x10 1x10" }
      - { series: 'raft_peer_lag_entries{job="ipam", instance="a", peer="2"}', values: "20000x20" }
      - { series: 'raft_elections_total{job="ipam", instance="a"}', values: "0+1x20" }
      - { series: 'raft_snapshots_failed_total{job="ipam", instance="a"}', values: "0+1x20" }
      - { series: 'raft_log_write_seconds_bucket{job="ipam", instance="a", le="0.25"}', values: "0+90x20" }
      - { series: 'raft_log_write_seconds_bucket{job="ipam", instance="a", le="0.5"}', values: "0+100x20" }
      - { series: 'raft_log_write_seconds_bucket{job="ipam", instance="a", le="+Inf"}', values: "0+100x20" }
    alert_rule_test:
      - eval_time: 2m
        alertname: IpamNoLeader
        exp_alerts:
          - exp_labels: { severity: page, job: ipam }
            exp_annotations:
              summary: "No node leads, so nothing can be written. /readyz of the nodes says why"
              runbook: docs/operate/troubleshooting.md#no-leader
      - eval_time: 15m
        alertname: IpamErrors
        exp_alerts:
          - exp_labels: { severity: page, job: ipam }
            exp_annotations:
              summary: "2% of the clients' requests end in a 5xx"
              runbook: docs/operate/troubleshooting.md#requests-get-503
      - eval_time: 6m
        alertname: IpamSearchIndexFailed
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: "The search index of a has failed; /readyz says why"
              runbook: docs/operate/troubleshooting.md#search-fails
      - { eval_time: 9m, alertname: IpamComparisonFailing }
      - eval_time: 12m
        alertname: IpamComparisonFailing
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: State comparisons keep failing to finish on a
              runbook: docs/operate/troubleshooting.md#state-comparisons-do-not-finish
      - { eval_time: 9m, alertname: IpamRuleFailed }
      - eval_time: 12m
        alertname: IpamRuleFailed
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: "A command met a bug on a; the log has the stack"
              runbook: docs/operate/troubleshooting.md#a-command-meets-a-bug
      - { eval_time: 9m, alertname: IpamStatesDiffer }
      - eval_time: 12m
        alertname: IpamStatesDiffer
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: a }
            exp_annotations:
              summary: "a found a node with another state or history; the log names it"
              runbook: docs/operate/troubleshooting.md#a-node-takes-itself-out
      - eval_time: 6m
        alertname: IpamNodeBehind
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a, peer: 2 }
            exp_annotations:
              summary: Node 2 is 20000 entries behind and does not catch up
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - eval_time: 15m
        alertname: IpamManyElections
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: "The leader changes again and again; look at network, disks and processors"
              runbook: docs/operate/troubleshooting.md#the-leader-keeps-changing
      - eval_time: 15m
        alertname: IpamSnapshotsFail
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: a cannot bring its state to another node; the log says why
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - eval_time: 15m
        alertname: IpamDiskSlow
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: One of 100 writes to the log of a takes 475ms
              runbook: docs/operate/troubleshooting.md#a-disk-is-full-or-fails

  # A third node comes up after 10 minutes, with a slow disk and a broken link.
  - interval: 1m
    input_series:
      - { series: 'ipam_failures_tolerated{job="ipam", instance="a", role="leader"}', values: "0x20" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="2"}', values: "1x20" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="3"}', values: "0x10 1x10" }
      - { series: 'raft_disk_slow{job="ipam", instance="c"}', values: "0x10 1x10" }
    alert_rule_test:
      - { eval_time: 10m, alertname: IpamNoRedundancy }
      - { eval_time: 10m, alertname: IpamDiskKeepsStalling }
      - eval_time: 17m
        alertname: IpamNoRedundancy
        exp_alerts:
          - exp_labels: { severity: page, job: ipam }
            exp_annotations:
              summary: At least three nodes are up, but one more failure can stop the cluster; see ipam cluster status --links
              runbook: docs/operate/troubleshooting.md#a-link-between-nodes-is-down
      - eval_time: 17m
        alertname: IpamDiskKeepsStalling
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: c }
            exp_annotations:
              summary: The disk of c stalls repeatedly
              runbook: docs/operate/troubleshooting.md#a-disk-is-slow

  # One backup after 10 hours, by a node that then restarts. Test time starts at 0.
  - interval: 10m
    input_series:
      - { series: 'http_backup_sent_timestamp_seconds{job="ipam", instance="a"}', values: "0x60 36000x5 0x400" }
      - { series: 'http_backup_sent_timestamp_seconds{job="ipam", instance="b"}', values: "0x466" }
    alert_rule_test:
      - { eval_time: 35h, alertname: IpamNoBackup }
      - eval_time: 38h
        alertname: IpamNoBackup
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam }
            exp_annotations:
              summary: No backup was taken for more than a day
              runbook: docs/operate/troubleshooting.md#other-alerts

  - interval: 1m
    input_series:
      - { series: 'ipam_data_unconfirmed{job="ipam", instance="a"}', values: "1x60 0x1540" }
      - { series: 'ipam_effects_off{job="ipam", instance="a"}', values: "1x1600" }
      - { series: 'ipam_mails_waiting{job="ipam", instance="a"}', values: "0x120 3x1480" }
    alert_rule_test:
      - { eval_time: 20m, alertname: IpamDataUnconfirmed }
      - eval_time: 40m
        alertname: IpamDataUnconfirmed
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: a }
            exp_annotations:
              summary: "Automatic allocation waits after a restore or a recovery; record what is missing, and run `ipam cluster confirm-data`"
              runbook: docs/operate/troubleshooting.md#other-alerts
      - { eval_time: 23h, alertname: IpamEffectsOff }
      - eval_time: 25h
        alertname: IpamEffectsOff
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: "No lease has ended since the restore; `ipam effects on` when you have looked"
              runbook: docs/operate/troubleshooting.md#other-alerts
      - { eval_time: 2h, alertname: IpamMailsWait }
      - eval_time: 3h
        alertname: IpamMailsWait
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: The mail server does not accept alert mails; the leader's log says why
              runbook: docs/operate/troubleshooting.md#other-alerts

  - name: Two nodes report the same stopped import source
    interval: 1m
    input_series:
      - { series: 'ipam_sources_overdue{job="ipam", instance="a"}', values: "0x10 1x10" }
      - { series: 'ipam_sources_overdue{job="ipam", instance="b"}', values: "0x10 1x10" }
    alert_rule_test:
      - { eval_time: 12m, alertname: IpamSourceStopped }
      - eval_time: 18m
        alertname: IpamSourceStopped
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam }
            exp_annotations:
              summary: An import source has stopped running or keeps failing; see ipam source list
              runbook: docs/operate/troubleshooting.md#other-alerts

  - name: DNS is cut off for a moment, then for long
    interval: 1m
    input_series:
      - { series: 'ipam_dns_cut_off{job="ipam", instance="a"}', values: "0 1 1 0x7 1x10" }
    alert_rule_test:
      - { eval_time: 2m, alertname: IpamDnsCutOff }
      - eval_time: 20m
        alertname: IpamDnsCutOff
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a }
            exp_annotations:
              summary: "This node reaches no majority, so its DNS answers are stale or SERVFAIL"
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind

  - name: a scope gets into trouble and out of it; another has no ranges
    interval: 1m
    input_series:
      - { series: 'ipam_dhcp_scope_size{job="ipam", instance="a", network="10.0.0.0/24"}', values: "20x80" }
      - { series: 'ipam_dhcp_scope_free{job="ipam", instance="a", network="10.0.0.0/24"}', values: "9x10 0x30 9x40" }
      - { series: 'ipam_dhcp_scope_free{job="ipam", instance="b", network="10.0.0.0/24"}', values: "9x10 0x30 9x40" }
      - { series: 'ipam_dhcp_scope_nearly_full{job="ipam", instance="a", network="10.0.0.0/24"}', values: "0x10 1x30 0x40" }
      - { series: 'ipam_dhcp_scope_unsure{job="ipam", instance="a", network="10.0.0.0/24"}', values: "0x10 1x30 0x40" }
      - { series: 'ipam_dhcp_scope_all_answer{job="ipam", instance="a", network="10.0.0.0/24"}', values: "0x10 1x30 0x40" }
      - { series: 'ipam_dhcp_scope_size{job="ipam", instance="a", network="10.0.1.0/24"}', values: "0x80" }
      - { series: 'ipam_dhcp_scope_free{job="ipam", instance="a", network="10.0.1.0/24"}', values: "0x80" }
    alert_rule_test:
      - { eval_time: 11m, alertname: IpamScopeFull }
      - eval_time: 35m
        alertname: IpamScopeFull
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "The DHCP scope 10.0.0.0/24 has no free address, so new clients get none"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - { eval_time: 50m, alertname: IpamScopeFull }
      - { eval_time: 11m, alertname: IpamScopeNearlyFull }
      - eval_time: 35m
        alertname: IpamScopeNearlyFull
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "The DHCP scope 10.0.0.0/24 is nearly full; add a range or shorten the lease time"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - { eval_time: 50m, alertname: IpamScopeNearlyFull }
      - { eval_time: 11m, alertname: IpamScopeUnsure }
      - eval_time: 35m
        alertname: IpamScopeUnsure
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "The DHCP scope 10.0.0.0/24 may have lost leases, so new clients get only probed addresses; see `ipam dhcp show`"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - { eval_time: 50m, alertname: IpamScopeUnsure }
      - { eval_time: 11m, alertname: IpamScopeAllAnswer }
      - eval_time: 35m
        alertname: IpamScopeAllAnswer
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "Every probed address of the DHCP scope 10.0.0.0/24 answers; look for proxy ARP or a firewall that answers pings, or use ipam dhcp set --no-ping-check"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - { eval_time: 50m, alertname: IpamScopeAllAnswer }

  # Node b is cut off, and finds nothing served. From minute 10 the leader agrees, and from minute 20 there is none.
  - interval: 1m
    input_series:
      - { series: 'raft_leader{job="ipam", instance="a"}', values: "1x20 0x10" }
      - { series: 'raft_leader{job="ipam", instance="b"}', values: "0x30" }
      - { series: 'ipam_dhcp_scope_size{job="ipam", instance="a", network="10.0.0.0/24"}', values: "40x30" }
      - { series: 'ipam_dhcp_scope_served{job="ipam", instance="a", network="10.0.0.0/24"}', values: "1x10 0x20" }
      - { series: 'ipam_dhcp_scope_served{job="ipam", instance="b", network="10.0.0.0/24"}', values: "0x30" }
    alert_rule_test:
      - { eval_time: 10m, alertname: IpamScopeNotServed }
      - eval_time: 15m
        alertname: IpamScopeNotServed
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "No node serves the DHCP scope 10.0.0.0/24; `ipam dhcp show` says why"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address
      - { eval_time: 15m, alertname: IpamDhcpStopped }
      - { eval_time: 25m, alertname: IpamScopeNotServed }
      - eval_time: 25m
        alertname: IpamDhcpStopped
        exp_alerts:
          - exp_labels: { severity: page, job: ipam }
            exp_annotations:
              summary: DHCP has stopped, as no node has a majority. Clients keep their addresses until their leases end
              runbook: docs/operate/troubleshooting.md#no-leader

  # Without a scope, DHCP cannot stop.
  - interval: 1m
    input_series:
      - { series: 'raft_leader{job="ipam", instance="a"}', values: "0x10" }
    alert_rule_test:
      - { eval_time: 10m, alertname: IpamDhcpStopped }
  # Node a is the only voter. Of the non-voters, b (node 2) is down and c has stale DHCP figures.
  - interval: 1m
    input_series:
      - { series: 'up{job="ipam", instance="a"}', values: "1x60" }
      - { series: 'up{job="ipam", instance="b"}', values: "1x5 0x55" }
      - { series: 'ipam_non_voter{job="ipam", instance="a"}', values: "0x60" }
      - { series: 'ipam_non_voter{job="ipam", instance="b"}', values: "1x5 stale" }
      - { series: 'ipam_non_voter{job="ipam", instance="c"}', values: "1x60" }
      - { series: 'ipam_failures_tolerated{job="ipam", instance="a"}', values: "0x60" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="3"}', values: "1x60" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="3"}', values: "1x60" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="4"}', values: "1x60" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="4"}', values: "1x60" }
      - { series: 'peer_connected{job="ipam", instance="a", peer="2"}', values: "0x60" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="2"}', values: "1x60" }
      - { series: 'ipam_dhcp_scope_nearly_full{job="ipam", instance="a", network="10.0.0.0/24"}', values: "1x60" }
      - { series: 'peer_connected{job="ipam", instance="c", peer="2"}', values: "0x60" }
      - { series: 'peer_non_voter{job="ipam", instance="c", peer="2"}', values: "1x60" }
      - { series: 'ipam_dhcp_scope_nearly_full{job="ipam", instance="c", network="10.0.0.0/24"}', values: "0x60" }
    alert_rule_test:
      - { eval_time: 50m, alertname: IpamNodeDown }
      - { eval_time: 50m, alertname: IpamNoRedundancy }
      - eval_time: 50m
        alertname: IpamNonVoterDown
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: b }
            exp_annotations:
              summary: "The non-voting node b does not answer; the quorum is not affected"
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - eval_time: 50m
        alertname: IpamPeerUnreachable
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a, peer: "2" }
            exp_annotations:
              summary: "a does not reach node 2"
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - eval_time: 50m
        alertname: IpamScopeNearlyFull
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, network: 10.0.0.0/24 }
            exp_annotations:
              summary: "The DHCP scope 10.0.0.0/24 is nearly full; add a range or shorten the lease time"
              runbook: docs/operate/troubleshooting.md#a-client-gets-no-address

  # Service discovery loses all targets.
  - interval: 1m
    input_series:
      - { series: 'up{job="ipam", instance="a"}', values: "1x10 stale" }
      - { series: 'up{job="other", instance="c"}', values: "1x20" }
    alert_rule_test:
      - { eval_time: 14m, alertname: IpamNoTargets }
      - eval_time: 17m
        alertname: IpamNoTargets
        exp_alerts:
          - exp_labels: { severity: page, job: ipam }
            exp_annotations:
              summary: Prometheus finds no node to scrape; check that the nodes exist and that the job is named ipam
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind

  # Node 2 is a stuck voter, node 3 is down, node 4 is a stuck non-voter, and node 5 is healthy.
  - interval: 1m
    input_series:
      - { series: 'raft_peer_can_store{job="ipam", instance="a", peer="2"}', values: "1x4 0x15" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="2"}', values: "1x20" }
      - { series: 'raft_peer_log_wait_seconds{job="ipam", instance="a", peer="2"}', values: "0x4 30x15" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="2"}', values: "0x20" }
      - { series: 'raft_peer_can_store{job="ipam", instance="a", peer="3"}', values: "0x20" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="3"}', values: "0x20" }
      - { series: 'raft_peer_log_wait_seconds{job="ipam", instance="a", peer="3"}', values: "30x20" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="3"}', values: "0x20" }
      - { series: 'raft_peer_can_store{job="ipam", instance="a", peer="4"}', values: "0x20" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="4"}', values: "1x20" }
      - { series: 'raft_peer_log_wait_seconds{job="ipam", instance="a", peer="4"}', values: "30x20" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="4"}', values: "1x20" }
      - { series: 'raft_peer_can_store{job="ipam", instance="a", peer="5"}', values: "1x20" }
      - { series: 'raft_peer_active{job="ipam", instance="a", peer="5"}', values: "1x20" }
      - { series: 'raft_peer_log_wait_seconds{job="ipam", instance="a", peer="5"}', values: "2x20" }
      - { series: 'peer_non_voter{job="ipam", instance="a", peer="5"}', values: "0x20" }
    alert_rule_test:
      - { eval_time: 6m, alertname: IpamNodeStuck }
      - eval_time: 8m
        alertname: IpamNodeStuck
        exp_alerts:
          - exp_labels: { severity: page, job: ipam, instance: a, peer: 2 }
            exp_annotations:
              summary: Node 2 answers but cannot store entries, so the quorum cannot rely on it
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - { eval_time: 9m, alertname: IpamReplicationDelayed }
      - eval_time: 12m
        alertname: IpamReplicationDelayed
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a, peer: 4 }
            exp_annotations:
              summary: An entry has waited 30s for node 4; check its disk and its link to the leader
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind

  # Node 2 stays stalled, and node 3 recovers at once.
  - interval: 1m
    input_series:
      - { series: 'raft_peer_stalled{job="ipam", instance="a", peer="2"}', values: "0 1x5" }
      - { series: 'raft_peer_stalled{job="ipam", instance="a", peer="3"}', values: "0 1 0x4" }
    alert_rule_test:
      - { eval_time: 1m, alertname: IpamNodeStalled }
      - eval_time: 2m
        alertname: IpamNodeStalled
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: a, peer: 2 }
            exp_annotations:
              summary: The main thread of node 2 is stalled, so it answers no requests
              runbook: docs/operate/troubleshooting.md#a-node-is-stalled

  # Node b cannot serve from the start. After ten minutes the cluster has no leader, so no node can.
  - interval: 1m
    input_series:
      - { series: 'raft_leader{job="ipam", instance="a"}', values: "1x9 0x10" }
      - { series: 'ipam_can_serve{job="ipam", instance="a"}', values: "1x9 0x10" }
      - { series: 'ipam_can_serve{job="ipam", instance="b"}', values: "0x20" }
    alert_rule_test:
      - eval_time: 6m
        alertname: IpamNodeNotServing
        exp_alerts:
          - exp_labels: { severity: ticket, job: ipam, instance: b }
            exp_annotations:
              summary: b runs, but cannot serve requests; its /readyz says why
              runbook: docs/operate/troubleshooting.md#a-node-is-unreachable-or-behind
      - { eval_time: 18m, alertname: IpamNodeNotServing }

  # The push to dc1 stops after ten minutes. The push to dc2 works, but a conflict remains.
  - interval: 1m
    input_series:
      - { series: 'ipam_dns_push_last_success_timestamp_seconds{job="node", server="dc1"}', values: "0+60x10 600x60" }
      - { series: 'ipam_dns_push_last_success_timestamp_seconds{job="node", server="dc2"}', values: "0+60x70" }
      - { series: 'ipam_dns_push_conflicts{job="node", server="dc1"}', values: "1x5 0x65" }
      - { series: 'ipam_dns_push_conflicts{job="node", server="dc2"}', values: "1x70" }
    alert_rule_test:
      - { eval_time: 24m, alertname: IpamDnsPushFailing }
      - eval_time: 27m
        alertname: IpamDnsPushFailing
        exp_alerts:
          - exp_labels: { severity: ticket, job: node, server: dc1 }
            exp_annotations:
              summary: Host names do not reach the DNS server dc1; see journalctl -u ipam-dns-push
              runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
      - { eval_time: 59m, alertname: IpamDnsPushConflicts }
      - eval_time: 62m
        alertname: IpamDnsPushConflicts
        exp_alerts:
          - exp_labels: { severity: ticket, job: node, server: dc2 }
            exp_annotations:
              summary: Some names that ipam publishes cannot be pushed to the DNS server dc2
              runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server

  # The push to dc1 loses its state. At dc2, Windows machines register more and more names themselves.
  - interval: 1m
    input_series:
      - { series: 'ipam_dns_push_owned_sets{server="dc1"}', values: "88x10 0+1x30" }
      - { series: 'ipam_dns_push_unowned_sets{server="dc1"}', values: "0x10 88x30" }
      - { series: 'ipam_dns_push_owned_sets{server="dc2"}', values: "88x40" }
      - { series: 'ipam_dns_push_unowned_sets{server="dc2"}', values: "200+5x40" }
    alert_rule_test:
      - eval_time: 30m
        alertname: IpamDnsPushLostRecords
        exp_alerts:
          - exp_labels: { severity: ticket, server: dc1 }
            exp_annotations:
              summary: The push to dc1 no longer owns its records, so they will not follow their hosts
              runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server

  # Two machines push one zone. The service for another zone has moved, and has left its old metrics file behind.
  - interval: 1m
    input_series:
      - { series: 'ipam_dns_push_last_success_timestamp_seconds{instance="a", server="dc1"}', values: "0+60x40" }
      - { series: 'ipam_dns_push_last_success_timestamp_seconds{instance="b", server="dc1"}', values: "0+60x40" }
      - { series: 'ipam_dns_push_last_success_timestamp_seconds{instance="old", server="dc1"}', values: "0x40" }
      - { series: 'ipam_dns_push_zone_info{instance="a", server="dc1", zone="corp.example"}', values: "1x40" }
      - { series: 'ipam_dns_push_zone_info{instance="b", server="dc1", zone="corp.example"}', values: "1x40" }
      - { series: 'ipam_dns_push_zone_info{instance="a", server="dc1", zone="lab.example"}', values: "1x40" }
      - { series: 'ipam_dns_push_zone_info{instance="old", server="dc1", zone="lab.example"}', values: "1x40" }
    alert_rule_test:
      - eval_time: 20m
        alertname: IpamDnsPushRunsTwice
        exp_alerts:
          - exp_labels: { severity: ticket, server: dc1, zone: corp.example }
            exp_annotations:
              summary: Several services push corp.example to dc1, and each owns only some of the records
              runbook: docs/operate/troubleshooting.md#names-do-not-reach-another-dns-server
