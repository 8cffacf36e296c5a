# Installs the programs that tests use, and puts them on the path. Sourced by .ci/run, as root on Debian.

# The clients that standalone/src/test/clients drives; Dovecot, which tests compare with and import from; Postfix, which delivers mail.
clients=(
    chromium-driver curl dovecot-imapd dovecot-sieve getmail6 imapfilter interimap isync libio-socket-ssl-perl libmail-imapclient-perl
    fetchmail libsodium23 mpop neomutt offlineimap3 postfix roundcube-core roundcube-sqlite3 swaks thunderbird tmux xvfb
    libnotmuch-dev notmuch
)
if ! dpkg -s "${clients[@]}" >/dev/null 2>&1; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${clients[@]}"
fi

# Exim cannot be installed beside Postfix, so its program is unpacked. Without it, its test is skipped.
exim=${XDG_CACHE_HOME:-$HOME/.cache}/culver/exim
unpack_exim() {
    mkdir -p "$exim" && apt-get update -qq &&
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends libgnutls-dane0 libidn12 libmariadb3 libpq5 libspf2-2 &&
        (id Debian-exim >/dev/null 2>&1 || useradd --system --shell /usr/sbin/nologin Debian-exim) &&
        (cd "$exim" && apt-get download -qq exim4-daemon-heavy && dpkg-deb -x exim4-daemon-heavy_*.deb . && rm exim4-daemon-heavy_*.deb)
}
"$exim/usr/sbin/exim4" -C /dev/null -bV >/dev/null 2>&1 || unpack_exim || echo "Exim could not be unpacked; its test is skipped" >&2
PATH=$PATH:$exim/usr/sbin

# HAProxy and nginx's mail proxy are unpacked, as their packages would start them. Without them, their tests are skipped.
proxies=${XDG_CACHE_HOME:-$HOME/.cache}/culver/proxies
unpack_proxies() {
    local libraries package
    mkdir -p "$proxies" && apt-get update -qq &&
        mapfile -t libraries < <(apt-cache depends haproxy nginx | awk '$1 == "Depends:" && $2 ~ /^lib/ { print $2 }') &&
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends --no-upgrade "${libraries[@]}" || return
    for package in libnginx-mod-mail nginx haproxy; do
        (cd "$proxies" && apt-get download -qq "$package" && dpkg-deb -x "$package"_*.deb . && rm "$package"_*.deb) || return
    done
}
"$proxies/usr/sbin/haproxy" -v >/dev/null 2>&1 || unpack_proxies ||
    echo "HAProxy and nginx could not be unpacked; their tests are skipped" >&2
PATH=$PATH:$proxies/usr/sbin

# Horde's IMAP library needs no installation, so it is unpacked. Without it, that client is skipped.
horde=${XDG_CACHE_HOME:-$HOME/.cache}/culver/horde
export HORDE_LIBRARIES=$horde/usr/share/php
unpack_horde() {
    mkdir -p "$horde" && apt-get update -qq && (
        cd "$horde" &&
            apt-get download -qq php-horde-{exception,idna,imap-client,listheaders,mail,mime,secret,socket-client} \
                php-horde-{stream,stream-filter,stream-wrapper,support,text-flowed,translation,util} &&
            for package in *.deb; do dpkg-deb -x "$package" . && rm "$package" || exit; done
    )
}
[ -f "$HORDE_LIBRARIES/Horde/Util.php" ] || unpack_horde || echo "Horde could not be unpacked; its test is skipped" >&2

# promtool tests the alarm rules. It is unpacked, as the package would start Prometheus. Without it, that test is skipped.
prometheus=${XDG_CACHE_HOME:-$HOME/.cache}/culver/prometheus
unpack_promtool() {
    mkdir -p "$prometheus" && apt-get update -qq &&
        (cd "$prometheus" && apt-get download -qq prometheus && dpkg-deb -x prometheus_*.deb . && rm prometheus_*.deb)
}
[ -x "$prometheus/usr/bin/promtool" ] || unpack_promtool || echo "promtool could not be unpacked; its test is skipped" >&2
PATH=$PATH:$prometheus/usr/bin

# SeaweedFS, the second server for the contract of buckets. Without it, that test is skipped.
if ! command -v weed >/dev/null && command -v micromamba >/dev/null; then
    seaweedfs=${XDG_CACHE_HOME:-$HOME/.cache}/culver/seaweedfs
    [ -x "$seaweedfs/bin/weed" ] || micromamba create -q -y -p "$seaweedfs" -c conda-forge seaweedfs=4.18 ||
        echo "SeaweedFS could not be installed; its test is skipped" >&2
    PATH=$PATH:$seaweedfs/bin
fi
