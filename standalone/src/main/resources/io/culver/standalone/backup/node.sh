# What a Cassandra node does with shared storage. NodeCommands sends this text, followed by the call of one function.
set -eu
umask 077
export LC_ALL=C

fail() {
    echo "$*" >&2
    exit 1
}

# sees FILE: without the mount, the node would fill its own disk.
sees() {
    [ -r "$1" ] || fail "the node cannot read $1: mount the storage at the same path, and use the same user id"
}

# list TAG: prints for each file of the snapshots its path, its size, the CRC of its SSTable, and its name in the storage.
# Cassandra reuses the names of SSTables and rewrites some components, so that name has the size, the time and the CRC.
list() {
    find . -ignore_readdir_race -path "./*/snapshots/$1/*" -type f -printf '%P %s %T@\n' | while read -r file size time; do
        crc=
        [ ! -f "${file%-*}-Digest.crc32" ] || read -r crc <"${file%-*}-Digest.crc32" || true
        case $crc in *[!0-9]*) fail "${file%-*}-Digest.crc32 is damaged: run nodetool verify" ;; esac
        echo "$file $size ${crc:=none} ${file%%/*}/${file##*/}@$size-$time-$crc"
    done
}

# crc32 FILE SIZE: gzip ends its output with the CRC. Python is faster for large files, but may be missing.
crc32() {
    [ "$2" -gt 1000000 ] && python3 -I -c 'import sys, zlib
crc = 0
for part in iter(lambda: sys.stdin.buffer.read(1 << 20), b""): crc = zlib.crc32(part, crc)
print(crc)' <"$1" 2>/dev/null || gzip -1 <"$1" | tail -c 8 | od -An -N4 -tu4 --endian=little | tr -d ' '
}

# store FILE SIZE CRC TARGET: sets sum. TARGET.sha256 is written last, so a copy without it is not trusted.
store() {
    if [ "${1##*-}" = Data.db ] && [ "$3" != none ] && [ "$(crc32 "$1" "$2")" != "$3" ]; then
        fail "$1 does not match its Digest.crc32: run nodetool verify"
    fi
    sum=$(sha256sum <"$1")
    if [ ! -f "$4" ] || [ "$(sha256sum <"$4")" != "$sum" ]; then
        mkdir -p "${4%/*}"
        rm -f "$4.sha256"
        dd if="$1" of="$4" bs=1M conv=fsync oflag=nocache status=none
        [ "$(sha256sum <"$4")" = "$sum" ] || fail "$4 differs from the file on the node"
    fi
    sum=${sum%% *}
    env echo "$sum" >"$4.sha256" # the shell's own echo does not name the cause of a failure
}

# sound SUM FILE DAYS: reads each file once in DAYS days, from the storage and not from the node's cache.
sound() {
    [ $(((0x${1%"${1#????}"} + day) % $3)) = 0 ] || return 0
    dd if="$2" iflag=nocache count=0 status=none 2>/dev/null || true
    [ "$(sha256sum <"$2")" = "$1  -" ]
}

# copy TAG DIRECTORY DAYS: copies the files that the directory lacks or has damaged, and prints the checksums of all.
copy() {
    day=$(($(date +%s) / 86400))
    exec 9<.
    flock 9 # the copy of an interrupted command may still run
    list "$1" | while read -r file size crc name; do
        if [ -f "$2/$name.sha256" ] && read -r sum <"$2/$name.sha256" && [ ${#sum} = 64 ] && [ "$sum" = "${sum#*[!0-9a-f]}" ] &&
            [ "$(stat -c %s "$2/$name" 2>/dev/null)" = "$size" ] && sound "$sum" "$2/$name" "$3"; then
            echo "kept $size $sum $name"
        else
            store "$file" "$size" "$crc" "$2/$name"
            echo "copied $size $sum $name"
        fi
    done
    sync "$2"/* "$2" "$2/.." "$2/../.." 2>/dev/null || true # some file systems cannot sync a directory
}

# check COPY: reads all files of one node's copy.
check() {
    sees "$1/SHA256SUMS"
    cd "$1"
    sha256sum --check --strict SHA256SUMS
}

# load COPY TABLE-DIRECTORY KEYSPACE/TABLE SSTABLES LOADER: the loader gets links, and copies of what it may rewrite.
load() {
    links=$(mktemp -d)
    trap 'rm -rf "$links"' EXIT
    mkdir -p "$links/$3"
    grep -F "/$2/" "$1/SHA256SUMS" | cut -c 67- | while read -r file; do
        name=${file##*/}
        name=${name%@*}
        case " $4 " in *" ${name%-*}-Data.db "*) ;; *) continue ;; esac
        case $name in
            *-Summary.db | *-Statistics.db | *-TOC.txt) cp "$1/$file" "$links/$3/$name" ;;
            *) ln -s "$1/$file" "$links/$3/$name" ;;
        esac
    done
    sh -c "$5 \"\$1\"" sh "$links/$3"
}
