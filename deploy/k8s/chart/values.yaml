# A small cluster with its own Cassandra and keys. It keeps one copy of the mail, and takes all private address ranges for
# config.private-networks unless you set that.
trial: false

image:
  repository: culver
  # Empty for the chart's version.
  tag: ""

# The name that mail clients connect to, and the ClusterIssuer of cert-manager for its certificate. The issuer must solve DNS-01.
# Without an issuer, you create the secrets of all certificates yourself.
host: ""
issuer: ""

# Your secret with the keys credential-keys, cassandra-password and cassandra-authority.pem. The chart never changes it.
secret: mailbox

# Encrypts all mail with the key master-keys of that secret. A store that has accounts also needs "culver encryption enable".
encryption: false

# What culver.yml has below "culver:".
config: {}

cassandra:
  # Where Cassandra runs: its namespace, or its networks. Mailbox pods may reach only these.
  namespace: ""
  networks: []
  # Of its pods. The network policy also opens the ports in config.cassandra.contact-points.
  port: 9042
  # Without TLS, its pods must be in config.private-networks.
  tls: true
  # For the trial, and for the Jobs that open a backup: restoreAccount, restoreKeysFrom, recoverKey.
  image: cassandra:5.0.9
  storage: 5Gi

# The public services imap, jmap and site. The trial's are of the type ClusterIP.
balancer:
  type: LoadBalancer
  # Adds the annotations for the AWS Load Balancer Controller.
  aws: false
  annotations: {}

# Whether mailbox and IMAP pods must be spread evenly over the zones. Otherwise that is only preferred.
zones: false

# Leaves the ids of users and groups to the cluster. Helm notices OpenShift by itself; "helm template" needs this.
openshift: false

# Installs a PodMonitor, the alerts and the dashboard. It needs the Prometheus Operator.
monitoring: false
prometheus:
  # Its pods may read the metrics.
  namespace: monitoring
  # Those by which your Prometheus selects monitors and rules, such as {release: prometheus}.
  labels: {}
  # Where your engineers can browse Culver's sources. Each alert then has a runbook_url.
  manual: ""

# Publishes the console and the HTTP API, by a Gateway or else by an Ingress.
console:
  host: ""
  # Further names, such as autoconfig.example.net. A Gateway takes 15.
  otherHosts: []
  # The namespace of the proxy's pods, and their addresses.
  namespace: ""
  proxies: ""
  # Such as {name: public, namespace: gateway, sectionName: https}.
  gateway: {}
  ingressClass: ""
  annotations: {}

# Serves JMAP by the service jmap, under this name.
jmap:
  host: ""

# Moves old and large mail to S3.
bucket:
  name: ""
  endpoint: ""
  region: us-east-1
  # Those of the S3 server and of its token service, as a network policy cannot name a host.
  networks: []
  # The network policy opens the ports of the endpoints, and this one. Set it if a service forwards to another port.
  port: 443
  # With the keys access-key and secret-key. Empty for the secret above. Not used with config.objects.role.
  secret: ""
  # Whether the secret above has objects-keys, to encrypt the keys that open the bucket. Not needed with "encryption".
  keys: false

# A backup each night, of a Cassandra in cassandra.namespace.
backup:
  # The volume claim for the storage that Cassandra's pods have at /backup.
  claim: ""
  directory: /backup/culver
  schedule: 0 2 * * *
  keep: 7
  suspend: false
  # An image with a shell and a statically linked kubectl.
  kubectlImage: ""
  # Of the API server, as "kubectl -n default get endpointslice kubernetes" shows it.
  apiNetworks: []
  # The name and the user of Cassandra's containers.
  container: cassandra
  user: 999
  # Further options of "culver backup", such as --nodetool=… or --delete-larger.
  args: []
  # How a restore calls sstableloader in Cassandra's containers. Culver adds its user and password.
  loader: >-
    sstableloader -f /etc/cassandra/cassandra.yaml --throttle-mib 0 --inter-dc-throttle-mib 0
    --entire-sstable-throttle-mib 0 --entire-sstable-inter-dc-throttle-mib 0
  # For a restore: the cluster_name of the Cassandra that was backed up, if the present one has another.
  cluster: ""

# Installs for a restore of this backup, such as /backup/culver/2026-12-28T020004Z, or /backup/culver for the newest.
# While it is set, no front end runs, and no backup.
restore: ""
# A later backup, whose keys that restore takes. The earlier master key is then not needed.
restoreKeysFrom: ""

# Brings one account back from a backup, while the cluster serves.
restoreAccount:
  name: ""
  # Empty for the newest one in backup.directory.
  backup: ""
  # As restoreKeysFrom.
  keysFrom: ""

# Brings a lost data key back from a backup, while the cluster serves.
recoverKey:
  # An account's name or id, --installation, or --all.
  name: ""
  # Empty for the newest one in backup.directory.
  backup: ""

# Makes this installation one of two sites. Give both the networks of the other one.
standby:
  networks: []

# Teaches Rspamd what users move into and out of Junk. With http, its service must be in config.private-networks.
rspamd:
  url: ""
  namespace: rspamd
  port: 11334
  # With the key password. Empty for the secret above.
  secret: ""

# A volume for the records of imports from other servers, of a class that many nodes can mount.
imports:
  storageClass: ""
  storage: 10Gi

# Runs the load test in so many pods. It needs the secret "load".
load:
  parts: 0
  # Empty for image.repository with "-load".
  repository: ""
  args: [--seconds, "600"]

# For all roles. Each role below takes the same keys, which override these.
all:
  # replicas: 3       The trial has two mailbox pods, and one of each other role.
  # maxReplicas: 30   Adds an autoscaler by CPU, and by the further "metrics".
  metrics: []
  # Yours replace the defaults, which are in files/roles.yaml.
  resources: {}
  # Half of the memory is heap. Java would take a quarter.
  javaOptions: -XX:MaxRAMPercentage=50
  # Further entries for the container, the pod, and the role's network policy.
  env: []
  volumeMounts: []
  volumes: []
  egress: []
  podAnnotations: {}
  # Fields for the pod's spec, such as nodeSelector, affinity and imagePullSecrets. Lists replace those of the chart.
  pod: {}

frontend-http: {}
frontend-imap:
  # For the service imap alone. They override those of "balancer".
  serviceAnnotations: {}
lmtp: {}
mailbox: {}
search:
  # Of each pod's volume. Empty for 100Gi, or 5Gi in the trial.
  storage: ""
  storageClass: ""
