# All configuration keys with their default values. A file for --config needs only the keys that it
# changes. Unknown keys are refused at the start.
culver:
  # Which part of Culver this process runs: `all`, `frontend-imap`, `frontend-http`, `lmtp`, `mailbox` or
  # `search`.
  role: all
  # Where mail is stored: `embedded` (RocksDB in the data directory, for a single process), `cassandra`, or
  # `memory` (lost when the process ends).
  store: embedded
  # The directory for the embedded store, search indexes and the administration token.
  data: data
  # Whether the process serves test messages to itself for a few seconds, so that its first real requests are
  # not slow. A process with one role does this before it is ready, a process with all roles afterwards. See
  # docs/reference/processes.md#starting.
  warm-up: true
  # The networks in which mail and passwords may travel without verified TLS: to Cassandra, the relay and Rspamd, and
  # from an MTA to `culver.auth`. Comma-separated. Your list replaces the default, so keep loopback in it. See
  # docs/operating/private-networks.md.
  private-networks: 127.0.0.0/8, ::1

  imap:
    # The address to listen on.
    address: 127.0.0.1
    # The port for IMAP with STARTTLS. 0 picks a free port.
    port: 1143
    # The port for IMAP over TLS. 0 picks a free port.
    tls-port: 1993
    # PEM files with the certificate chain and its private key. Both are required, unless a proxy ends TLS:
    # nobody can log in without TLS. The LMTP server uses them, too.
    certificate: ""
    key: ""
    # A directory with certificates for other server names (SNI). Culver looks there and in subdirectories for
    # `NAME.crt` with `NAME.key`, and for `fullchain.pem` with `privkey.pem`. Changed files are loaded within
    # seconds. See docs/operating/tls.md#certificates-for-mail-clients.
    certificates: ""
    # Refuses the ciphers of TLS 1.2 that lack forward secrecy, on all ports for clients, also those of LMTP and
    # HTTP. Some old devices, such as scanners, have no other ciphers.
    forward-secrecy-only: false
    # Lets clients log in without TLS. Culver rejects this setting unless it listens on a loopback address.
    insecure-plaintext-login: false
    # Whether to announce LITERAL+. Clients then upload messages without waiting for permission, which saves a
    # round trip, but they also send messages that are refused. `false` announces LITERAL-. See
    # docs/reference/configuration.md#large-messages.
    literal-plus: true
    # Whether to offer UNAUTHENTICATE, for programs that use one connection for many users. Turn it off
    # behind a proxy that checks only the first login.
    unauthenticate: true
    # Whether to announce I18NLEVEL=1. Searches then ignore only the case of letters: STRASSE does not find
    # Straße. They also take longer, as each message that the index finds is read. See
    # docs/reference/configuration.md#i18nlevel.
    i18nlevel: false
    # Networks of load balancers that send the PROXY protocol, version 1 or 2. Comma-separated, such as
    # `10.1.0.5, 10.2.0.0/24`. Each connection from these networks must begin with a PROXY header, and all
    # limits apply to the client address in that header. Any host in these networks can claim any address. See
    # docs/operating/proxies.md.
    proxy-protocol-from: ""
    # Networks of proxies that end the TLS of all their clients, and cannot report that in a PROXY header, such
    # as nginx. Comma-separated. Their connections count as encrypted, in POP3 and ManageSieve, too. See
    # docs/operating/proxies.md#tls-termination-at-a-proxy.
    tls-ended-by: ""
    # Networks of webmail and mail proxies that may name their client before the login: by ID in IMAP, by XCLIENT
    # in POP3 and ManageSieve. Comma-separated. Limits and logs then use that address. Never list a load
    # balancer, which passes on the ID of any client. See docs/operating/proxies.md#webmail-and-dovecots-proxy.
    client-address-from: ""
    # When the process stops, it closes this many connections a second, so that the clients do not all
    # log in again at the same time.
    drain-per-second: 50
    # The longest time that a stopping process takes to close its connections. If `drain-per-second` would take
    # longer, the process closes them faster. In a cluster, set this to a front end's connections divided by
    # that rate: 200 for 10,000 connections.
    drain-seconds: 10
    # How often an idling client gets a sign of life, 10s to 29m. Each one wakes a phone, so one user's connections
    # get theirs together. Keep it below the idle timeout of load balancers and routers.
    heartbeat: 2m
    # Capabilities that are not announced, as first aid for a client that stumbles over one. Comma-separated, such
    # as `COMPRESS, QRESYNC`. Their commands still work.
    hidden-capabilities: ""

  http:
    # Whether a process with all roles serves the HTTP API and the console. The role `frontend-http` always does.
    enabled: false
    # The address to listen on. If empty, `culver.imap.address` is used.
    address: ""
    # One port for TLS and, from loopback only, for plain HTTP. 0 picks a free port.
    port: 1443
    # PEM files with a certificate chain and its private key. If empty, the certificates of IMAP are used.
    certificate: ""
    key: ""
    # Networks of reverse proxies, comma-separated. Culver trusts their headers X-Forwarded-For and
    # X-Forwarded-Proto, so these proxies may terminate TLS. See docs/integrating/http.md#put-a-reverse-proxy-in-front.
    trusted-proxies: ""
    # How many requests a second one front end accepts with one token. Further requests get the status 429.
    calls-per-second: 100
    # Private networks in which HTTP callers may name a webhook, a push service or a server to import from,
    # comma-separated. Loopback counts as a private network. Set this key on the mailbox nodes.
    private-targets: ""
    # The retentions that an administrator of only some domains may give to an account. Set these keys on the
    # mailbox nodes.
    shortest-retention: 0d
    longest-retention: 36500d

  # What the mailbox nodes do for the console. See docs/operating/console.md.
  holds:
    # Whether releasing, searching and exporting a legal hold need the approval of a second officer. Set it alike
    # on all mailbox nodes.
    four-eyes: true
  console:
    # The address at which users reach the console, such as `https://mail.example.org`. Notices of a loss, login
    # links and single sign-on need it.
    address: ""
    # A user gets a notice in INBOX if they lose this many messages at a time, in any folders. 0 turns
    # notices off.
    notice-from: 100
    # The language of notices: `en` or `de`.
    notice-language: en
    # Whether administrators and support have their rights in the console only after a login with a second
    # factor. Tokens then work only for the HTTP API.
    administrators-need-second-factor: false
    # For single sign-on, the console's client at the provider of `culver.oidc.issuer`: its id, and a file with
    # its secret, if it has one.
    client-id: ""
    client-secret-file: ""
    # The scopes that it requests beside `openid`, comma-separated. They must bring the claims of
    # `culver.oidc.user-claim` and `culver.oidc.groups-claim`.
    scope: email
    # Whether a user's session at the provider counts as a new login, which users without a password need for an
    # app password, a forwarding rule or a share. Set it only for a provider that authenticates nobody anew, such as
    # Google: somebody at an unlocked browser can then get lasting access, and an intruder can return after a lock-out.
    accept-provider-session: false
    # Where the login page sends users who have forgotten their password: an address with https://, mailto: or tel:.
    password-help: ""

  setup:
    # The public servers with which mail clients set themselves up, such as `imaps://imap.example.org` and
    # `smtps://smtp.example.org`. Give both. `imap://` and `smtp://` mean STARTTLS, a port may follow, and `{domain}`
    # stands for the user's domain. Mailbox nodes read these keys. See docs/operating/autoconfig.md.
    imap: ""
    submission: ""

  jmap:
    # Whether front ends serve JMAP. They listen on the address of IMAP, and take the same certificates and logins.
    enabled: false
    # One port for TLS and, from loopback only, for plain HTTP. 0 picks a free port.
    port: 1444
    # The address at which clients reach that port, such as `https://jmap.example.org`. If empty, each request's
    # header Host names it, and IMAP does not offer JMAPACCESS.
    url: ""
    # Networks of reverse proxies, as in `culver.http.trusted-proxies`.
    trusted-proxies: ""
    # Connections to one front end, but no more than fit into its heap. Each event stream takes one.
    connections: 50000
    # Those of one address, unless it is a trusted proxy.
    connections-per-address: 500
    # Recipients to which one account may send in an hour, by `culver.lmtp.relay`. Mailbox nodes read both keys. 0 turns sending off.
    recipients-per-hour: 200
    # Where push services can reach you, such as `mailto:postmaster@example.org`. If empty, mailbox nodes use `culver.jmap.url` or
    # `culver.console.address` if it is public, and otherwise the postmaster of the user's domain.
    push-contact: ""

  pop3:
    # Whether front ends serve POP3. They listen on the address of IMAP, and take the same certificates,
    # logins and limits.
    enabled: false
    # The ports for POP3 with STLS and for POP3 over TLS. 0 picks a free port.
    port: 1110
    tls-port: 1995
    # The format of UIDLs: `%u` is the UID, `%v` the UIDVALIDITY, and `%08Xu` the UID in eight hexadecimal
    # digits. Quote the value in YAML. The default is Dovecot's format; Cyrus uses `%v.%u`. If the format
    # changes, clients download all mail again. See docs/reference/pop3.md#uidls.
    uidl-format: "%08Xu%08Xv"
    # A keyword, such as `$POP3Deleted`, that DELE sets instead of deleting the message. POP3 hides messages
    # with this keyword.
    hide-keyword: ""
    # Whether the messages that a client has downloaded are marked as read when the client quits.
    mark-seen: false

  # How mail clients and Sieve scripts name mailboxes. Give all front ends and LMTP servers the same values.
  # An account can have its own `separator`, `prefix` and `utf8`: see `./culver account names`.
  names:
    # The character between the levels of a mailbox name: `/` or `.`. See docs/moving-in/mailbox-names.md.
    separator: "/"
    # A prefix for the names of all of a user's mailboxes except INBOX. It is empty, or one level with the
    # separator, such as `INBOX.`.
    prefix: ""
    # Whether to offer UTF8=ACCEPT and IMAP4rev2. Turn it off after a move from a server that offered neither.
    # Otherwise Thunderbird downloads each folder again whose name is not ASCII. See
    # docs/moving-in/mailbox-names.md#utf-8.
    utf8: true
    # The name under which the mailboxes of other users appear. Cyrus calls it `user`. See
    # docs/moving-in/mailbox-names.md#rename-the-shared-namespaces.
    other-users: Other Users
    # The name under which the mailboxes of accounts without a user appear.
    shared: Shared
    # Whether another user's INBOX appears as `Other Users/ada/INBOX`. With `false` it appears as
    # `Other Users/ada`, as in Cyrus.
    explicit-inbox: true

  lmtp:
    # Whether a process with all roles takes mail from an MTA, such as Postfix. The role `lmtp` always does.
    enabled: false
    # The address and port for LMTP. Any program that reaches the port can send mail to all users. 0 picks a
    # free port. The address `none` closes the port, and leaves only the socket.
    address: 127.0.0.1
    port: 1024
    # A Unix socket on which to listen in addition to the port, such as `/run/culver/lmtp`. Every system user
    # who may enter the socket's directory can connect.
    socket: ""
    # Networks of load balancers that send the PROXY protocol. It works like `culver.imap.proxy-protocol-from`.
    proxy-protocol-from: ""
    # Networks of proxies that end TLS, and cannot report that. It works like `culver.imap.tls-ended-by`.
    tls-ended-by: ""
    # Networks of proxies that may report, by the command XCLIENT, for which client they deliver.
    # Comma-separated. See docs/integrating/delivery.md#tls-and-proxies.
    xclient-from: ""
    # The MTA that sends the redirects and replies of users' Sieve scripts, and mail from JMAP, as `host:port`, such as
    # `127.0.0.1:25`. If empty, such mail is not sent, and redirected messages stay in INBOX. See
    # docs/integrating/sieve.md.
    relay: ""
    # A PEM file with the CAs that may have issued the relay's certificate. With it, the relay must offer STARTTLS, with a
    # certificate for the host in `relay`. Without it, the relay must be in `culver.private-networks`.
    relay-authority: ""
    # Whether mail to a full account is returned to its sender. Otherwise the MTA keeps it and tries again.
    reject-over-quota: false

  # Culver can check the logins of users who send mail through an MTA. It speaks Dovecot's authentication
  # protocol. For the roles `all` and `lmtp`.
  auth:
    # Whether to listen on the port. See docs/operating/logins.md#smtp-auth-logins-at-the-mta.
    enabled: false
    # The address and port to listen on. The protocol has no TLS, so only clients in `culver.private-networks` are
    # accepted. Any of them can try passwords without delay. 0 picks a free port.
    address: 127.0.0.1
    port: 1026
    # A Unix socket on which to listen, with or without the port, such as `/run/culver/auth`. Every system user
    # who may enter the socket's directory can connect.
    socket: ""

  # Culver can answer three lookups of Postfix: which addresses exist, who may send from an address, and whether
  # an account is full. It speaks the socketmap and policy protocols. For the roles `all` and `lmtp`.
  lookup:
    # Whether to listen on the port. See docs/reference/mta.md#lookups.
    enabled: false
    # The address and port to listen on. There is no TLS, and any program that reaches the port can find out
    # which users exist. 0 picks a free port.
    address: 127.0.0.1
    port: 1027
    # A Unix socket on which to listen, with or without the port.
    socket: ""

  # Mail filters. Front ends read `enabled` and `port`. The other keys are read where the role `lmtp` runs.
  sieve:
    # Whether front ends serve ManageSieve, by which mail clients manage users' mail filters. They listen on
    # the address of IMAP, and take the same certificates and logins.
    enabled: false
    # The port for ManageSieve. 0 picks a free port.
    port: 4190
    # Scripts for all users, which run before and after each user's own script. Name a file, or a directory
    # whose `*.sieve` files run in the order of their names. The scripts are read at the start. See
    # docs/integrating/sieve.md#install-a-global-script-for-all-users.
    before: ""
    after: ""
    # The envelope sender of redirected mail. `auto` uses the address to which the message came, which passes SPF
    # checks, unless that would vouch for a forged From. `recipient` always uses that address. `sender` keeps the
    # original sender, for an MTA that rewrites it. You can also give a fixed address, or `<>`.
    # See docs/integrating/sieve.md#let-forwarded-mail-pass-spf.
    redirect-sender: auto
    # Whether a user's script may send mail under any address. Then every user can send in any other user's name,
    # so turn it on only if all users trust each other. Set the same value in all
    # roles. See docs/reference/sieve.md#senders.
    any-sender: false
    # How many addresses a script may notify of one message, from 0 to the value of `actions`.
    notifications: 4
    # How many actions a script may take for one message, and how many of the actions may be redirects. A script
    # that needs more fails. Set the same values in all roles, because front ends announce the limits and
    # mailbox nodes check imported scripts.
    actions: 32
    redirects: 4
    # To how many different addresses the filters of one account may send in an hour, from 1 to 4000. Beyond that,
    # the message stays in INBOX. Forwards to addresses in the script, forwards to computed addresses, and replies
    # are counted apart. Scripts for all users are not counted. Mailbox nodes read this key.
    addresses-per-hour: 200
    # How much work a script may do for one message, in millions of steps. A script that needs more fails.
    million-steps: 100
    # How many MiB of a body `:matches` and `:regex` compare. The comparison takes six times as much memory.
    # `:contains` always reads the whole body.
    body-mebibytes: 4
    # The header field with the spam filter's result, such as `X-Spam-Status`. The Sieve test `spamtest` reads
    # it. See docs/integrating/sieve.md#set-up-spamtest-and-virustest.
    spam-header: ""
    # The spam score at which `spamtest` reaches its highest value: 10, or 100 percent.
    spam-score-max: 10
    # The header field with the virus scanner's result, such as `X-Virus-Status`. The Sieve test `virustest`
    # reads it.
    virus-header: ""
    # The time zone of the tests `date` and `currentdate` where a script names none, such as `UTC` or
    # `Europe/Berlin`. If empty, it is the zone of the process with the role `lmtp`: that of `TZ`, or of the machine.
    time-zone: ""

  login:
    # The SASL mechanisms with which clients may log in, comma-separated, the same in front ends and mailbox
    # nodes. LOGIN, SCRAM-SHA-256 and SCRAM-SHA-256-PLUS can be added. Without PLAIN and LOGIN, clients cannot
    # send passwords, and IMAP's command LOGIN is disabled, too. See docs/reference/logins.md#mechanisms.
    mechanisms: PLAIN, EXTERNAL, OAUTHBEARER, XOAUTH2
    # Lets a client put two names into its login name. With the separator `*`, the name `ada*backup` logs in
    # with the password of `backup` and acts for `ada`. The separator is one of `*%/|!#`. If empty, names are
    # not split. See docs/operating/logins.md#master-users.
    acting-separator: ""
    # A PEM file with the CAs that sign client certificates, and with their revocation lists, if they
    # have some. Clients can then log in by certificate (EXTERNAL). See
    # docs/operating/logins.md#client-certificates.
    client-authority: ""
    # The attribute of a client certificate's subject that holds the login name, such as CN or UID. If empty,
    # the certificate's e-mail address is the login name.
    certificate-attribute: ""

  limits:
    # Networks whose clients are exempt from the limits on connections, commands and searches below, and from
    # `guesses-per-address`. Their wrong passwords still delay that user's logins from that address. Use it for
    # monitoring, load tests and proxies with limits of their own. Mailbox nodes read it for the console.
    # Comma-separated, such as `10.1.0.0/16, 2001:db8::/32`; an empty value trusts nobody. Limits on lines,
    # literals and time always apply.
    trusted-networks: 127.0.0.0/8, ::1
    # How many connections one address (one /64 with IPv6) may open in a minute. Further connections are closed
    # at once. Each further user who logs in from the address raises the limit by
    # `connections-per-user-and-address`.
    connections-per-minute: 120
    # Unauthenticated connections of all clients, but no more than fit into the memory. If there are more, the
    # oldest is closed.
    connections-before-login: 5000
    # Connections of one user to this front end: in total, and from one address (one /64 with IPv6).
    # At a limit, a new one displaces one that has been silent for two minutes, outside IDLE and NOTIFY.
    connections-per-user: 100
    connections-per-user-and-address: 40
    # How many commands one user may send in a second. Further commands wait.
    commands-per-second: 100
    # How many commands a user may send at once after a pause.
    command-burst: 1000
    # How many searches of one user run at the same time. A further search waits for up to 30 seconds, and then
    # gets NO.
    searches-per-user: 2
    # After two wrong passwords for a user from one address, the next attempt waits this long. The delay doubles
    # with each further wrong password. See docs/operating/logins.md#brute-force-protection.
    login-delay: 2s
    # The longest delay of a login. A client that would have to wait longer gets NO. At most `30s`, because
    # clients must log in within a minute.
    login-delay-max: 15s
    # How many wrong passwords a minute are allowed for one user, in total, from addresses that have tried more
    # than five in a day. Addresses from which the user has logged in before are exempt. Each trusted address
    # has this rate for each user by itself.
    guesses-per-user: 1
    # How many wrong passwords a minute are allowed from one address (one /48 with IPv6), for users who have not
    # logged in from there before. Each further user who logs in from the address raises the limit by one.
    guesses-per-address: 20
    # The largest message that clients may upload, 1 to 1024 MiB; announced as APPENDLIMIT.
    message-mebibytes: 50
    # The most messages that one command processes, announced as MESSAGELIMIT. The command takes the messages
    # with the highest UIDs, and reports where it stopped. 0 is no limit.
    messages-per-command: 0
    # The most messages that one APPEND or COPY adds, announced as SAVELIMIT. 0 is no limit. Do not set both
    # this key and `messages-per-command`.
    messages-per-save: 0

  mailbox:
    # Where the mailbox service listens if it is a process of its own.
    address: 127.0.0.1
    port: 7143
    # Where other processes find the mailbox nodes: host:port of each, comma-separated, or a gRPC target such as
    # `dns:///mailbox:7143` for all addresses of that name. Use exactly the same text in all processes, so that
    # all of them choose the same node for an account. See docs/operating/running.md#several-nodes.
    target: 127.0.0.1:7143
    # A node that starts takes its share of the accounts from the other nodes gradually, within this time. If
    # the accounts load slowly, it takes up to twice as long. From `0s`, which takes them at once, to `1h`. See
    # docs/reference/processes.md#joining.
    join-time: 60s
    # How long a node that stops may take to hand its accounts over to the other nodes. From `0s`, which stops
    # at once, to `1h`. See docs/reference/processes.md#stopping.
    handover-time: 20s
    # Before that, how long it may serve on while no other node is ready, or one is joining. From `0s` to `1h`.
    successor-time: 0s
    # How long the history of an account is kept, such as `14d` or `12h`, unless the account has a retention of
    # its own. Within this time, you can restore deleted messages and accounts, and any mailbox as it was at any
    # moment. See docs/operating/undo.md#deleted-mail.
    retention: 14d
    # Within which time a search index that has a copy loses the text of purged mail, `1d` to `365d`. Each purge
    # uploads most of the index again. Other indexes, and those of deleted accounts, do not wait.
    # See docs/reference/search.md#deleted-mail.
    index-purge: 14d
    # Whether new mail with a file gets the keyword `$HasAttachment`. See
    # docs/reference/mail-rules.md#attachments.
    attachment-keyword: false
    # How many accounts per second each node checks for data that is older than the retention period, to
    # delete it. 0 checks only accounts that change. A check without deletion costs five small reads.
    swept-accounts-per-second: 10
    # How many messages the mailbox service scans itself for one SEARCH, if the search service is unavailable or
    # still indexes the account. It also stops at 64 MiB and after ten seconds. Larger searches are refused with
    # UNAVAILABLE. 0 never scans. See docs/reference/search.md#searching-without-the-index.
    scanned-messages: 2000
    # The percentage of the heap in which a mailbox node keeps accounts, 1 to 50. Accounts that do not fit are
    # loaded again at their next use. Above 25, the other shares of the heap shrink. See
    # docs/reference/processes.md#shares-of-the-heap.
    account-heap-percent: 25
    # A file with keys that encrypt the secrets in the store, such as app passwords and second factors. Each
    # line is a key of 32 octets in base64, as `openssl rand -base64 32` prints it; `#` begins a comment. The
    # first key encrypts, and all keys decrypt. Use the same file on all mailbox nodes, and keep a copy. If
    # empty, the secrets are not encrypted.
    # See docs/operating/logins.md#encrypt-stored-credentials.
    credential-keys: ""
    # A file with the master keys for encryption at rest, in the format of `credential-keys`. It is read again
    # while the node runs. If a key in use is lost, so is the mail. See docs/operating/encryption.md.
    master-keys: ""
    # `auto` encrypts a store that has no accounts yet, if `master-keys` is set. Any other store then needs
    # `culver encryption enable`, and `cluster check` says DEGRADED until that has run. `true` also refuses to
    # start without master keys. `false` is for a store that is plain on purpose: nothing encrypts it by
    # itself, or reports it. See docs/operating/repair.md#the-store-is-not-encrypted.
    encrypt-new-store: auto
    # An `.mmdb` file that maps addresses to countries, such as `GeoLite2-Country.mmdb`. With it, Culver raises
    # an alert for a login from a new country. The file is read at the start. See
    # docs/operating/monitoring.md#misuse.
    country-database: ""

  accounts:
    # The domain that users may leave out of their login name. With `example.org`, the names `alice` and
    # `alice@example.org` lead to the same account, unless each name has an account of its own. Set the same
    # value in all mailbox nodes. See docs/operating/accounts.md#login-names-and-aliases.
    default-domain: ""
    # The minimum length of a password that a user chooses. An operator's commands accept any length. See
    # docs/reference/logins.md#password-policy.
    password-length: 8
    # How many cores of a mailbox node may hash passwords at a time; each takes 19 MiB. With 0, half of the
    # cores do, if the heap has room for them, and the others remain for mail when many users log in at once.
    hashing-cores: 0
    # How long a mailbox node remembers that a password was right, so that the next login needs no hash; from
    # `0s` to `30d`. A new password and a disabled account count at once. See
    # [Remembered passwords](../reference/logins.md#password-cache).
    remember-passwords: 1d

  # The quota of accounts for which `./culver account quota` has set none. Each value can be `unlimited`. Set
  # the same values in all mailbox nodes.
  quota:
    # How much mail one account may hold, such as `500M`, `20G` or `1.5 GB`. Units are powers of 1,024. With 0,
    # the account accepts no mail.
    storage: unlimited
    # How many messages one account may hold.
    messages: unlimited
    # How many mailboxes one account may have, at most 10000.
    mailboxes: unlimited

  # Culver can teach a spam filter what users move into Junk and out of it. Set the same values in all mailbox
  # nodes.
  spam:
    # The URL of Rspamd's controller, such as `http://127.0.0.1:11334`. Outside `culver.private-networks`, it needs
    # `https`.
    rspamd: ""
    # The controller's password, or a file with it, which is read again for each message.
    password: ""
    password-file: ""
    # The path of a program that teaches a filter other than Rspamd. The program gets `spam` or `ham` and an id
    # as arguments, and the message on its standard input. See docs/operating/spam.md#spamassassin-or-another-filter.
    command: ""
    # How long the filter may take for one message, up to `10m`. After this time, the message is sent again.
    timeout: 30s

  expiry:
    # After how many days mail is expunged from Trash and from Junk, such as `30d`, or `never`.
    # `./culver account expiry` overrides these values for one account. Set the same values in all mailbox
    # nodes.
    trash: never
    junk: never

  search:
    # Where the search service listens if it is a process of its own.
    address: 127.0.0.1
    port: 7144
    # The name by which accounts are routed to this search node. A named node that returns with its disk gets
    # the same accounts again, even at another address. Each node needs a name of its own. If empty, the node's
    # entry in `target` is used, or its address. See docs/operating/search-nodes.md#name-the-nodes.
    name: ""
    # Where the mailbox service finds the search nodes, in the same form as `culver.mailbox.target`.
    target: 127.0.0.1:7144
    # Whether to index the text of attached documents, such as PDF, office documents and archives. Separate
    # processes read them, each with up to 256 MiB of heap. See
    # docs/operating/search-nodes.md#search-in-attachments.
    attachments: true
    # Whether `cluster check` accepts that the kernel cannot confine these processes. Where it can, they are
    # confined all the same. See docs/operating/search-nodes.md#the-sandbox.
    allow-unconfined-workers: false
    # A directory in memory, in which these processes keep their files if the mailbox nodes have master keys.
    # See docs/operating/search-nodes.md#the-workers-files.
    memory-directory: /dev/shm
    # When new mail is indexed: `eager` indexes it in batches of a hundred messages, `lazy` at the account's
    # next search. See docs/reference/search.md#indexes.
    indexing: eager
    # How many indexes one process keeps open, 1 to 10000. Each takes a few MiB of heap, and dozens of file
    # handles and memory mappings; a large one counts as several. Opening another one takes milliseconds.
    open-indexes: 128
    # Whether to copy indexes into the store, so that a search node that takes over an account need not index
    # its mail again. `always`, `never`, or `auto`, which copies if search runs as a process of its own. See
    # docs/reference/search.md#copies-of-indexes.
    copies: auto
    # The copy of an index is updated after this many new messages, and when the process stops.
    copy-messages: 5000
    # The copy of an index is also updated this long after the first new message.
    copy-delay: 10m
    # How many MiB of copies one process writes per second.
    copy-mebibytes-per-second: 32
    # How many MiB of mail one process reads per second to index outdated messages again, as after an upgrade. See
    # docs/reference/search.md#outdated-messages.
    renewal-mebibytes-per-second: 8

  oidc:
    # The issuer identifier of the OpenID provider whose access tokens are accepted, such as
    # `https://login.example.org/realms/company`. It must begin with `https`, unless the provider runs on the
    # same machine. If empty, no tokens are accepted.
    issuer: ""
    # A PEM file with the CAs that may have issued the provider's certificate. If empty, the JDK's
    # CAs are trusted.
    authority: ""
    # A token must have one of these audiences, comma-separated. Required if `issuer` is set.
    audience: ""
    # If set, a token must have all of these scopes, comma-separated.
    scope: ""
    # If set, a token must have one of these authentication contexts, comma-separated. Use it to require a
    # second factor.
    acr: ""
    # If set, a token must have one of these authentication methods, comma-separated, such as `mfa`.
    amr: ""
    # The claim with the login name. The claim `email` counts only if the provider has verified the address.
    user-claim: email
    # The claim with the user's groups, with which mailboxes can be shared. Each login replaces the groups that
    # the user had. Dots lead to a nested claim, as in `realm_access.roles`. If empty, you manage groups with
    # `./culver group`.
    groups-claim: ""
    # Whether a user without an account gets one at their first login.
    add-accounts: false
    # Whether a session ends once its token has expired, between commands or in IDLE. Mail clients then log in
    # again with a new one. The console keeps its own lifetime.
    end-sessions: true
    # Whether an account is linked to its user's id at the provider, so that a later user with the same name is
    # refused, as is a token without an id. Turn it off if several users share one account, or if a user's id
    # differs from client to client. Any token with one of an account's names then opens it, so give no account a
    # leaver's address.
    link-accounts: true
    # Which tokens Culver asks the provider to check. `never` asks about none. `opaque` asks about tokens that
    # only the provider can read. `always` asks about all, so that a revoked token is rejected at once.
    introspection: never
    # Introspection needs a client at the provider: the client's id, and a file with its secret.
    client-id: ""
    client-secret-file: ""

  ldap:
    # The servers of an LDAP directory, comma-separated: `ldaps://host:port`, or `ldap://host:port` with
    # StartTLS. The directory checks the logins of accounts that have no password in Culver. If empty, LDAP is
    # off.
    servers: ""
    # Whether connections to `ldap://` addresses use StartTLS. `false` is allowed only for loopback addresses.
    start-tls: true
    # A PEM file with the CAs that may have issued the servers' certificates. If empty, the JDK's
    # CAs are trusted.
    authority: ""
    # The DN as which Culver binds to search for users, and a file with its password. If empty, Culver searches
    # anonymously.
    bind-dn: ""
    password-file: ""
    # The entry below which Culver searches for users.
    base: ""
    # The filter that finds a user. `{user}` stands for the name with which the user logs in.
    filter: (uid={user})
    # The attribute with the login name of the user's account. It must have one value.
    name-attribute: uid
    # The attribute with the user's groups, such as `memberOf`. It works like `culver.oidc.groups-claim`. See
    # docs/operating/ldap-oidc.md#take-groups-from-ldap-or-tokens.
    groups-attribute: ""
    # Whether a user without an account gets one at their first login, or with their first mail. See
    # docs/operating/ldap-oidc.md#create-accounts-at-the-first-login.
    add-accounts: false
    # Whether the directory has all users who have no password in Culver. The app passwords and sessions of anybody
    # else are then refused. Turn it off if some exist only at the OpenID provider. Then only a user whose
    # entry has gone is refused. See docs/operating/offboarding.md#offboard-a-user.
    has-all-users: true
    # The attributes that can hold an entry's permanent id, separated by commas; the first that it has counts. An account
    # refuses a later entry with the same name. Set "" if your directory gives entries new ids whenever it is loaded.
    id-attributes: entryUUID,objectGUID,nsUniqueId

  services:
    # Three PEM files by which the processes of a cluster trust each other: the certificate of this process, its
    # private key, and the CA that has issued the certificates of all processes. `./culver certificates`
    # creates the files. They are required for a mailbox or search service that other machines can reach.
    # Changed files are loaded within seconds.
    certificate: ""
    key: ""
    authority: ""
    # Also accepts calls without TLS, while the processes of a cluster get their certificates one by one. See
    # docs/operating/upgrading.md#encrypting-a-running-cluster.
    accept-plaintext: false
    # Calls other processes without TLS, and accepts such calls, on any network. Any machine that reaches the
    # port of a mailbox node can then read and delete all mail.
    insecure-plaintext: false

  site:
    # The port from which a standby fetches, with TLS of its own. If empty, there is none; 0 picks a free one.
    port: ""
    # The address to listen on. If empty, `culver.imap.address` is used.
    address: ""
    # How often a standby fetches. 0s stands for 1s on the embedded store, and for 5s on Cassandra.
    pause: 0s
    # How long a standby keeps expunged mail and deleted accounts, whatever the primary says.
    history: 35d
    # How fast each node of a standby copies accounts that it does not have yet.
    mebibytes-per-second: 32

  administration:
    # The loopback port for commands such as `./culver account`. 0 picks a free port, whose number the commands
    # find in the data directory.
    port: 0

  embedded:
    # The size of the embedded store's block cache, in MiB. The cache is outside the Java heap.
    cache-mebibytes: 64
    # How often the store's files are rewritten, so that deleted data leave them. `0s` turns that off.
    # See docs/operating/running.md#encryption-at-rest.
    scrub-interval: 7d

  # Old mail can move to an S3 bucket. For the roles `all` and `mailbox`.
  objects:
    # The URL of the S3 server. If empty, no mail moves.
    endpoint: ""
    # The name of an existing bucket that only this installation uses.
    bucket: ""
    # The region, which is part of each request's signature. Most servers other than AWS accept the default.
    region: us-east-1
    # The id and the secret of the S3 credentials.
    access-key: ""
    secret-key: ""
    # Files with the credentials, instead of `access-key` and `secret-key`. The files are read again for each
    # request.
    access-key-file: ""
    secret-key-file: ""
    # For credentials that expire: a file with the session token, which is read again for each request. See
    # docs/operating/object-storage.md#set-or-rotate-the-s3-access-key.
    session-token-file: ""
    # The URL of a security token service from which Culver gets credentials, instead of configured ones.
    sts-endpoint: ""
    # The ARN of the role for which the security token service issues credentials.
    role: ""
    # A file with the token that Culver presents to the security token service. The file is read again for each
    # renewal.
    identity-token-file: ""
    # A PEM file with the CAs that may have issued the S3 server's certificate. If empty, the JDK's
    # CAs are trusted.
    authority: ""
    # Whether the bucket's name is in the path of requests instead of their host name.
    path-style: true
    second:
      # A second bucket that gets the same mail. Each setting means the same as for the first bucket.
      endpoint: ""
      bucket: ""
      region: us-east-1
      access-key: ""
      secret-key: ""
      access-key-file: ""
      secret-key-file: ""
      session-token-file: ""
      sts-endpoint: ""
      role: ""
      identity-token-file: ""
      authority: ""
      path-style: true
    # Whether mail is deleted from the store once the buckets have it. See
    # docs/operating/object-storage.md#delete-the-stores-copy.
    delete-rows: false
    # Whether `delete-rows` may work with only one bucket.
    single-copy: false
    # A file with keys that encrypt the keys of accounts, in the format of `culver.mailbox.credential-keys`. If
    # the file is lost, so is the mail in the bucket. See docs/operating/object-storage.md#encryption-keys.
    keys: ""
    # How many MiB a node writes to the bucket and reads back in a second. A message counts as at least 32 KiB.
    mebibytes-per-second: 64
    # The age at which mail moves to the bucket.
    after: 7d
    # Messages above this many KiB move within a day instead; 0 moves none early. 128 suits a cluster.
    # See docs/reference/object-storage.md#large-mail.
    early-kibibytes: 0
    # How long Culver waits after writing an object before it reads the object back to check it. Some servers
    # lose new objects.
    settle: 1d
    # How long Culver waits after checking an object before it deletes the same mail from the store.
    delete-after: 1h
    # After this time, other nodes take over work that a node has begun and not finished. For deleting mail from
    # the store, they wait at least 10 seconds.
    abandon: 1h
    # How long an object stays in the bucket after the store has stopped using it. A backup can be restored for
    # as long. For 35 days after an outage, a lower value counts as 35 days.
    keep: 35d
    # How often Culver lists the buckets to find lost and unused objects.
    audit: 14d
    # How often Culver goes through the accounts to find mail to move. At least a second.
    round: 6h

  cassandra:
    # Some Cassandra nodes as `host:port`, comma-separated. Culver learns the other nodes from them.
    contact-points: 127.0.0.1:9042
    # The datacenter in which accounts are written. Set the same value in all mailbox nodes. See
    # docs/operating/cassandra.md#several-datacenters.
    datacenter: datacenter1
    # The keyspace, which Culver creates at its first start.
    keyspace: culver
    # The number of replicas. With 0, there are three, or as many as the datacenter has nodes if these are fewer.
    # The value counts only when the keyspace is created.
    replication-factor: 0
    # The user, and the file with only the password, if Cassandra requires a login. A changed password is used
    # for new connections, without a restart. See docs/operating/cassandra.md#set-up-a-password-and-tls.
    username: ""
    password-file: ""
    # A PEM file with the CA that issues the certificates of the Cassandra nodes. Setting it turns TLS
    # on. Without it, all nodes must be in `culver.private-networks`.
    authority: ""
    # Whether the certificate of a node must name its host or address. Turn it off only if the CA
    # issues certificates to Cassandra nodes alone.
    check-hosts: true
    # PEM files with a certificate and its key, if Cassandra requires them of its clients. Changed files are
    # used for new connections.
    certificate: ""
    key: ""
    # Accepts Cassandra's `commitlog_sync: periodic`, without an alert. A power cut can then lose
    # acknowledged mail. See docs/operating/cassandra.md#settings.
    allow-periodic-sync: false
    # Accepts mailbox nodes that differ in `datacenter`. An account that is used in more than one datacenter can
    # then lose acknowledged mail.
    allow-several-datacenters: false
    # Waits until `culver restore` has loaded the keyspace, instead of creating an empty one.
    await-restore: false
    # How long an existing account stays plain after `culver encryption enable`. A backup that runs meanwhile
    # could otherwise get mail without its key. Shorten it only if you take no backup on that day.
    encryption-delay: 1h

  management:
    # Whether to serve health checks (`/health`) and metrics (`/prometheus`) over HTTP. See
    # docs/operating/monitoring.md#health-checks and docs/reference/metrics.md#metrics.
    enabled: false
    # The address and port for health checks and metrics.
    address: 127.0.0.1
    port: 8143
    # A file with the least number of processes of each role, in lines such as `mailbox: 3`. Mailbox nodes read it again
    # when it changes. See docs/operating/monitoring.md#check-the-cluster.
    expected-processes: ""

  tracing:
    # The OpenTelemetry collector that gets traces by OTLP over gRPC, such as `http://127.0.0.1:4317`. If empty,
    # tracing is off. See docs/operating/logs.md#trace-slow-commands-with-opentelemetry.
    endpoint: ""
    # The share of IMAP commands that are traced, 0 to 1.
    ratio: 0.01
