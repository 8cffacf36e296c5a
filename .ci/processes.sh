# Ends the processes of a run, or of one proof. Sourced by .ci/run and .ci/proof.

# Ends all processes below this one. Ctrl-C reaches them by itself, but a SIGTERM does not.
end_children() {
    local child
    for child in $(pgrep -P "$1"); do
        kill -STOP "$child" 2>/dev/null || continue # so that it starts no further one
        end_children "$child"
        { kill "$child" && kill -CONT "$child"; } 2>/dev/null || true
    done
}

# kill_orphans VARIABLE: kills what has lost its parent, such as the servers of a test that was ended. They have inherited
# this variable, in which the script has exported its process id.
kill_orphans() {
    local orphans
    unset "$1"
    for _ in {1..10}; do
        mapfile -t orphans < <(grep -lsxz "$1=$$" /proc/[0-9]*/environ | cut -d/ -f3)
        ((${#orphans[@]})) || return 0
        sleep 2 # lets those that have got a signal stop their own servers
        kill -KILL "${orphans[@]}" 2>/dev/null || true
    done
}

# holders_of FILE: prints the ids of the processes that have the file open.
holders_of() {
    { find /proc/[0-9]*/fd -lname "$(realpath "$1")" 2>/dev/null || true; } | cut -d/ -f3 | sort -nu | xargs
}
