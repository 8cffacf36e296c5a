# Builds a program if that is needed, for ./culver and perf/launch. Sourced, not run; plain POSIX shell.
#
# A program never runs from Maven's output, which each build overwrites: a JVM crashes if its jars or native libraries
# change. It runs from a copy in target/builds, which stays as long as a process uses it. The file target/builds/MODULE
# names the module's newest copy, and has the date of its build.

# is_stale ROOT FILE: whether the file is missing, or older than a source or pom below the root. A folder's date shows
# that a source was deleted.
is_stale() {
    [ ! -f "$2" ] || [ -n "$(find "$1" \( -name target -o -name .git -o -name test -o -path "$1/house" \) -prune -o \
        \( -path '*/src/main/*' -o -name pom.xml \) -newer "$2" -print 2>/dev/null | head -n 1)" ]
}

# use_build ROOT MODULE: sets $build to the folder of the module's program, and builds it first if sources have changed.
# Exits if that fails.
use_build() {
    builds=$1/target/builds
    if ! is_stale "$1" "$builds/$2" && hold "$2"; then
        return 0
    fi
    require_writable "$1"
    {
        lock_checkout
        if is_stale "$1" "$builds/$2" || ! hold "$2"; then
            ! is_stale "$1" "$1/$2/target/built" || compile "$1" "$2"
            copy_build "$1/$2/target" "$2"
            hold "$2"
            remove_unused_copies
        fi
    } 9>>"$builds/lock"
}

# hold MODULE: sets $build to the module's newest copy, and keeps it from being removed until this process has ended.
# Java inherits the descriptor. Fails if the copy is gone.
hold() {
    read -r newest <"$builds/$1" && build=$builds/$newest && [ -f "$build/in-use" ] &&
        command exec 8<"$build/in-use" && lock -s 8 && [ -f "$build/in-use" ]
}

# copy_build TARGET MODULE: makes what Maven has built the module's newest copy. Equal jars have the same name, and so
# keep their copy with its record for fast starts.
copy_build() {
    rm -rf "$builds/part" "$builds/next"
    touch -r "$1/built" "$builds/next.date"
    newest=$2-$(cat "$1/culver-$2.jar" "$1"/lib/culver-*.jar | cksum | tr ' ' -)
    if [ ! -f "$builds/$newest/in-use" ]; then
        mkdir "$builds/part"
        cp -R "$1/culver-$2.jar" "$1/lib" "$builds/part"
        [ ! -d "$1/native" ] || cp -R "$1/native" "$builds/part"
        : >"$builds/part/in-use"
    fi
    # Maven deletes the file "built" before it changes any of these, and writes it last.
    if [ ! -f "$1/built" ] || [ "$1/built" -nt "$builds/next.date" ]; then
        echo 'culver: Maven is building this checkout; run the command again when it has ended' >&2
        exit 1
    fi
    if [ -d "$builds/part" ]; then
        rm -rf "${builds:?}/$newest" # what is left of an interrupted removal
        mv "$builds/part" "$builds/$newest"
    fi
    echo "$newest" >"$builds/next"
    touch -r "$builds/next.date" "$builds/next"
    mv -f "$builds/next" "$builds/$2"
    rm "$builds/next.date"
}

# remove_unused_copies: removes each copy that is not the newest of its module, unless a process holds it.
remove_unused_copies() {
    for copy in "$builds"/*-*-*; do
        name=${copy##*/}
        [ "$name" != "$(cat "$builds/${name%%-*}" 2>/dev/null)" ] || continue
        { ! lock -n 7 || { rm "$copy/in-use" && rm -rf "$copy"; }; } 7>>"$copy/in-use"
    done
}

# require_writable ROOT: makes the folder of the copies, or exits.
require_writable() {
    for folder in "$1" "$1/target" "$1/target/builds" "$1/standalone/target"; do
        if [ -e "$folder" ] && [ ! -w "$folder" ]; then
            echo "culver: cannot build, because $folder is read-only; copy the checkout to a directory of your own" >&2
            exit 1
        fi
    done
    mkdir -p "$1/target/builds"
}

# lock_checkout: waits for other builds, by the file at descriptor 9. Maven inherits the descriptor, so the lock lasts
# until both have ended, however they end.
lock_checkout() {
    if ! lock -n 9; then
        echo 'culver: waiting for another build of this checkout' >&2
        lock -x 9
    fi
}

# lock -x|-n|-s DESCRIPTOR: locks the file alone, or the same but fails instead of waiting, or shares the lock. macOS
# has no flock, but Perl.
lock() {
    if command -v flock >/dev/null; then
        flock "$1" "$2"
    else
        perl -MFcntl=:flock -e 'exit !flock(STDIN, {x => LOCK_EX, n => LOCK_EX | LOCK_NB, s => LOCK_SH}->{$ARGV[0]})' \
            "${1#-}" <&"$2"
    fi
}

# compile ROOT MODULE: runs Maven without tests and linters, and names each module as it begins. Maven compiles only
# the modules that have changed.
compile() {
    log=$1/target/build.log
    running=$1/target/build.running
    if [ -e "$running" ]; then
        # The last build was interrupted, and Maven would take its half-written files for up to date.
        for output in "$1"/*/target; do
            rm -rf "$output/classes" "$output/generated-sources" "$output/protobuf-maven-plugin" "${output:?}/lib" \
                "$output/native" "$output"/*.jar "$output/built"
        done
        rm "$running"
    fi
    mkfifo "$running"
    if [ -f "$1/standalone/target/built" ]; then
        printf 'culver: building what is new or has changed ' >&2
    else
        printf 'culver: building (once, about two minutes) ' >&2
    fi
    (cd "$1" && exec ./mvnw -B -ntp -Dmaven.test.skip=true -Dculver.lint=none package -pl "$2" -am) >"$running" 2>&1 &
    maven=$!
    trap 'interrupted 129' HUP
    trap 'interrupted 130' INT
    trap 'interrupted 143' TERM
    name_modules <"$running" >"$log"
    status=0
    wait "$maven" || status=$?
    trap - HUP INT TERM
    [ "$status" -lt 128 ] || interrupted "$status"
    rm "$running"
    echo >&2
    if [ "$status" != 0 ]; then
        grep -v '^\[INFO\]' "$log" >&2 || true
        echo "culver: the build failed; its output is above" >&2
        exit 1
    fi
}

# name_modules: copies Maven's output, and shows its progress: each module by name, and a dot for each step.
name_modules() {
    while IFS= read -r line; do
        printf '%s\n' "$line"
        case "$line" in
            '[INFO] Building '*'['*/*']')
                building=${line#*Building }
                printf '\nculver: [%s %s ' "${line##*\[}" "${building%% *}" >&2
                ;;
            '[INFO] --- '*) printf . >&2 ;;
        esac
    done
}

# interrupted STATUS: ends Maven, and exits.
interrupted() {
    { kill "$maven" && wait "$maven"; } 2>/dev/null || true
    printf '\nculver: the build was interrupted; run the command again\n' >&2
    exit "$1"
}
