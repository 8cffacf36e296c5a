# Alarms for Prometheus: docs/reference/alerts.md explains them, docs/operating/repair.md says what to do.
groups:
  - name: culver
    rules:
      # A burst of failures, as when one process is lost, leaves its two minutes before these fire.
      - alert: CulverLoginsFail
        expr: >-
          sum by (job, namespace) (rate(imap_logins_total{result="unavailable"}[2m]))
          > 0.1 * sum by (job, namespace) (rate(imap_logins_total{result=~"ok|unavailable"}[2m]))
          or sum by (job, namespace) (rate(lmtp_logins_total{result="unavailable"}[2m]))
          > 0.1 * sum by (job, namespace) (rate(lmtp_logins_total{result=~"ok|unavailable"}[2m]))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "A tenth of the logins fail through the server"
          runbook: docs/operating/repair.md#users-are-not-served
      - alert: CulverCommandsFail
        expr: >-
          sum by (job, namespace) (rate(imap_unavailable_total[2m]))
          > 0.1 * sum by (job, namespace) (rate(imap_command_seconds_count{result=~"ok|no|bye"}[2m]))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "A tenth of the commands fail through the server"
          runbook: docs/operating/repair.md#users-are-not-served
      - alert: CulverDeliveriesFail
        expr: >-
          sum by (job, namespace) (rate(lmtp_unavailable_total[2m]))
          > 0.1 * sum by (job, namespace) (rate(lmtp_delivery_seconds_count[2m]))
          or sum by (job, namespace) (rate(lmtp_lookups_total{result="deferred"}[2m]))
          > 0.1 * sum by (job, namespace) (rate(lmtp_lookups_total[2m]))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "A tenth of the deliveries or lookups are deferred through the server"
          runbook: docs/operating/repair.md#users-are-not-served
      # Only work that is short for each user, so that large downloads and searches do not count.
      - alert: CulverUsersWait
        expr: >-
          sum by (job, namespace) (rate(imap_command_seconds_bucket{command=~"NOOP|SELECT|STATUS", le=~"1|1.0"}[2m]))
          < 0.9 * sum by (job, namespace) (rate(imap_command_seconds_count{command=~"NOOP|SELECT|STATUS"}[2m]))
          or sum by (job, namespace) (rate(lmtp_delivery_seconds_bucket{le="2.5"}[2m]))
          < 0.9 * sum by (job, namespace) (rate(lmtp_delivery_seconds_count[2m]))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "A tenth of the short commands or deliveries take seconds"
          runbook: docs/operating/repair.md#culver-is-slow
      - alert: CulverEncryptionKeyMissing
        expr: >-
          max by (job, namespace, key) (culver_missing_encryption_key) > 0
        labels: {severity: critical}
        annotations:
          summary: "A key for stored mail is missing: {{ $labels.key }}"
          runbook: docs/operating/encryption.md#if-a-key-is-missing
      - alert: CulverStoreNotEncrypted
        expr: >-
          max by (job, namespace) (culver_encryption_due) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The store should be encrypted, but stores mail in plain: run 'culver encryption enable'"
          runbook: docs/operating/repair.md#the-store-is-not-encrypted
      - alert: CulverStoreAway
        expr: >-
          max by (job, namespace) (culver_store_responds) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No mailbox node gets an answer from the store"
          runbook: docs/operating/repair.md#store-unavailable
      - alert: CulverNoMailboxNode
        expr: >-
          max by (job, namespace) (culver_route_nodes{service="mailbox"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No process reaches a mailbox node"
          runbook: docs/operating/repair.md#missing-processes
      - alert: CulverRoleMissing
        expr: >-
          max by (job, namespace, part) (culver_cluster_processes) == 0
          and max by (job, namespace, part) (culver_cluster_expected_processes) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No process has the role {{ $labels.part }}"
          runbook: docs/operating/repair.md#missing-processes
      - alert: CulverAbsent
        expr: >-
          absent(culver_version{job="culver"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus reaches no process that has started"
          runbook: docs/operating/repair.md#missing-processes
      - alert: CulverDegraded
        expr: >-
          min by (job, namespace) (culver_cluster_verdict) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Users are served, but a part is missing or slow: run 'culver cluster check'"
          runbook: docs/operating/repair.md#missing-processes
      - alert: CulverPartSlow
        expr: >-
          max by (job, namespace, part, name) (culver_cluster_symptom{kind!~"clock|unconfined|plain"}) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "Slow, cut off or passed over: {{ $labels.part }} {{ $labels.name }}"
          runbook: docs/operating/repair.md#culver-is-slow
      - alert: CulverClockWrong
        expr: >-
          max by (job, namespace, part, name) (culver_cluster_symptom{kind="clock"}) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "A clock differs from the others: {{ $labels.part }} {{ $labels.name }}"
          runbook: docs/operating/repair.md#culver-is-slow
      - alert: CulverHttpFails
        expr: >-
          sum by (job, namespace) (rate(culver_http_seconds_count{status=~"5.."}[2m]))
          > 0.1 * sum by (job, namespace) (rate(culver_http_seconds_count[2m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A tenth of the requests by HTTP or JMAP fail"
          runbook: docs/operating/repair.md#users-are-not-served
      - alert: CulverRelayFails
        expr: >-
          increase(lmtp_relay_messages_total{result="unavailable"}[10m]) > 0
          or increase(culver_submissions_total{outcome="failed"}[10m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The relay takes no mail from {{ $labels.instance }}"
          runbook: docs/integrating/sieve.md#the-relay
      - alert: CulverFilterSendsToMany
        expr: >-
          increase(culver_limit_hits_total{limit="filter-addresses"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A user's filter has reached its limit of addresses at {{ $labels.instance }}"
          runbook: docs/integrating/sieve.md#if-a-filter-sends-to-too-many-addresses
      - alert: CulverCertificateUnusable
        expr: >-
          imap_certificates_unusable > 0 or culver_services_certificates_unusable > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "New files of a certificate cannot be used at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#certificate-ends
      - alert: CulverErrorLogged
        expr: >-
          increase(logback_events_total{job="culver", level="error"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The log has an ERROR at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#errors-in-the-log
      - alert: CulverSearchesRefused
        expr: >-
          rate(search_limit_hits_total[10m]) > 0
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "Searches keep reaching a limit at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#limits
      - alert: CulverIndexesEvicted
        expr: >-
          increase(search_evicted_indexes_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "Search indexes are deleted for lack of disk at {{ $labels.instance }}"
          runbook: docs/operating/search-nodes.md#heap-and-disk
      - alert: CulverLoginsUnrecorded
        expr: >-
          increase(culver_unrecorded_logins_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "Login histories have gaps at {{ $labels.instance }}"
          runbook: docs/operating/monitoring.md#login-history
      - alert: CulverLessonsLost
        expr: >-
          increase(culver_spam_gaps_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "Lessons for the spam filter have expired at {{ $labels.instance }}"
          runbook: docs/operating/spam.md#when-the-filter-is-away
      - alert: CulverDown
        expr: >-
          up{job="culver"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: docs/operating/repair.md#missing-processes
      - alert: CulverStoreUnavailable
        expr: >-
          sum by (instance) (rate(rpc_seconds_count{result="UNAVAILABLE"}[5m])) > 0.1 * sum by (instance) (rate(rpc_seconds_count[5m]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "More than a tenth of the calls at {{ $labels.instance }} fail"
          runbook: docs/operating/repair.md#store-unavailable
      - alert: CulverStoreTakesNoMail
        expr: >-
          culver_store_accepts_mail == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The store of {{ $labels.instance }} cannot write, or its disk is full: run 'culver cluster check'"
          runbook: docs/operating/repair.md#failed-writes
      - alert: CulverWritesFail
        expr: >-
          culver_writes_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Writes of the {{ $labels.part }} keep failing at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#failed-writes
      - alert: CulverStoreSlow
        expr: >-
          sum by (instance) (rate(culver_limit_hits_total{limit="slow-store"}[2m])) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Cassandra answers {{ $labels.instance }} too slowly, so calls are refused"
          runbook: docs/operating/repair.md#slow-store
      - alert: CulverOverloaded
        expr: >-
          sum by (instance) (rate(culver_limit_hits_total{limit="overload"}[2m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} gets more calls than it can serve"
          runbook: docs/operating/repair.md#overload
      # Fires before the embedded store refuses new mail. On a small disk, that keeps a fifth free, at most 256 MiB.
      - alert: CulverDiskNearlyFull
        expr: >-
          disk_free_bytes < 0.1 * disk_total_bytes or disk_free_bytes < 200e6
          or disk_free_bytes < clamp_max(0.35 * disk_total_bytes, 500e6)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.path }} at {{ $labels.instance }} is nearly full"
          runbook: docs/operating/repair.md#full-disk
      - alert: CulverAccountDamaged
        expr: >-
          culver_owner_damaged > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} accounts accept no changes, as they are damaged"
          runbook: docs/operating/repair.md#damaged-account
      - alert: CulverMessageDamaged
        expr: >-
          increase(culver_content_damages_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Damaged messages were found at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#damaged-account
      - alert: CulverObjectsPaused
        expr: >-
          culver_objects_paused == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Moving mail to the bucket is paused at {{ $labels.instance }}: {{ $labels.cause }}"
          runbook: docs/operating/object-storage.md#when-something-is-wrong
      - alert: CulverParcelsLost
        expr: >-
          increase(culver_objects_lost_parcels_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "A bucket has lost old mail, as {{ $labels.instance }} has found"
          runbook: docs/operating/object-storage.md#when-something-is-wrong
      - alert: CulverOldMailStays
        expr: >-
          increase(culver_objects_failures_total[12h]) > 0
        for: 3d
        labels: {severity: info}
        annotations:
          summary: "Old mail of some accounts does not move at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#old-mail-stays
      - alert: CulverOutcomesUnknown
        expr: >-
          rate(culver_owner_commit_unknown_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The store does not say whether changes were made"
          runbook: docs/operating/repair.md#unknown-outcomes
      - alert: CulverCassandraUnfit
        expr: >-
          culver_cassandra_unfit_nodes > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} Cassandra nodes have a version or setting that can lose acknowledged mail"
          runbook: docs/operating/repair.md#unfit-cassandra-node
      - alert: CulverMailExposed
        expr: >-
          culver_outside_peers{state="unprotected"} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} exchanges mail or passwords outside the private networks, without verified TLS"
          runbook: docs/operating/private-networks.md#when-an-alert-fires
      - alert: CulverPeerRefused
        expr: >-
          culver_outside_peers{state="refused"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses Cassandra, the relay, Rspamd or an MTA outside the private networks"
          runbook: docs/operating/private-networks.md#when-an-alert-fires
      - alert: CulverHeapFull
        expr: >-
          sum by (instance) (jvm_memory_used_bytes{area="heap"}) > 0.9 * sum by (instance) (jvm_memory_max_bytes{area="heap"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} is 90 % full"
          runbook: docs/operating/repair.md#full-heap
      - alert: CulverTransfersFull
        expr: >-
          sum by (instance) (culver_transfer_memory_bytes) > 0.9 * sum by (instance) (culver_transfer_memory_limit_bytes)
          or sum by (instance) (jvm_buffer_memory_used_bytes{id="direct"}) > 0.9 * sum by (instance) (jvm_memory_max_bytes{area="heap"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Downloads and uploads fill the memory of {{ $labels.instance }}"
          runbook: docs/operating/repair.md#too-many-transfers
      - alert: CulverAccountsDoNotFit
        expr: >-
          60 * rate(culver_owner_evictions_total[5m]) > culver_owner_accounts
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Accounts stay in the memory of {{ $labels.instance }} for less than a minute"
          runbook: docs/operating/repair.md#accounts-do-not-fit
      - alert: CulverAccountTooLarge
        expr: >-
          increase(culver_owner_too_large_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "An account is too large for the heap of {{ $labels.instance }}"
          runbook: docs/operating/repair.md#account-too-large
      - alert: CulverLoadsRefused
        expr: >-
          increase(culver_owner_loads_refused_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Too many accounts wait to be loaded at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#accounts-do-not-fit
      - alert: CulverCertificateEnds
        expr: >-
          imap_certificate_remaining_seconds < 604800 or culver_services_certificate_remaining_seconds < 604800
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} ends within a week"
          runbook: docs/operating/repair.md#certificate-ends
      - alert: CulverTlsFails
        expr: >-
          rate(imap_tls_failures_total[10m]) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Many clients cannot connect to {{ $labels.instance }} by TLS"
          runbook: docs/operating/repair.md#certificate-ends
      - alert: CulverCallRefused
        expr: >-
          increase(culver_refused_calls_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A process called {{ $labels.method }}, which it may not"
          runbook: docs/operating/repair.md#refused-processes
      - alert: CulverPlaintext
        expr: >-
          culver_services_plaintext > 0
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} accepts calls without TLS"
          runbook: docs/operating/repair.md#refused-processes
      - alert: CulverQueueLong
        expr: >-
          culver_owner_waiting > 500 or culver_password_waiting > 30 or search_waiting_tasks > 500
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests wait at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#long-queues
      - alert: CulverLoginsRefused
        expr: >-
          increase(culver_limit_hits_total{limit="hashing-wait"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses logins: more passwords arrive than it can hash"
          runbook: docs/operating/repair.md#long-queues
      - alert: CulverFrontEndFull
        expr: >-
          increase(imap_limit_hits_total{limit="connections"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections: its heap has no room for more"
          runbook: docs/operating/repair.md#limits
      - alert: CulverNotificationsLate
        expr: >-
          culver_watch_lag_seconds_max > 5
        for: 5m
        labels: {severity: info}
        annotations:
          summary: "Clients in IDLE learn of new mail {{ $value }} seconds late"
          runbook: docs/operating/repair.md#late-notifications
      - alert: CulverNodesComeAndGo
        expr: >-
          increase(culver_route_losses_total[2m]) > 4
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps losing {{ $labels.service }} nodes: they restart or hang, or the network fails"
          runbook: docs/operating/repair.md#nodes-that-come-and-go
      - alert: CulverNodesDisagree
        expr: >-
          rate(culver_route_strays_total[5m]) > 0
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "Nodes disagree on who serves which account"
          runbook: docs/operating/repair.md#nodes-that-disagree
      - alert: CulverGuessing
        expr: >-
          sum by (instance) (rate(imap_logins_total{result="failed"}[5m])) > 1
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $value }} logins a second fail at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#limits
      - alert: CulverMisuse
        expr: >-
          increase(imap_alarms_total[1h]) > 0 or increase(culver_alarms_total{alarm!="trusted-guesses"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.alarm }}: the class audit in the log names the user or address"
          runbook: docs/operating/monitoring.md#misuse
      - alert: CulverGuessingThroughWebmail
        expr: >-
          increase(culver_alarms_total{alarm="trusted-guesses"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Guesses from a trusted network delay a user: let webmail name its clients (culver.imap.client-address-from)"
          runbook: docs/operating/proxies.md#webmail-and-dovecots-proxy
      - alert: CulverSpamFilterAway
        expr: >-
          culver_spam_filter_away == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The spam filter does not learn from {{ $labels.instance }}"
          runbook: docs/operating/spam.md#when-the-filter-is-away
      - alert: CulverReceiverAway
        expr: >-
          culver_events_failing_receivers > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "A receiver does not take its events from {{ $labels.instance }}"
          runbook: docs/integrating/events.md#when-a-receiver-is-away
      - alert: CulverReceiverBehind
        expr: >-
          culver_events_oldest_waiting_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "Events at {{ $labels.instance }} have waited for over an hour; they are lost after the retention"
          runbook: docs/integrating/events.md#when-a-receiver-is-away
      - alert: CulverIndexCopiesDiscarded
        expr: >-
          increase(search_copies_discarded_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "Copies of search indexes were unusable"
          runbook: docs/operating/repair.md#discarded-index-copies
      - alert: CulverSingleReplica
        expr: >-
          max by (job, namespace) (culver_cassandra_single_replica) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Cassandra keeps one replica on a ring of several nodes: one lost disk loses mail"
          runbook: docs/operating/cassandra.md#more-replicas
      - alert: CulverUnknownRecipientsWait
        expr: >-
          max by (job, namespace, reason) (culver_unknown_recipients_wait) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Accounts may be missing, so mail for unknown addresses waits: {{ $labels.reason }}"
          runbook: docs/operating/backup.md#mail-for-unknown-addresses-waits
      - alert: CulverLongSuspension
        expr: >-
          max by (job, namespace) (culver_suspended_domains) > 0
        for: 3d
        labels: {severity: warning}
        annotations:
          summary: "A domain has been suspended for three days: its mail is stored, and not forwarded"
          runbook: docs/operating/domains.md#suspending-a-domain
      - alert: CulverHoldReaddressed
        expr: >-
          max by (job, namespace) (culver_holds_readdressed) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "An address under legal hold leads to an account that is not held"
          runbook: docs/operating/legal-hold.md#an-address-changes-hands
      - alert: CulverTablesUntuned
        expr: >-
          max by (job, namespace) (culver_cassandra_untuned_tables) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Deleted mail stays on Cassandra's disks: run 'culver cluster tune', for which Culver's role needs ALTER"
          runbook: docs/operating/cassandra.md#compaction
      - alert: CulverRoundFails
        expr: >-
          culver_round_failing == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The round {{ $labels.round }} fails at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#late-or-failing-rounds
      - alert: CulverRoundLate
        expr: >-
          culver_round_late_seconds > 3600 unless culver_round_failing == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The round {{ $labels.round }} is late at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#late-or-failing-rounds
      - alert: CulverPurgesLate
        expr: >-
          increase(search_purge_checks_total[12h]) == 0 or increase(search_purge_failures_total[5h]) > 0
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "Search indexes keep the text of deleted mail at {{ $labels.instance }}"
          runbook: docs/operating/repair.md#late-or-failing-rounds
      - alert: CulverExpiredDataStays
        expr: >-
          increase(culver_sweeper_failures_total[1d]) > 0
        for: 3d
        labels: {severity: info}
        annotations:
          summary: "Expired data is not deleted"
          runbook: docs/operating/repair.md#expired-data-stays
      - alert: CulverHoldTooLarge
        expr: >-
          max by (job, namespace) (culver_holds_oversized) > 0
        labels: {severity: info}
        annotations:
          summary: "A legal hold keeps more than ten times a quota"
          runbook: docs/operating/legal-hold.md#growth
      - alert: CulverStandbyBehind
        expr: >-
          max by (job, namespace) (culver_site_lag_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: "The standby is more than five minutes behind"
          runbook: docs/operating/standby.md#watch-it
      - alert: CulverStandbyFarBehind
        expr: >-
          max by (job, namespace) (culver_site_lag_seconds) > 7 * 86400
        labels: {severity: critical}
        annotations:
          summary: "The standby is a week behind"
          runbook: docs/operating/standby.md#watch-it
      - alert: CulverStandbyLeavesOut
        expr: >-
          max by (job, namespace) (culver_site_accounts_left_out) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The standby leaves out accounts or records"
          runbook: docs/operating/standby.md#watch-it
      - alert: CulverRescueDue
        expr: >-
          max by (job, namespace) (culver_site_rescues_due) > 0
        labels: {severity: warning}
        annotations:
          summary: "A former primary may have mail that is not rescued"
          runbook: docs/operating/site-lost.md#when-the-old-site-returns
      - alert: CulverSitesDiffered
        expr: >-
          sum by (job, namespace) (increase(culver_site_differences_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The standby has found a difference that was not listed"
          runbook: docs/operating/standby.md#watch-it
      - alert: CulverBackupOld
        expr: >-
          time() - max by (job, namespace) (culver_last_backup_timestamp_seconds > 0) > 36 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The last whole backup began more than 36 hours ago"
          runbook: docs/operating/backup.md#when-backups-are-missing
      - alert: CulverNoBackup
        expr: >-
          max by (job, namespace) (culver_last_backup_timestamp_seconds) == 0
        for: 36h
        labels: {severity: info}
        annotations:
          summary: "The store has never been backed up to another disk"
          runbook: docs/operating/backup.md#when-backups-are-missing
      - alert: CulverStoreClosed
        expr: >-
          max by (job, namespace) (culver_store_closed) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A restored store defers all logins and deliveries until it is adopted"
          runbook: docs/operating/backup.md#after-a-restore
      - alert: CulverSweepingPaused
        expr: >-
          max by (job, namespace) (culver_sweeping_paused) == 1
        for: 10d
        labels: {severity: warning}
        annotations:
          summary: "A restored store has deleted no expired mail for ten days"
          runbook: docs/operating/backup.md#sweeping-waits
      - alert: CulverPushesRefused
        expr: >-
          sum by (job, namespace) (increase(culver_pushes_total{outcome="refused"}[30m])) > 20
          and sum by (job, namespace) (increase(culver_pushes_total{outcome="refused"}[30m]))
          > 0.2 * sum by (job, namespace) (increase(culver_pushes_total{outcome=~"sent|refused"}[30m]))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Push services refuse many pushes"
          runbook: docs/reference/jmap.md#refused-pushes
