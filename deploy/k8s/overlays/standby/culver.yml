# The primary's configuration, with this site's own Cassandra and load balancer.
culver:
  # The networks of your pods and services. Logins of the MTA, and mail to the relay and Rspamd, cross them without TLS.
  private-networks: 127.0.0.0/8, ::1, 10.0.0.0/16, 172.20.0.0/16
  cassandra:
    contact-points: cassandra.standby.example.org:9042
    datacenter: datacenter1
    replication-factor: 3
    username: culver
  imap:
    proxy-protocol-from: 10.0.0.0/24
  site:
    history: 35d
  objects:
    # With the component "bucket", larger messages move within a day.
    early-kibibytes: 128
