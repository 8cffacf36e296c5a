# The configuration of all roles; docs/reference/configuration.md has all keys. The manifests set addresses and files by
# environment variables, which override this file.
culver:
  # The networks of your pods and services. Logins of the MTA, and mail to the relay and Rspamd, cross them without TLS.
  private-networks: 127.0.0.0/8, ::1, 10.0.0.0/16, 172.20.0.0/16
  cassandra:
    contact-points: cassandra.example.org:9042
    datacenter: datacenter1
    replication-factor: 3
    username: culver
  imap:
    # The addresses of the load balancer, which sends those of the clients.
    proxy-protocol-from: 10.0.0.0/24
  objects:
    # With the component "bucket", larger messages move within a day.
    early-kibibytes: 128
