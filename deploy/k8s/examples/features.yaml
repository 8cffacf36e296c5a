# Further values for each feature. Copy those that you need.
console:
  host: mail.example.org
  namespace: gateway
  proxies: 10.0.3.0/24
  gateway: {name: public, namespace: gateway, sectionName: https}
jmap:
  host: jmap.example.org
bucket:
  name: example-mail
  endpoint: https://s3.example.org
  networks: [10.0.2.0/24]
backup:
  claim: backup
  kubectlImage: registry.example.org/kubectl:1.30
  apiNetworks: [10.0.255.0/28]
  # If nodetool needs a login, as with K8ssandra, mount a file with its password into Cassandra's pods:
  # args: [--nodetool=nodetool --ssl -u mail-superuser -pwf /etc/nodetool/password]
standby:
  networks: [192.0.2.0/24]
rspamd:
  url: http://rspamd.rspamd.svc:11334
imports:
  storageClass: shared
