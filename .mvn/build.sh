# Builds the program if that is needed, for ./culver and perf/launch. Sourced, not run; plain POSIX shell.

# is_stale ROOT FILE: whether the file is missing, or older than a source file or pom below the root.
is_stale() {
    [ ! -f "$2" ] || [ -n "$(find "$1" \( -name target -o -name .git -o -name test -o -path "$1/house" \) -prune -o \
        \( -path '*/src/main/*' -o -name pom.xml \) -type f -newer "$2" -print 2>/dev/null | head -n 1)" ]
}

# build ROOT FILE MODULES: compiles the modules unless the file is up to date, one build at a time. Exits if that fails.
build() {
    for folder in "$1" "$1/target" "$1/standalone/target"; do
        if [ -e "$folder" ] && [ ! -w "$folder" ]; then
            echo "culver: cannot build, because $folder is read-only; copy the checkout to a directory of your own" >&2
            exit 1
        fi
    done
    mkdir -p "$1/target"
    # Maven inherits the descriptor, so the lock lasts until both have ended, however they end.
    {
        if ! lock -n; then
            echo 'culver: waiting for another build of this checkout' >&2
            lock
        fi
        if is_stale "$1" "$2"; then
            compile "$1" "$3"
            # A jar that did not change keeps its date, but the record of fast starts must count as outdated.
            touch "$1/standalone/target/culver-standalone.jar" "$2"
        fi
    } 9>>"$1/target/build.lock"
}

# lock [-n]: locks the file at descriptor 9. With -n, fails instead of waiting. macOS has no flock, but Perl.
lock() {
    if command -v flock >/dev/null; then
        flock "$@" 9
    else
        perl -MFcntl=:flock -e 'exit !flock(STDIN, LOCK_EX | (@ARGV ? LOCK_NB : 0))' -- "$@" <&9
    fi
}

# compile ROOT MODULES: runs Maven without tests and linters, and names each module as it begins.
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
    printf 'culver: building (once, about two minutes) ' >&2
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
