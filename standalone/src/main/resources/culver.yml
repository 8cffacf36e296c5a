# All configuration keys with their default values. A file for --config needs only the keys that it
# changes. Unknown keys are refused at the start.
culver:
  # Which part of Culver this process runs: all, frontend-imap, frontend-http, lmtp, mailbox or search.
  role: all
  # Where mail is stored: embedded (RocksDB in the data directory, for a single process), cassandra,
  # or memory (lost when the process ends).
  store: embedded
  # The directory for the embedded store, search indexes and the administration token.
  data: data
  # Whether the process warms up for a few seconds: one with a single role before it is ready, one with
  # all roles afterwards. Otherwise its first requests are slow.
  warm-up: true

  imap:
    # The address to listen on.
    address: 127.0.0.1
    # IMAP with STARTTLS. 0 picks a free port.
    port: 1143
    # IMAP over TLS. 0 picks a free port.
    tls-port: 1993
    # The certificate chain and its private key, both in PEM. They are required, because nobody can log
    # in without TLS. The LMTP server uses them, too.
    certificate: ""
    key: ""
    # A directory with certificates for other server names (SNI): NAME.crt with NAME.key, or fullchain.pem
    # with privkey.pem, in it or in its subdirectories. Changed files are loaded within seconds.
    certificates: ""
    # Lets clients log in without TLS. Only for loopback addresses.
    insecure-plaintext-login: false
    # Whether to announce LITERAL+. Clients then upload messages without waiting for permission, which
    # saves a round trip, but they also send messages that are refused. false announces LITERAL-.
    literal-plus: true
    # Whether to offer UNAUTHENTICATE, for programs that use one connection for many users. Turn it off
    # behind a proxy that checks only the first login.
    unauthenticate: true
    # Whether to announce I18NLEVEL=1. Searches then ignore only the case of letters: STRASSE does not find
    # Straße. They also take longer, as each message that the index finds is read.
    i18nlevel: false
    # Networks of load balancers that send the PROXY protocol, version 1 or 2. Each connection from them
    # must begin with its header, and all limits apply to the client's address in it. Comma-separated,
    # such as 10.1.0.5, 10.2.0.0/24. Any host in these networks can claim any address.
    proxy-protocol-from: ""
    # When the process stops, it closes this many connections a second, so that the clients do not all
    # log in again at the same time.
    drain-per-second: 50
    # If that would take longer than this, it closes them faster. In a cluster, allow a front end's
    # connections divided by the rate: 200 for 10,000.
    drain-seconds: 10

  http:
    # Whether a process with all roles serves the HTTP API and the console. The role frontend-http always does.
    enabled: false
    # The address to listen on. Empty: that of IMAP.
    address: ""
    # One port for TLS and, from loopback only, for plain HTTP. 0 picks a free port.
    port: 1443
    # A certificate chain and its private key, in PEM. Empty: those of IMAP.
    certificate: ""
    key: ""
    # Networks of reverse proxies, comma-separated. Their headers X-Forwarded-For and X-Forwarded-Proto are
    # believed, so they may end TLS themselves.
    trusted-proxies: ""
    # The calls of one token at one front end. Further ones get the status 429.
    calls-per-second: 100
    # For mailbox nodes: private networks, comma-separated, in which callers may name receivers of events
    # and servers to import from. Loopback is one, too.
    private-targets: ""

  pop3:
    # Whether front ends serve POP3. They listen on the address of IMAP, and take the same certificates,
    # logins and limits.
    enabled: false
    # POP3 with STLS, and over TLS. 0 picks a free port.
    port: 1110
    tls-port: 1995
    # The form of UIDLs: %u is the UID, %v the UIDVALIDITY, %08Xu eight hexadecimal digits. This is Dovecot's;
    # that of Cyrus is "%v.%u". If it changes, programs load all mail again.
    uidl-format: "%08Xu%08Xv"
    # A keyword, such as $POP3Deleted, that DELE sets instead of deleting. POP3 shows no mail that has it.
    hide-keyword: ""
    # Whether mail that a program has loaded is marked as read when it quits.
    mark-seen: false

  # How mail programs and Sieve scripts name mailboxes. Give all front ends and LMTP servers the same values.
  # An account can have its own separator, prefix and utf8: see the command "account names".
  names:
    # Between the levels of a name: "/" or ".".
    separator: "/"
    # Before all of a user's mailboxes but INBOX: empty, or one level with the separator, such as "INBOX.".
    prefix: ""
    # Whether to offer UTF8=ACCEPT and IMAP4rev2. After a move from a server without them, Thunderbird would
    # load all folders anew whose names are not ASCII.
    utf8: true
    # The level above the mailboxes of other users. Cyrus calls it "user".
    other-users: Other Users
    # The level above the mailboxes of accounts that belong to nobody.
    shared: Shared
    # Whether another user's INBOX is a level below their name. With false it is that name, as in Cyrus.
    explicit-inbox: true

  lmtp:
    # Whether a process with all roles takes mail from an MTA, such as Postfix. The role lmtp always does.
    enabled: false
    # The address and port to listen on. Whoever reaches them can send mail to all users. 0 picks a free port.
    address: 127.0.0.1
    port: 1024
    # A Unix socket on which to listen, too, such as /run/culver/lmtp. Whoever may enter its directory can
    # connect. Empty: none.
    socket: ""
    # Networks of load balancers that send the PROXY protocol, as culver.imap.proxy-protocol-from.
    proxy-protocol-from: ""
    # Networks of proxies that may report, by the command XCLIENT, for which client they deliver. Comma-separated.
    xclient-from: ""
    # The MTA that sends what users' Sieve scripts redirect or reply, as host:port, such as 127.0.0.1:25.
    # Empty: such mail is not sent, and redirected messages stay in INBOX.
    relay: ""
    # Whether mail to a full account is returned to its sender. Otherwise the MTA keeps it and tries again.
    reject-over-quota: false

  # Checks the logins of users who send mail through an MTA, by Dovecot's authentication protocol. For the
  # roles all and lmtp.
  auth:
    # Whether to listen on the port.
    enabled: false
    # The protocol has no TLS, and whoever reaches the port can try passwords without delay. 0 picks a free
    # port.
    address: 127.0.0.1
    port: 1026
    # A Unix socket on which to listen, with or without the port, such as /run/culver/auth. Whoever may enter
    # its directory can connect. Empty: none.
    socket: ""

  # Tells Postfix which addresses exist, who may send as them, and whether their mailboxes are full, by its
  # socketmap and policy protocols. For the roles all and lmtp; the keys are like those above.
  lookup:
    enabled: false
    address: 127.0.0.1
    port: 1027
    socket: ""

  sieve:
    # Whether front ends serve ManageSieve, by which mail programs manage users' mail filters. They listen on
    # the address of IMAP, and take the same certificates and logins.
    enabled: false
    # 0 picks a free port.
    port: 4190
    # The other keys of this group are read where the role lmtp runs.
    # Scripts for all users, which run before and after their own: a file, or a directory whose *.sieve files run
    # in the order of their names. They are read at the start. Empty: none.
    before: ""
    after: ""
    # The envelope sender of redirected mail: sender (unchanged, which fails SPF checks), recipient (the address
    # to which the message came), an address, or "<>".
    redirect-sender: sender
    # To how many addresses a script may send notifications about one message, at most actions.
    notifications: 4
    # What a script may do for one message: actions, redirects among them, and work. A script that needs more fails.
    # Set redirects and actions in all roles: front ends announce them, and mailbox nodes check imported scripts.
    actions: 32
    redirects: 4
    million-steps: 100
    # How much of a body :matches and :regex compare; it takes six times that in memory. :contains reads all.
    body-mebibytes: 4
    # The header field in which the spam filter reports, for spamtest, such as X-Spam-Status. Empty: none.
    spam-header: ""
    # The score from which spamtest is 10, or 100 percent.
    spam-score-max: 10
    # The header field in which the virus scanner reports, for virustest, such as X-Virus-Status. Empty: none.
    virus-header: ""

  login:
    # How clients may log in: SASL mechanisms, comma-separated, the same in front ends and mailbox nodes.
    # Without PLAIN and LOGIN, clients cannot send passwords; IMAP's command LOGIN is then disabled, too.
    # LOGIN, SCRAM-SHA-256 and SCRAM-SHA-256-PLUS are possible, too: see docs/operating/logins.md.
    mechanisms: PLAIN, EXTERNAL, OAUTHBEARER, XOAUTH2
    # Separates two names in the login name of a client: with "*", ada*backup logs in with the password of
    # backup and acts for ada. One of * % / | ! #; empty for none.
    acting-separator: ""
    # A PEM file with the authorities that sign client certificates, and with their revocation lists, if they
    # have some. Clients can then log in by certificate (EXTERNAL).
    client-authority: ""
    # The attribute of a certificate's subject that is the login name, such as CN or UID. Empty: the
    # certificate's e-mail address is.
    certificate-attribute: ""

  limits:
    # The limits below do not apply to clients in these networks, such as monitoring, load tests and
    # proxies with limits of their own. Comma-separated, such as 10.1.0.0/16, 2001:db8::/32; "" is none.
    # Limits on lines, literals and time always apply.
    trusted-networks: 127.0.0.0/8, ::1
    # New connections from one address (one /64 with IPv6). Further ones are closed at once.
    connections-per-minute: 120
    # Unauthenticated connections of all clients. If there are more, the oldest is closed.
    connections-before-login: 5000
    # Connections of one user to this front end: in total, and from one address (one /64 with IPv6).
    connections-per-user: 60
    connections-per-user-and-address: 20
    # Commands of one user per second; further ones wait. After a pause, a user can send a burst.
    commands-per-second: 100
    command-burst: 1000
    # Concurrent searches of one user. Others wait for up to 30 seconds, and are then refused.
    searches-per-user: 2
    # After two wrong passwords for a user from one address, the next attempt waits this long, then twice
    # as long, up to the maximum. 30s at most, as clients must log in within a minute.
    login-delay: 2s
    login-delay-max: 15s
    # Wrong passwords a minute for one user, from all addresses that have tried more than five in a day.
    # Addresses where the user has logged in before are exempt.
    guesses-per-user: 1
    # Wrong passwords a minute from one address (one /48 with IPv6), for users who have not logged in there
    # before. Each further user who logs in from the address adds one.
    guesses-per-address: 20
    # The largest message that clients may upload, 1 to 1024 MiB; announced as APPENDLIMIT.
    message-mebibytes: 50
    # MESSAGELIMIT: the most messages that one command processes. It takes those with the highest UIDs,
    # and reports where it stopped. SAVELIMIT: the most messages that one APPEND or COPY adds. Set at
    # most one of the two; 0 is no limit.
    messages-per-command: 0
    messages-per-save: 0

  mailbox:
    # Where the mailbox service listens if it is a process of its own.
    address: 127.0.0.1
    port: 7143
    # Where other processes find the mailbox nodes: host:port of each, comma-separated, or a gRPC target
    # such as dns:///mailbox:7143 for all addresses of that name. Use exactly the same text in all
    # processes, so that all of them choose the same node for an account.
    target: 127.0.0.1:7143
    # Over how long a node that starts takes its share of the accounts from the others, at most; up to
    # twice as long if they load slowly. 0s takes them at once.
    join-time: 60s
    # How long a node that stops may take to hand its accounts over to the others. 0s stops at once.
    handover-time: 20s
    # The retention period of accounts without one of their own. Until it is over, deleted messages and
    # accounts can be restored, and a mailbox can be restored as it was at any time. 14d are fourteen
    # days, 12h twelve hours.
    retention: 14d
    # How many accounts per second each node checks for data that is older than the retention period, to
    # delete it. 0 checks only accounts that change. A check without deletion costs five small reads.
    swept-accounts-per-second: 10
    # How many messages the mailbox service scans itself for one SEARCH, if the search service is
    # unavailable or still indexes the account. It also stops at 64 MiB and after ten seconds. Larger
    # searches are refused with UNAVAILABLE. 0 never scans.
    scanned-messages: 2000
    # The share of the heap in which a mailbox node keeps accounts, 1 to 50. Accounts that do not fit are
    # loaded again at their next use. What SORT and THREAD compare may take half as much again.
    account-heap-percent: 25
    # A file with keys that encrypt app passwords and second factors in the store: 32 octets in base64 a
    # line, as openssl rand -base64 32 prints them. The first one encrypts, all decrypt. Use the same file
    # on all mailbox nodes, and keep a copy. "" does not encrypt.
    credential-keys: ""
    # A file that knows the countries of addresses, such as GeoLite2-Country.mmdb, to report logins from a
    # new one. It is read at the start. "" does without.
    country-database: ""

  accounts:
    # The domain whose users may log in without it: with example.org, alice and alice@example.org are names
    # of the same account, unless there is one for each. Set the same value in all mailbox nodes.
    default-domain: ""
    # The least length of a password that a user chooses. An operator's commands take any.
    password-length: 8

  quota:
    # The limits of accounts for which ./culver account quota has set none: octets, such as 500M or 20G;
    # messages; mailboxes (10000 at most); or unlimited. Set the same values in all mailbox nodes.
    storage: unlimited
    messages: unlimited
    mailboxes: unlimited

  # A spam filter that learns what users move into Junk and out of it. Set the same values in all mailbox nodes.
  spam:
    # The URL of Rspamd's controller, such as http://127.0.0.1:11334. Empty: none.
    rspamd: ""
    # The controller's password, or a file with it, which is read again for each message.
    password: ""
    password-file: ""
    # For other filters, the path of a program. It gets spam or ham and an id as arguments, and the message
    # on its input. Empty: none.
    command: ""
    # How long the filter may take for one message. Then it is sent again.
    timeout: 30s

  expiry:
    # After how many days mail is expunged from Trash and from Junk, such as 30d, or never; for accounts for
    # which ./culver account expiry has set nothing. Set the same values in all mailbox nodes.
    trash: never
    junk: never

  search:
    # Where the search service listens if it is a process of its own.
    address: 127.0.0.1
    port: 7144
    # The name by which accounts are routed to this node, so that it gets them again when it returns with its
    # disk and another address. Each node needs its own. Empty: its entry in the target, or its address.
    name: ""
    # Where the mailbox service finds the search nodes, in the same form as culver.mailbox.target.
    target: 127.0.0.1:7144
    # Whether to index the text of attached documents, such as PDF, office documents and archives. Up to
    # two separate processes read them, each with up to 256 MiB of heap.
    attachments: true
    # When new mail is indexed: eager, by the hundred; or lazy, with the next search.
    indexing: eager
    # How many indexes one process keeps open, 1 to 10000. Each takes a few MiB of heap, and dozens of file
    # handles and memory mappings; a large one counts as several. Opening another one takes milliseconds.
    open-indexes: 128
    # Whether to copy indexes to the mailbox service's store, so that a node that takes over an account
    # need not index its mail again: auto (if search is a process of its own), always or never.
    copies: auto
    # A copy is updated after this many new messages, or this long after the first of them; and when the
    # process stops.
    copy-messages: 5000
    copy-delay: 10m
    # How many MiB of copies one process writes per second.
    copy-mebibytes-per-second: 32

  oidc:
    # The OpenID provider whose access tokens are accepted, by its issuer identifier, such as
    # https://login.example.org/realms/company. It must begin with https, except on this machine. Empty
    # accepts no tokens.
    issuer: ""
    # A PEM file with the authorities that may have issued the provider's certificate. Empty trusts those
    # of the JDK.
    authority: ""
    # What a token must contain: one of these audiences; all of these scopes; one of these authentication
    # contexts (acr) and methods (amr), by which the provider reports a second factor. Comma-separated. Only
    # the audience is required.
    audience: ""
    scope: ""
    acr: ""
    amr: ""
    # The claim with the login name. email counts only if the provider has verified the address.
    user-claim: email
    # The claim with the user's groups, with which mailboxes can be shared. Each login replaces the groups that
    # the user had. Empty leaves them to ./culver group.
    groups-claim: ""
    # Whether users without an account get one at their first login, or with their first mail.
    add-accounts: false
    # Whether a session ends within five minutes after its token has expired. Mail programs then log in again
    # with a new one.
    end-sessions: false
    # Which tokens the provider is asked about: never; opaque, those that only it can read; or always, so that
    # revoked tokens are refused at once. Needs a client at the provider: its id, and a file with its secret.
    introspection: never
    client-id: ""
    client-secret-file: ""

  ldap:
    # The servers of an LDAP directory that knows the passwords of accounts without one here:
    # ldaps://host:port, or ldap://host:port with StartTLS. Comma-separated. Empty asks none.
    servers: ""
    # false connects to ldap:// addresses without TLS. Only for loopback addresses.
    start-tls: true
    # A PEM file with the authorities that may have issued the servers' certificates. Empty trusts those of
    # the JDK.
    authority: ""
    # The entry that searches for users, and a file with its password. Empty searches anonymously.
    bind-dn: ""
    password-file: ""
    # Where users are searched, and how. {user} stands for the name with which a user logs in.
    base: ""
    filter: (uid={user})
    # The attribute with the login name of the user's account. It must have one value.
    name-attribute: uid
    # The attribute with the user's groups, such as memberOf: as groups-claim above.
    groups-attribute: ""
    # Whether users without an account get one at their first login.
    add-accounts: false

  services:
    # By which certificate the processes of a cluster trust each other: PEM files with the certificate of
    # this process, its private key, and the authority that has issued all of them. ./culver certificates
    # creates them. They are required for a mailbox or search service that other machines can reach.
    # Changed files are loaded within seconds.
    certificate: ""
    key: ""
    authority: ""
    # Also accepts calls without TLS, while the processes of a cluster get their certificates one by one.
    accept-plaintext: false
    # Calls other processes without TLS, and accepts such calls, on any network. Whoever reaches the port of
    # a mailbox service can then read and delete all mail.
    insecure-plaintext: false

  administration:
    # The loopback port for commands such as ./culver account. 0 picks a free one, which the commands find
    # in the data directory.
    port: 0

  embedded:
    # The memory for the store's block cache, in MiB.
    cache-mebibytes: 64
    # Whether a store that an earlier version created gets the latest format. New mail is then
    # downloaded faster, and earlier versions refuse the store.
    upgrade-format: false

  # Old mail in object storage; for the roles all and mailbox. Off without an endpoint.
  objects:
    # The URL of the S3 server, and a bucket that exists there and that nobody else writes.
    endpoint: ""
    bucket: ""
    # Part of each request's signature. Servers other than AWS mostly take this one.
    region: us-east-1
    # The credentials, or files with them. The files are read again for each request.
    access-key: ""
    secret-key: ""
    access-key-file: ""
    secret-key-file: ""
    # For keys that expire: a file with their session token.
    session-token-file: ""
    # Instead of keys: a security token service that gives them for this role and the token in this file.
    sts-endpoint: ""
    role: ""
    identity-token-file: ""
    # A PEM file with the certificates that have signed the server's. Empty: those of the JDK.
    authority: ""
    # Whether the bucket's name is in the path of requests instead of their host name.
    path-style: true
    # Another bucket that gets the same mail, with the same keys as above.
    second:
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
    # Whether the store's own copy of moved mail is deleted. Earlier versions then refuse the store.
    delete-rows: false
    # Whether one bucket is enough for that.
    single-copy: false
    # A file with keys that encrypt the keys of accounts, like credential-keys. If it is lost, so is
    # the mail in the bucket.
    keys: ""
    # What a node writes and reads back in a second; a message counts as at least 32 KiB.
    mebibytes-per-second: 64
    # The age of mail that moves.
    after: 7d
    # From writing an object until it is read back. Some servers lose young objects.
    settle: 1d
    # From then until rows are deleted.
    delete-after: 1h
    # After which other nodes take over work that a node has begun.
    abandon: 1h
    # How long an object stays after it was replaced: for so long, a backup can be restored.
    keep: 35d
    # Between two lists of the bucket, which find lost and unused objects.
    audit: 14d
    # Between two rounds over the accounts.
    round: 6h

  cassandra:
    # Comma-separated host:port.
    contact-points: 127.0.0.1:9042
    datacenter: datacenter1
    keyspace: culver
    # The number of replicas. Used only when the keyspace is created.
    replication-factor: 1
    # The user, and the file with only the password, if Cassandra requires a login. A changed password is
    # used for new connections, without a restart.
    username: ""
    password-file: ""
    # PEM file with the certificate of the authority that issues those of the Cassandra nodes. It turns TLS
    # on.
    authority: ""
    # Whether the certificate of a node must name its host or address. Turn it off only if the authority
    # issues certificates to Cassandra nodes alone.
    check-hosts: true
    # PEM files with a certificate and its key, if Cassandra requires them of its clients. Changed files are
    # used for new connections.
    certificate: ""
    key: ""
    # Two ways to run Cassandra that can lose acknowledged mail. Mailbox nodes refuse them unless they are
    # allowed here: commitlog_sync: periodic, with several replicas; and mailbox nodes that differ in the
    # datacenter above, unless each account is used in only one of them.
    allow-periodic-sync: false
    allow-several-datacenters: false
    # Messages of up to 16 KiB are stored beside their metadata, which takes fewer statements. Mailbox nodes
    # of earlier versions do not find these messages. So if one of them created the keyspace, turn this on
    # once all are upgraded.
    join-small-messages: false

  management:
    # Whether to serve health checks (/health) and metrics (/prometheus) over HTTP.
    enabled: false
    address: 127.0.0.1
    port: 8143

  tracing:
    # The OpenTelemetry collector for traces, by OTLP over gRPC, such as http://127.0.0.1:4317. Empty turns
    # tracing off.
    endpoint: ""
    # The share of IMAP commands that are traced, 0 to 1.
    ratio: 0.01
