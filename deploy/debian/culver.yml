# Culver's configuration. /usr/share/doc/culver/culver.yml has all keys with their default values.
culver:
  data: /var/lib/culver
  imap:
    address: 0.0.0.0
    port: 143
    tls-port: 993
    # The service user must be able to read both: chown culver /etc/culver/key.pem; chmod 600 /etc/culver/key.pem
    certificate: /etc/culver/chain.pem
    key: /etc/culver/key.pem
  pop3:
    enabled: true
    port: 110
    tls-port: 995
  jmap:
    enabled: false
    port: 443
  # The HTTP API and the console, with the certificate above. Tokens: culver administrator add NAME
  http:
    enabled: false
    port: 1443
