# The values of a cluster in three zones of AWS, beside the Cassandra of k8ssandra.yaml.
image:
  repository: registry.example.org/culver
host: imap.example.org
issuer: letsencrypt-dns
balancer:
  aws: true
zones: true
monitoring: true
cassandra:
  namespace: cassandra
config:
  # The networks of your pods and services. Logins of the MTA, and mail to the relay and Rspamd, cross them without TLS.
  private-networks: 127.0.0.0/8, ::1, 10.0.0.0/16, 172.20.0.0/16
  cassandra:
    contact-points: mail-dc1-service.cassandra.svc:9042
    datacenter: dc1
    username: culver
    # K8ssandra gives all nodes one certificate, which names none of their addresses.
    check-hosts: false
