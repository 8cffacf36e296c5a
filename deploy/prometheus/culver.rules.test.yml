# promtool test rules culver.rules.test.yml
rule_files: [culver.rules.yml]
evaluation_interval: 1m
tests:
  # With G1, only the Old Gen has a limit: that of the heap. With the Serial collector, which Java uses on small machines,
  # each area has one of its own.
  - name: the heap is full only if its areas together are
    interval: 1m
    input_series:
      - {series: 'jvm_memory_used_bytes{instance="a", area="heap", id="G1 Eden Space"}', values: '300x40'}
      - {series: 'jvm_memory_used_bytes{instance="a", area="heap", id="G1 Old Gen"}', values: '300x20 700x20'}
      - {series: 'jvm_memory_max_bytes{instance="a", area="heap", id="G1 Eden Space"}', values: '-1x40'}
      - {series: 'jvm_memory_max_bytes{instance="a", area="heap", id="G1 Old Gen"}', values: '1000x40'}
      - {series: 'jvm_memory_used_bytes{instance="b", area="heap", id="Eden Space"}', values: '250x40'}
      - {series: 'jvm_memory_used_bytes{instance="b", area="heap", id="Tenured Gen"}', values: '500x40'}
      - {series: 'jvm_memory_max_bytes{instance="b", area="heap", id="Eden Space"}', values: '270x40'}
      - {series: 'jvm_memory_max_bytes{instance="b", area="heap", id="Tenured Gen"}', values: '680x40'}
    alert_rule_test:
      - {alertname: CulverHeapFull, eval_time: 20m, exp_alerts: []}
      - alertname: CulverHeapFull
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The heap of a is 90 % full
              runbook: docs/operating/repair.md#full-heap
  - name: evictions are usual, unless they replace all accounts within a minute
    interval: 1m
    input_series:
      - {series: 'culver_owner_accounts{instance="small"}', values: '300x50'}
      - {series: 'culver_owner_evictions_total{instance="small"}', values: '0+100x20 2000+1000x30'}
      - {series: 'culver_owner_accounts{instance="large"}', values: '20000x50'}
      - {series: 'culver_owner_evictions_total{instance="large"}', values: '0+5000x50'}
    alert_rule_test:
      - {alertname: CulverAccountsDoNotFit, eval_time: 30m, exp_alerts: []}
      - alertname: CulverAccountsDoNotFit
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, instance: small}
            exp_annotations:
              summary: Accounts stay in the memory of small for less than a minute
              runbook: docs/operating/repair.md#accounts-do-not-fit
  - name: an account that is too large is noticed at once
    interval: 1m
    input_series:
      - {series: 'culver_owner_too_large_total{instance="a"}', values: '0x10 1x30'}
    alert_rule_test:
      - {alertname: CulverAccountTooLarge, eval_time: 10m, exp_alerts: []}
      - alertname: CulverAccountTooLarge
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: An account is too large for the heap of a
              runbook: docs/operating/repair.md#account-too-large
  - name: a refused load is noticed at once
    interval: 1m
    input_series:
      - {series: 'culver_owner_loads_refused_total{instance="a"}', values: '0x10 1x30'}
    alert_rule_test:
      - {alertname: CulverLoadsRefused, eval_time: 10m, exp_alerts: []}
      - alertname: CulverLoadsRefused
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: Too many accounts wait to be loaded at a
              runbook: docs/operating/repair.md#accounts-do-not-fit
      - {alertname: CulverLoadsRefused, eval_time: 30m, exp_alerts: []}
  - name: refusals name their cause
    interval: 1m
    input_series:
      - {series: 'culver_limit_hits_total{instance="a", limit="slow-store"}', values: '0+60x10'}
      - {series: 'culver_limit_hits_total{instance="b", limit="overload"}', values: '0+60x10'}
      - {series: 'culver_limit_hits_total{instance="c", limit="hashing-wait"}', values: '0+60x10'}
      - {series: 'imap_limit_hits_total{instance="d", limit="connections"}', values: '0+60x10'}
      - {series: 'culver_limit_hits_total{instance="e", limit="filter-addresses"}', values: '0x4 1x5'}
    alert_rule_test:
      - {alertname: CulverFilterSendsToMany, eval_time: 4m, exp_alerts: []}
      - alertname: CulverFilterSendsToMany
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: e, limit: filter-addresses}
            exp_annotations:
              summary: "A user's filter has reached its limit of addresses at e"
              runbook: docs/integrating/sieve.md#if-a-filter-sends-to-too-many-addresses
      - alertname: CulverLoginsRefused
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: c, limit: hashing-wait}
            exp_annotations:
              summary: "c refuses logins: more passwords arrive than it can hash"
              runbook: docs/operating/repair.md#long-queues
      - alertname: CulverFrontEndFull
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: d, limit: connections}
            exp_annotations:
              summary: "d refuses connections: its heap has no room for more"
              runbook: docs/operating/repair.md#limits
      - alertname: CulverStoreSlow
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: Cassandra answers a too slowly, so calls are refused
              runbook: docs/operating/repair.md#slow-store
      - alertname: CulverOverloaded
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: b}
            exp_annotations:
              summary: b gets more calls than it can serve
              runbook: docs/operating/repair.md#overload
  - name: a store that fails is noticed within minutes, single failures are not
    interval: 1m
    input_series:
      - {series: 'rpc_seconds_count{instance="a", method="Fetch", result="OK"}', values: '0+600x40'}
      - {series: 'rpc_seconds_count{instance="a", method="Store", result="UNAVAILABLE"}', values: '0+1x20 20+600x20'}
    alert_rule_test:
      - {alertname: CulverStoreUnavailable, eval_time: 20m, exp_alerts: []}
      - alertname: CulverStoreUnavailable
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: More than a tenth of the calls at a fail
              runbook: docs/operating/repair.md#store-unavailable
  - name: writes that keep failing are noticed, a single failure is not
    interval: 1m
    input_series:
      - {series: 'culver_store_accepts_mail{instance="a"}', values: '1x4 0 1x4 0x10'}
      - {series: 'culver_writes_failing{instance="a", part="spool"}', values: '0x4 1 0x4 1x10'}
    alert_rule_test:
      - {alertname: CulverStoreTakesNoMail, eval_time: 6m, exp_alerts: []}
      - {alertname: CulverWritesFail, eval_time: 10m, exp_alerts: []}
      - alertname: CulverStoreTakesNoMail
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "The store of a cannot write, or its disk is full: run 'culver cluster check'"
              runbook: docs/operating/repair.md#failed-writes
      - alertname: CulverWritesFail
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, part: spool}
            exp_annotations:
              summary: Writes of the spool keep failing at a
              runbook: docs/operating/repair.md#failed-writes
  - name: a disk is nearly full with less than a tenth or 200 MB left
    interval: 1m
    input_series:
      - {series: 'disk_total_bytes{instance="large", path="/mail"}', values: '100e9x40'}
      - {series: 'disk_free_bytes{instance="large", path="/mail"}', values: '11e9x20 9e9x20'}
      - {series: 'disk_total_bytes{instance="small", path="/mail"}', values: '500e6x40'}
      - {series: 'disk_free_bytes{instance="small", path="/mail"}', values: '300e6x20 85e6x20'}
    alert_rule_test:
      - {alertname: CulverDiskNearlyFull, eval_time: 20m, exp_alerts: []}
      - alertname: CulverDiskNearlyFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, instance: large, path: /mail}
            exp_annotations:
              summary: The disk of /mail at large is nearly full
              runbook: docs/operating/repair.md#full-disk
          - exp_labels: {severity: critical, instance: small, path: /mail}
            exp_annotations:
              summary: The disk of /mail at small is nearly full
              runbook: docs/operating/repair.md#full-disk
  - name: the alarm comes before a volume of 2 GB refuses new mail, with 268 MB left
    interval: 1m
    input_series:
      - {series: 'disk_total_bytes{instance="a", path="/mail"}', values: '2e9x40'}
      - {series: 'disk_free_bytes{instance="a", path="/mail"}', values: '550e6x20 450e6x20'}
    alert_rule_test:
      - {alertname: CulverDiskNearlyFull, eval_time: 20m, exp_alerts: []}
      - alertname: CulverDiskNearlyFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, path: /mail}
            exp_annotations:
              summary: The disk of /mail at a is nearly full
              runbook: docs/operating/repair.md#full-disk
  - name: nodes that come and go every ten seconds raise an alarm, a rolling restart does not
    interval: 1m
    input_series:
      - {series: 'culver_route_losses_total{instance="a", service="mailbox"}', values: '0+1x20 26+6x20'}
    alert_rule_test:
      - {alertname: CulverNodesComeAndGo, eval_time: 20m, exp_alerts: []}
      - alertname: CulverNodesComeAndGo
        eval_time: 26m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, service: mailbox}
            exp_annotations:
              summary: "a keeps losing mailbox nodes: they restart or hang, or the network fails"
              runbook: docs/operating/repair.md#nodes-that-come-and-go
  - name: a receiver that is away for an hour raises an alarm, one that returns before does not
    interval: 1m
    input_series:
      - {series: 'culver_events_failing_receivers{instance="a"}', values: '1x70'}
      - {series: 'culver_events_failing_receivers{instance="b"}', values: '1x50 0x20'}
    alert_rule_test:
      - {alertname: CulverReceiverAway, eval_time: 45m, exp_alerts: []}
      - alertname: CulverReceiverAway
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: info, instance: a}
            exp_annotations:
              summary: A receiver does not take its events from a
              runbook: docs/integrating/events.md#when-a-receiver-is-away
  - name: events that wait for more than an hour raise an alarm
    interval: 1m
    input_series:
      - {series: 'culver_events_oldest_waiting_seconds{instance="a"}', values: '0+60x70'}
      - {series: 'culver_events_oldest_waiting_seconds{instance="b"}', values: '0+60x50 0x20'}
    alert_rule_test:
      - {alertname: CulverReceiverBehind, eval_time: 60m, exp_alerts: []}
      - alertname: CulverReceiverBehind
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: Events at a have waited for over an hour; they are lost after the retention
              runbook: docs/integrating/events.md#when-a-receiver-is-away
  - name: a rescue raises an alarm while it is due
    interval: 1m
    input_series:
      - {series: 'culver_site_rescues_due{job="culver", instance="a"}', values: '1x20 0x20'}
    alert_rule_test:
      - alertname: CulverRescueDue
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: A former primary may have mail that is not rescued
              runbook: docs/operating/site-lost.md#when-the-old-site-returns
      - {alertname: CulverRescueDue, eval_time: 30m, exp_alerts: []}
  - name: a standby raises alarms once it falls behind, leaves something out, or differs
    interval: 1m
    input_series:
      - {series: 'culver_site_lag_seconds{job="culver", instance="a"}', values: '2x20 700000x30'}
      - {series: 'culver_site_accounts_left_out{job="culver", instance="a"}', values: '0x10 1x40'}
      - {series: 'culver_site_differences_total{job="culver", instance="a"}', values: '0x20 1x30'}
    alert_rule_test:
      - {alertname: CulverStandbyBehind, eval_time: 19m, exp_alerts: []}
      - alertname: CulverStandbyBehind
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: The standby is more than five minutes behind
              runbook: docs/operating/standby.md#watch-it
      - {alertname: CulverStandbyFarBehind, eval_time: 19m, exp_alerts: []}
      - alertname: CulverStandbyFarBehind
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: critical, job: culver}
            exp_annotations:
              summary: The standby is a week behind
              runbook: docs/operating/standby.md#watch-it
      - {alertname: CulverStandbyLeavesOut, eval_time: 19m, exp_alerts: []}
      - alertname: CulverStandbyLeavesOut
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: The standby leaves out accounts or records
              runbook: docs/operating/standby.md#watch-it
      - {alertname: CulverSitesDiffered, eval_time: 19m, exp_alerts: []}
      - alertname: CulverSitesDiffered
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: The standby has found a difference that was not listed
              runbook: docs/operating/standby.md#watch-it

  - name: a missed backup raises one alarm for all nodes until the next backup, and none at all raises another
    interval: 4m
    input_series:
      - {series: 'culver_last_backup_timestamp_seconds{job="culver", instance="a"}', values: '60x570 136000x30'}
      - {series: 'culver_last_backup_timestamp_seconds{job="culver", instance="b"}', values: '60x600'}
      - {series: 'culver_last_backup_timestamp_seconds{job="new", instance="c"}', values: '0x600'}
    alert_rule_test:
      - {alertname: CulverBackupOld, eval_time: 35h, exp_alerts: []}
      - {alertname: CulverNoBackup, eval_time: 35h, exp_alerts: []}
      - alertname: CulverBackupOld
        eval_time: 37h
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: The last whole backup began more than 36 hours ago
              runbook: docs/operating/backup.md#when-backups-are-missing
      - alertname: CulverNoBackup
        eval_time: 37h
        exp_alerts:
          - exp_labels: {severity: info, job: new}
            exp_annotations:
              summary: The store has never been backed up to another disk
              runbook: docs/operating/backup.md#when-backups-are-missing
      - {alertname: CulverBackupOld, eval_time: 39h, exp_alerts: []}

  - name: refused pushes raise an alarm only if they are many, and a large share
    interval: 1m
    input_series:
      - {series: 'culver_pushes_total{job="culver", outcome="refused"}', values: '0+1x60'}
      - {series: 'culver_pushes_total{job="quiet", outcome="refused"}', values: '0x35 7x25'}
      - {series: 'culver_pushes_total{job="busy", outcome="refused"}', values: '0+10x60'}
      - {series: 'culver_pushes_total{job="busy", outcome="sent"}', values: '0+100x60'}
    alert_rule_test:
      - alertname: CulverPushesRefused
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: Push services refuse many pushes
              runbook: docs/reference/jmap.md#refused-pushes
  - name: CulverSingleReplica waits for 10m
    interval: 1m
    input_series:
      - {series: 'culver_cassandra_single_replica{job="culver"}', values: '1x20'}
    alert_rule_test:
      - {alertname: CulverSingleReplica, eval_time: 5m, exp_alerts: []}
      - alertname: CulverSingleReplica
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: "Cassandra keeps one replica on a ring of several nodes: one lost disk loses mail"
              runbook: docs/operating/cassandra.md#more-replicas
  - name: CulverUnknownRecipientsWait names the reason
    interval: 1m
    input_series:
      - {series: 'culver_unknown_recipients_wait{job="culver", reason="no_account"}', values: '1x10'}
      - {series: 'culver_unknown_recipients_wait{job="culver", reason="restore"}', values: '0x10'}
    alert_rule_test:
      - {alertname: CulverUnknownRecipientsWait, eval_time: 4m, exp_alerts: []}
      - alertname: CulverUnknownRecipientsWait
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver, reason: no_account}
            exp_annotations:
              summary: "Accounts may be missing, so mail for unknown addresses waits: no_account"
              runbook: docs/operating/backup.md#mail-for-unknown-addresses-waits

  - name: CulverStoreClosed waits for 1h
    interval: 1m
    input_series:
      - {series: 'culver_store_closed{job="culver"}', values: '1x70'}
    alert_rule_test:
      - {alertname: CulverStoreClosed, eval_time: 55m, exp_alerts: []}
      - alertname: CulverStoreClosed
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: "A restored store defers all logins and deliveries until it is adopted"
              runbook: docs/operating/backup.md#after-a-restore

  - name: CulverLongSuspension waits for 3d
    interval: 1m
    input_series:
      - {series: 'culver_suspended_domains{job="culver"}', values: '1x4330'}
    alert_rule_test:
      - {alertname: CulverLongSuspension, eval_time: 4315m, exp_alerts: []}
      - alertname: CulverLongSuspension
        eval_time: 4325m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: "A domain has been suspended for three days: its mail is stored, and not forwarded"
              runbook: docs/operating/domains.md#suspending-a-domain
  - name: CulverHoldReaddressed waits for 10m
    interval: 1m
    input_series:
      - {series: 'culver_holds_readdressed{job="culver"}', values: '1x20'}
    alert_rule_test:
      - {alertname: CulverHoldReaddressed, eval_time: 5m, exp_alerts: []}
      - alertname: CulverHoldReaddressed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: "An address under legal hold leads to an account that is not held"
              runbook: docs/operating/legal-hold.md#an-address-changes-hands
  - name: CulverTablesUntuned waits for 1h
    interval: 1m
    input_series:
      - {series: 'culver_cassandra_untuned_tables{job="culver"}', values: '4x70'}
    alert_rule_test:
      - {alertname: CulverTablesUntuned, eval_time: 50m, exp_alerts: []}
      - alertname: CulverTablesUntuned
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver}
            exp_annotations:
              summary: "Deleted mail stays on Cassandra's disks: run 'culver cluster tune', for which Culver's role needs ALTER"
              runbook: docs/operating/cassandra.md#compaction
  - name: CulverRoundFails waits for 30m
    interval: 1m
    input_series:
      - {series: 'culver_round_failing{instance="a", round="sweep"}', values: '1x20 0 1x40'}
    alert_rule_test:
      - {alertname: CulverRoundFails, eval_time: 40m, exp_alerts: []}
      - alertname: CulverRoundFails
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, round: sweep}
            exp_annotations:
              summary: "The round sweep fails at a"
              runbook: docs/operating/repair.md#late-or-failing-rounds
  - name: CulverRoundLate waits for 10m
    interval: 1m
    input_series:
      - {series: 'culver_round_late_seconds{instance="a", round="sweep"}', values: '0+60x80'}
    alert_rule_test:
      - {alertname: CulverRoundLate, eval_time: 65m, exp_alerts: []}
      - alertname: CulverRoundLate
        eval_time: 75m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, round: sweep}
            exp_annotations:
              summary: "The round sweep is late at a"
              runbook: docs/operating/repair.md#late-or-failing-rounds
  - name: CulverPurgesLate waits for 12h
    interval: 1m
    input_series:
      - {series: 'search_purge_checks_total{instance="a"}', values: '0 1x1500'}
    alert_rule_test:
      - {alertname: CulverPurgesLate, eval_time: 20h, exp_alerts: []}
      - alertname: CulverPurgesLate
        eval_time: 25h
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "Search indexes keep the text of deleted mail at a"
              runbook: docs/operating/repair.md#late-or-failing-rounds
  - name: users who wait are critical, but slow searches are not
    interval: 1m
    input_series:
      - {series: 'imap_command_seconds_count{job="culver", command="SELECT"}', values: '0+100x20'}
      - {series: 'imap_command_seconds_bucket{job="culver", command="SELECT", le="1.0"}', values: '0+99x10 1050+60x9'}
      - {series: 'imap_command_seconds_count{job="culver", command="SEARCH"}', values: '0+100x20'}
      - {series: 'imap_command_seconds_bucket{job="culver", command="SEARCH", le="1.0"}', values: '0x20'}
    alert_rule_test:
      - {alertname: CulverUsersWait, eval_time: 10m, exp_alerts: []}
      - alertname: CulverUsersWait
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, job: culver}
            exp_annotations:
              summary: A tenth of the short commands or deliveries take seconds
              runbook: docs/operating/repair.md#culver-is-slow
  - name: a slow part and a wrong clock are named once, whichever nodes report them
    interval: 1m
    input_series:
      - {series: 'culver_cluster_symptom{job="culver", instance="a", kind="slow", part="mailbox", name="b:7143"}', values: '1x10'}
      - {series: 'culver_cluster_symptom{job="culver", instance="b", kind="avoided", part="mailbox", name="b:7143"}', values: '1x10'}
      - {series: 'culver_cluster_symptom{job="culver", instance="a", kind="unconfined", part="search", name="t:7145"}', values: '1x10'}
      - {series: 'culver_cluster_symptom{job="culver", instance="a", kind="clock", part="search", name="s:7145"}', values: '1x10'}
    alert_rule_test:
      - {alertname: CulverPartSlow, eval_time: 2m, exp_alerts: []}
      - alertname: CulverPartSlow
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver, part: mailbox, name: "b:7143"}
            exp_annotations:
              summary: "Slow, cut off or passed over: mailbox b:7143"
              runbook: docs/operating/repair.md#culver-is-slow
      - alertname: CulverClockWrong
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: culver, part: search, name: "s:7145"}
            exp_annotations:
              summary: "A clock differs from the others: search s:7145"
              runbook: docs/operating/repair.md#culver-is-slow

  - name: a Cassandra node that can lose mail is critical at once
    interval: 1m
    input_series:
      - {series: 'culver_cassandra_unfit_nodes{instance="a"}', values: '0 3 3'}
    alert_rule_test:
      - {alertname: CulverCassandraUnfit, eval_time: 0m, exp_alerts: []}
      - alertname: CulverCassandraUnfit
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "3 Cassandra nodes have a version or setting that can lose acknowledged mail"
              runbook: docs/operating/repair.md#unfit-cassandra-node

  - name: peers are outside the private networks
    interval: 1m
    input_series:
      - {series: 'culver_outside_peers{instance="a",state="unprotected"}', values: '0 1 1'}
      - {series: 'culver_outside_peers{instance="b",state="refused"}', values: '0 2 2'}
    alert_rule_test:
      - {alertname: CulverMailExposed, eval_time: 0m, exp_alerts: []}
      - {alertname: CulverPeerRefused, eval_time: 0m, exp_alerts: []}
      - alertname: CulverMailExposed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, state: unprotected}
            exp_annotations:
              summary: "a exchanges mail or passwords outside the private networks, without verified TLS"
              runbook: docs/operating/private-networks.md#when-an-alert-fires
      - alertname: CulverPeerRefused
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, state: refused}
            exp_annotations:
              summary: "b refuses Cassandra, the relay, Rspamd or an MTA outside the private networks"
              runbook: docs/operating/private-networks.md#when-an-alert-fires

  - name: transfers fill their budget, or the memory outside the heap
    interval: 1m
    input_series:
      - {series: 'culver_transfer_memory_bytes{instance="a"}', values: '95x10'}
      - {series: 'culver_transfer_memory_limit_bytes{instance="a"}', values: '100x10'}
      - {series: 'culver_transfer_memory_bytes{instance="b"}', values: '80x10'}
      - {series: 'culver_transfer_memory_limit_bytes{instance="b"}', values: '100x10'}
      - {series: 'jvm_buffer_memory_used_bytes{instance="c", id="direct"}', values: '95x10'}
      - {series: 'jvm_memory_max_bytes{instance="c", area="heap"}', values: '100x10'}
    alert_rule_test:
      - {alertname: CulverTransfersFull, eval_time: 4m, exp_alerts: []}
      - alertname: CulverTransfersFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "Downloads and uploads fill the memory of a"
              runbook: docs/operating/repair.md#too-many-transfers
          - exp_labels: {severity: warning, instance: c}
            exp_annotations:
              summary: "Downloads and uploads fill the memory of c"
              runbook: docs/operating/repair.md#too-many-transfers

  - name: a plain store is reported, unless encryption is enabled soon after the restarts
    interval: 1m
    input_series:
      - {series: 'culver_encryption_due{job="culver", instance="a"}', values: '1x10 0x4 1x20'}
      - {series: 'culver_encryption_due{job="culver", instance="b"}', values: '0x36'}
      - {series: 'culver_cluster_symptom{job="culver", instance="a", kind="plain", part="store"}', values: '1x36'}
    alert_rule_test:
      - alertname: CulverStoreNotEncrypted
        eval_time: 10m
      - alertname: CulverPartSlow
        eval_time: 32m
      - alertname: CulverStoreNotEncrypted
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: critical, job: culver}
            exp_annotations:
              summary: "The store should be encrypted, but stores mail in plain: run 'culver encryption enable'"
              runbook: docs/operating/repair.md#the-store-is-not-encrypted

  - name: a missing key is named at once
    interval: 1m
    input_series:
      - {series: 'culver_missing_encryption_key{job="culver", instance="a", key="data key of account 7"}', values: '1x3'}
    alert_rule_test:
      - alertname: CulverEncryptionKeyMissing
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: culver, key: data key of account 7}
            exp_annotations:
              summary: "A key for stored mail is missing: data key of account 7"
              runbook: docs/operating/encryption.md#if-a-key-is-missing
