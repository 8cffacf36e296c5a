# Installs the programs that tests use, and puts them on the path. Sourced by .ci/run, as root on Debian. What cannot be
# installed ends the run, as its tests would be skipped.

programs=${XDG_CACHE_HOME:-$HOME/.cache}/culver

update_lists() {
    [[ -n ${has_lists:-} ]] || apt-get update -qq
    has_lists=yes
}

install_packages() {
    [[ $(dpkg-query -W -f '${db:Status-Status}\n' "$@" 2>&1 | sort -u) != installed ]] || return 0
    update_lists
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends --no-upgrade "$@"
}

# unpack_packages FOLDER PACKAGE...: for packages that would start a server, or cannot be installed beside Postfix.
unpack_packages() {
    local folder=$programs/$1 package
    if [[ ! -f $folder/complete ]]; then
        update_lists
        rm -rf "$folder"
        mkdir -p "$folder"
        (cd "$folder" && apt-get download -qq -o APT::Sandbox::User=root "${@:2}")
        for package in "$folder"/*.deb; do
            dpkg-deb -x "$package" "$folder"
            rm "$package"
        done
        : >"$folder/complete"
    fi
    PATH=$PATH:$folder/usr/sbin:$folder/usr/bin
}

# create_environment FOLDER PACKAGE
create_environment() {
    if ! command -v micromamba >/dev/null; then
        echo ".ci/run: tests need $2; put it on the path, or micromamba, which installs it" >&2
        exit 1
    fi
    rm -rf "$1"
    micromamba create -q -y -p "$1" -c conda-forge "$2"
}

# from_conda_forge PROGRAM PACKAGE: for programs that Debian 12 lacks.
from_conda_forge() {
    local folder=$programs/${2%%=*}
    PATH=$PATH:$folder/bin
    command -v "$1" >/dev/null || create_environment "$folder" "$2"
}

has_version() {
    [[ $("$1" --version 2>/dev/null) == *[\ v]"$2".* ]]
}

# in_version PROGRAM PACKAGE VERSION: for compilers and interpreters, which must hide Debian's older ones.
in_version() {
    local folder=$programs/$2
    ! has_version "$1" "$3" || return 0
    PATH=$folder/bin:$PATH
    has_version "$1" "$3" || create_environment "$folder" "$2=$3"
}

packages=(
    # The clients that standalone/src/test/clients drives.
    chromium-driver curl fetchmail getmail6 imapfilter interimap isync libio-socket-ssl-perl libmail-imapclient-perl libnotmuch-dev
    mpop neomutt notmuch offlineimap3 python3 python3-venv roundcube-core roundcube-sqlite3 swaks thunderbird tmux xvfb
    # Dovecot, which tests compare with and import from, and Postfix.
    dovecot-imapd dovecot-sieve postfix
    # OpenLDAP, with its schemas and modules in their usual places.
    slapd
    # Faults of disks and networks; hashes and certificates.
    e2fsprogs exfat-fuse exfatprogs gcc iproute2 iptables libc6-dev libsodium23 openssl procps
    # Linters for Python and for shell scripts.
    flake8 mypy shellcheck
    # The libraries of Exim and HAProxy.
    libgnutls-dane0 libidn12 liblua5.3-0 libmariadb3 libopentracing-c-wrapper0 libpq5 libspf2-2
)
install_packages "${packages[@]}"

id Debian-exim >/dev/null 2>&1 || useradd --system --shell /usr/sbin/nologin Debian-exim
unpack_packages exim exim4-daemon-heavy
unpack_packages proxies haproxy libnginx-mod-mail nginx
unpack_packages prometheus prometheus # for promtool
unpack_packages horde php-horde-{exception,idna,imap-client,listheaders,mail,mime,secret,socket-client} \
    php-horde-{stream,stream-filter,stream-wrapper,support,text-flowed,translation,util}
export HORDE_LIBRARIES=$programs/horde/usr/share/php

from_conda_forge weed seaweedfs=4.18
from_conda_forge kubectl kubernetes-client
from_conda_forge helm kubernetes-helm
from_conda_forge cargo rust
in_version cc gcc 16
in_version node nodejs 26
in_version python3 python "$(<.python-version)"
