# How the roles differ. "sets" are keys of culver.yml that ports and volumes rely on; the value "config" may change the "prefers".
frontend-http:
  service: http
  ports:
    - {name: https, pod: 1443, service: 443, from: http}
  sets: {http.address: 0.0.0.0, http.certificate: /etc/culver/imap/tls.crt, http.key: /etc/culver/imap/tls.key}
  # Until other processes, or the load balancer, have found a new pod.
  minReadySeconds: 20
  preStopSeconds: 5
  graceSeconds: 60
  resources: {requests: {cpu: 250m, memory: 768Mi}, limits: {memory: 768Mi}}

frontend-imap:
  service: imap
  ports:
    - {name: imap, pod: 1143, service: 143}
    - {name: imaps, pod: 1993, service: 993}
    - {name: pop3, pod: 1110, service: 110}
    - {name: pop3s, pod: 1995, service: 995}
    - {name: sieve, pod: 4190, service: 4190}
  sets: {imap.address: 0.0.0.0, imap.certificate: /etc/culver/imap/tls.crt, imap.key: /etc/culver/imap/tls.key}
  # 10,000 connections end at 50 a second.
  prefers: {imap.drain-seconds: "200", pop3.enabled: "true", sieve.enabled: "true"}
  minReadySeconds: 20
  # First, the load balancer stops sending clients.
  preStopSeconds: 10
  graceSeconds: 240
  resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}

lmtp:
  service: lmtp
  ports:
    # Any program that reaches this port can send mail to all users.
    - {name: lmtp, pod: 1024, service: 1024, from: delivery}
    # Any program that reaches these can try passwords without delay, and find out which users exist.
    - {name: auth, pod: 1026, service: 1026, from: questions}
    - {name: lookup, pod: 1027, service: 1027, from: questions}
  sets:
    lmtp.address: 0.0.0.0
    auth.address: 0.0.0.0
    lookup.address: 0.0.0.0
    imap.certificate: /etc/culver/imap/tls.crt
    imap.key: /etc/culver/imap/tls.key
  prefers: {auth.enabled: "true", lookup.enabled: "true"}
  minReadySeconds: 20
  preStopSeconds: 5
  graceSeconds: 60
  resources: {requests: {cpu: 250m, memory: 768Mi}, limits: {memory: 768Mi}}

mailbox:
  service: mailbox
  # The pods that may call it. They look up all its pods, and choose one for each account.
  callers: {app.kubernetes.io/name: culver}
  ports:
    - {name: mailbox, pod: 7143, service: 7143}
  sets:
    mailbox.address: 0.0.0.0
    mailbox.credential-keys: /etc/culver/secrets/credential-keys
    management.expected-processes: /etc/culver/expected/processes
  prefers:
    # 1.2 GiB of the heap of 3 GiB: 1,800 accounts of 10,000 messages.
    mailbox.account-heap-percent: "40"
    # A drain ignores minReadySeconds.
    mailbox.successor-time: 80s
  # 20 seconds until all processes have found a new pod by DNS, and 60 in which it takes its accounts.
  minReadySeconds: 80
  # 80 seconds for a successor, 20 to hand accounts over, 10 for running calls, and the rest for checkpoints.
  graceSeconds: 170
  # The disk is for the files of running imports and exports.
  resources: {requests: {cpu: "1", memory: 6Gi, ephemeral-storage: 5Gi}, limits: {memory: 6Gi}}

search:
  service: search
  callers: {app.kubernetes.io/component: mailbox}
  ports:
    - {name: search, pod: 7144, service: 7144}
  sets: {search.address: 0.0.0.0}
  minReadySeconds: 20
  # In a drain, another pod may have only just become ready.
  preStopSeconds: 15
  graceSeconds: 75
  # The workers that read attached documents need up to 700 MiB beside the heap, and with encryption up to 512 MiB for files.
  resources: {requests: {cpu: 500m, memory: 3Gi}, limits: {memory: 3Gi}}
