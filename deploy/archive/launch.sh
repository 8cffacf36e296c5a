# Starts Culver. Sourced by ./culver of a checkout and by bin/culver of a package, which set
#   java     the Java program
#   jar      Culver's jar, whose manifest names the libraries
#   cache    the file for what a training run records, under a name that no other build uses; beside it is one for short
#            commands
#   natives  the directory of native libraries; empty if they are in the jars
# Plain POSIX shell that needs no other programs than those of coreutils.

# Netty and RocksDB call native code, which Java allows only with these options. Netty's events for profilers make each
# start longer. With compact headers of objects, parsing and indexing a message takes a tenth less time.
# A record must hold no machine code: the JVM would run it on a processor that lacks its instructions, and crash.
# A core dump would put keys and mail on the disk.
always="-XX:-CreateCoredumpOnCrash \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dio.netty.jfr.enabled=false \
    -XX:+UseCompactObjectHeaders -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching"

# Short commands are faster without the optimizing compiler, without what only profilers read, and without a native
# library for the network and generated classes for reflection, which both pay off only after many calls. They end
# before the methods that a training run found hot are needed.
short="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dio.netty.transport.noNative=true \
    -Djdk.reflect.useNativeAccessorOnly=true -XX:-AOTReplayTraining"

# A server with all roles and the embedded store shares its machine: it collects garbage before it takes more memory, and
# gives back what it has not used for half a minute. Nodes of a cluster have machines of their own, and on Cassandra such
# a small heap would cost a fifth of the processor's time. A heap that has shrunk keeps 60 % free: with more than 45 % in use,
# the collector would mark all the time.
thrifty="-XX:InitialRAMPercentage=0.4 -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=60 -XX:GCTimeRatio=1 \
    -XX:G1PeriodicGCInterval=30000"

# memory_mebibytes: prints the memory of this machine, or the least limit of this process's control groups, as a container
# or MemoryMax= sets it. Only Linux tells; elsewhere it prints much.
proc=/proc
cgroups=/sys/fs/cgroup
memory_mebibytes() {
    { read -r _ least _ <"$proc/meminfo"; } 2>/dev/null || least=1073741824
    [ ! -r "$proc/self/cgroup" ] || while IFS=: read -r _ controller group; do
        case "$controller" in
            '') top=$cgroups file=memory.max ;;
            memory) top=$cgroups/memory file=memory.limit_in_bytes ;;
            *) continue ;;
        esac
        while :; do
            { read -r limit <"$top$group/$file"; } 2>/dev/null || limit=max
            [ "$limit" = max ] || [ "$((limit / 1024))" -ge "$least" ] || least=$((limit / 1024))
            [ -n "$group" ] || break
            group=${group%/*}
        done
    done <"$proc/self/cgroup"
    echo "$((least / 1024))"
}

# With less memory, the kernel would end a training run or the server beside it.
has_room_to_train() {
    [ "$(memory_mebibytes)" -ge 1536 ]
}

# On a small machine, the optimizing compiler's work, huge pages and the record would take the room of mail.
is_small() {
    [ "$(memory_mebibytes)" -lt 900 ]
}

# memory_options: prints those that depend on the system or the user's own. The C library returns what is free; the heap
# keeps enough for a download, in pages that take few faults.
memory_options() {
    [ ! -d /proc/self ] || printf '%s ' -XX:TrimNativeHeapInterval=10000
    case "${CULVER_JAVA_OPTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-}" in
        *-Xm* | *Heap*Size*) ;;
        *) printf '%s ' -Xms160m ;;
    esac
    if is_small; then
        printf '%s ' -XX:TieredStopAtLevel=1 -XX:TrimNativeHeapInterval=1000
        return
    fi
    case "$(cat /sys/kernel/mm/transparent_hugepage/enabled 2>/dev/null)" in
        *'[madvise]'*) printf '%s ' -XX:+UseTransparentHugePages ;;
    esac
}

# node_collector: with one core or little memory, Java would choose a collector that stops a node for so long that its callers drop it.
node_collector() {
    case "${CULVER_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
        *+UseSerialGC* | *+UseParallelGC* | *+UseZGC* | *+UseShenandoahGC* | *+UseEpsilonGC* | *@* | *OptionsFile*) ;;
        *) echo -XX:+UseG1GC ;;
    esac
}

# is_node ARGUMENTS: whether an option, the environment or the configuration file gives the server a single role or Cassandra.
is_node() {
    [ "${CULVER_STORE:-}" != cassandra ] || return 0
    [ "${CULVER_ROLE:-all}" = all ] || return 0
    file=
    before=
    for argument in "$@"; do
        case "$argument" in
            --role* | --store=cassandra) return 0 ;;
            --config=*) file=${argument#--config=} ;;
        esac
        [ "$before $argument" != '--store cassandra' ] || return 0
        [ "$before" != --config ] || file=$argument
        before=$argument
    done
    [ -r "$file" ] || return 1
    while read -r line || [ -n "$line" ]; do
        case "${line%%#*}" in
            *role:*frontend-* | *role:*lmtp* | *role:*mailbox* | *role:*search*) return 0 ;;
            *'store: cassandra'* | *'store: '[\"\']cassandra*) return 0 ;;
        esac
    done <"$file"
    return 1
}

# lacks RECORD: whether the record is missing or outdated, and this user can make it.
lacks() {
    ! [ "$1" -nt "$jar" ] && [ -w "${cache%/*}" ]
}

# remove_other_records: removes those of other builds, which an archive has been unpacked over.
remove_other_records() {
    [ -w "${cache%/*}" ] || return 0
    for other in "${cache%/*}"/culver*.aot*; do
        case "$other" in
            "$cache" | "$cache".*) ;;
            *) rm -f "$other" ;;
        esac
    done
}

# train SECONDS [COMMAND...]: runs a server and commands that use it, and records what they load, unless there is a record.
# With it, Culver starts in less than half the time. Commands have a record of their own, as the JVM loads all classes of one.
# If clients use the server for these seconds, the record also has how methods are used, and Culver is fast sooner.
# The command, such as nice, starts the run.
train() {
    record=$cache
    [ "$1" = 0 ] || record=$cache.thorough
    lacks "$record" || return 0
    umask 022 # the servers' user may be another
    echo 'culver: preparing fast starts (once, a minute or two)' >&2
    # One run at a time: a link names the process of the run. Its files have that number, too.
    trainer=$(exec /bin/sh -c 'echo $PPID') # in the background, $$ is the server
    claim=$cache.training
    while other=$(readlink "$claim") && [ "$other" != "$trainer" ] && kill -0 "$other" 2>/dev/null; do
        sleep 1
    done
    [ -z "$other" ] || rm -f "$claim" "$cache.$other".* # that run was killed
    ln -s "$trainer" "$claim" || return 0
    if lacks "$record"; then
        : >"$cache.$trainer.began"
        if ! training_run "$@"; then
            echo 'culver: that failed, so starts will take longer' >&2
            rm -f "$cache" # not emptied: a running server has mapped it, and would crash
            : >"$cache"    # an empty record is not used, and not made again
        fi
        [ "$1" = 0 ] || : >"$record" # only its date matters
        ! [ "$jar" -nt "$cache.$trainer.began" ] || rm -f "$cache" "$record" # the jar was replaced meanwhile
    fi
    rm -f "$cache.$trainer".* "$claim"
}

# Servers and commands may start at any time, so records get their names only when they are whole. With -Xrs, Ctrl-C
# ends the run at once; otherwise the JVM would first write its record, for a minute.
training_run() {
    seconds=$1
    shift
    part=$cache.$trainer
    # shellcheck disable=SC2086 # the options are words
    "$@" "$java" $always ${natives:+"-Djava.library.path=$natives"} -Xrs "-XX:AOTCacheOutput=$part.server" \
        -cp "$jar" io.culver.standalone.TrainingRun "$seconds" \
        "$java" $always ${natives:+"-Djava.library.path=$natives"} $short -Xrs "-XX:AOTCacheOutput=$part.commands" \
        -cp "$jar" io.culver.standalone.TrainingCommands \
        >/dev/null 2>&1 && mv -f "$part.commands" "$cache.commands" && mv -f "$part.server" "$cache"
}

# train_later SECONDS: returns at once. If this process still runs after the seconds, trains at the lowest priority.
train_later() {
    lacks "$cache" && has_room_to_train || return 0
    (
        waited=0
        while [ "$waited" -lt "$1" ]; do
            sleep 1
            kill -0 $$ || exit 0
            waited=$((waited + 1))
        done
        train 0 nice -n 19
    ) </dev/null >/dev/null 2>&1 &
}

launch() {
    # Java decodes arguments and file names by the locale. Cron, containers and ssh may have none, and an umlaut in a
    # password would become a question mark.
    case "$(locale charmap 2>/dev/null)" in
        '' | ANSI_X3.4-1968 | US-ASCII) export LC_ALL=C.UTF-8 ;;
    esac

    # A server that runs out of memory exits, so that its supervisor restarts it; otherwise it would continue with some
    # of its threads dead.
    case "${1:-}" in
        prepare) # when a package is installed, as the servers' user may not write there
            remove_other_records
            if has_room_to_train; then
                train 40
            else
                echo 'culver: preparing fast starts needs 1.5 GiB of memory; Culver also runs without' >&2
            fi
            exit
            ;;
        serve | demo)
            # Programs that renew certificates or rotate logs send SIGHUP, which would end Java. A closed terminal may.
            [ -t 0 ] || trap '' HUP
            remove_other_records
            (train_later 60) # in a subshell, so that the server has no child to wait for
            kind=-XX:+ExitOnOutOfMemoryError
            if is_node "$@"; then
                kind="$kind $(node_collector)"
            else
                kind="$kind $thrifty $(memory_options)"
                ! is_small || cache=
                export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}" # each arena of the C library keeps some memory
            fi
            ;;
        *)
            kind=$short
            cache=$cache.commands
            ;;
    esac
    # The JVM cannot use the record with some options, such as a heap above 32 GB, and need not report that.
    [ -s "$cache" ] && ! [ "$jar" -nt "$cache" ] || cache=

    # shellcheck disable=SC2086 # the options are words
    exec "$java" $always ${natives:+"-Djava.library.path=$natives"} ${cache:+"-XX:AOTCache=$cache" "-Xlog:aot*=off"} \
        $kind ${CULVER_JAVA_OPTS:-} -cp "$jar" io.culver.standalone.Culver "$@"
}
