# Which proofs a run takes, and what became of them. Sourced by .ci/run, in the root of the checkout.

# The plan has the lines of .ci/shards that this run takes. Each proof has a directory beside it, which .ci/proof fills.
results=target/reports/proofs
plan=$results/plan

# What a resumed run takes over: the seed, and the names of the shards and classes.
request=$results/request

# The shard whose Cassandra nodes have the settings of cassandra_latest.yaml.
latest_shard=10

refuse() {
    echo "$0: $1" >&2
    exit 2
}

without_comments() {
    grep -v -e '^#' -e '^$' "$1"
}

# Refuses a mistyped line or number now, as a run would meet it only after its build.
check_input() {
    local wrong module
    if wrong=$(grep -HnvE '^(#.*|(always|[0-9]+) +[0-9]+ +[a-z-]+ +[A-Za-z0-9.]+( +alone)? *|)$' .ci/shards); then
        refuse "expected SHARD SECONDS MODULE CLASS [alone] in $wrong"
    fi
    for module in $(without_comments .ci/shards | awk '{ print $3 }'); do
        [[ -d $module ]] || refuse ".ci/shards names the module $module, which does not exist"
    done
    wrong=$(comm -3 <(shards | sort) <(without_comments .ci/passed | awk '$1 != "lint" { print $1 }' | sort) | xargs)
    [[ -z $wrong ]] || refuse ".ci/passed needs one line for each shard, such as '7 never', and no other; see: $wrong"
    [[ ${CULVER_CI_LANES:-3} =~ ^[1-9][0-9]*$ ]] || refuse "CULVER_CI_LANES is no positive number: $CULVER_CI_LANES"
}

shards() {
    without_comments .ci/shards | awk '!seen[$1]++ { print $1 }'
}

# proofs_of NAME...: prints the lines of these shards or classes.
proofs_of() {
    without_comments .ci/shards | awk -v names=" $* " '
        { short = $4; sub(/.*\./, "", short) }
        index(names, " " $1 " ") || index(names, " " $4 " ") || index(names, " " short " ")'
}

# uses_latest CLASS: prints whether its Cassandra nodes have those settings.
uses_latest() {
    [[ $(proofs_of "$1") == "$latest_shard "* ]] && echo true || echo false
}

# Prints the shard that has waited longest, which is the first in .ci/passed. A machine for CI cannot commit that file,
# so the turn also moves on with each day between its last commit and the tested one.
turn() {
    local queue recorded days=0
    mapfile -t queue < <(without_comments .ci/passed | awk '/^[0-9]/ { print $1 }')
    recorded=$(git log -1 --format=%ct -- .ci/passed)
    if [[ -n $recorded ]] && git diff --quiet HEAD -- .ci/passed; then
        days=$((($(git log -1 --format=%ct) - recorded) / 86400))
    fi
    echo "${queue[days % ${#queue[@]}]}"
}

# Prints the first of the new seeds. The same sources get the same ones, also after a rebase.
seed() {
    local seed=${CULVER_CI_SEED:-$((16#$(git rev-parse 'HEAD^{tree}' | cut -c1-7)))}
    [[ $seed =~ ^(0|[1-9][0-9]{0,8})$ ]] || refuse "CULVER_CI_SEED is no number below a billion: $seed"
    echo "$seed"
}

# Prints the commit that the working tree equals, or else "changed".
tested_commit() {
    if [[ -n $(git status --porcelain -- . ':!.ci/passed') ]]; then
        echo changed
    else
        git rev-parse --short=8 HEAD
    fi
}

# plan_proofs NAME...: shard by shard, so that an interrupted run has completed some. The longest proofs of a shard come
# first, so that no lane is left with one at the end.
plan_proofs() {
    mkdir -p "$results"
    proofs_of "$@" | sort -s -k1,1n -k2,2nr >"$plan"
}

# unproved [alone|together]: prints the module and class of each planned proof that has not passed.
unproved() {
    local module class manner
    while read -r _ _ module class manner; do
        [[ $manner == alone ]] || manner=together
        if [[ ! -f $results/$class/passed && $manner == "${1:-$manner}" ]]; then
            echo "$module $class"
        fi
    done <"$plan"
}

# run_proofs COMMIT SEED: three at a time, as two leave the cores idle while they wait. Continues after a failure.
run_proofs() {
    local -x CULVER_CI_COMMIT=$1 CULVER_CI_SEED=$2
    unproved together | xargs -r -n 2 -P "${CULVER_CI_LANES:-3}" .ci/proof
    unproved alone | xargs -r -n 2 .ci/proof
    [[ -z $(unproved) ]]
}

# commits_of SHARD: prints the commits on which its proofs have passed; after a resumption these can be several. Fails
# if one has not passed, or only with uncommitted changes.
commits_of() {
    local class commit commits=()
    while read -r _ _ _ class _; do
        [[ -f $results/$class/passed ]] && read -r commit _ <"$results/$class/passed" || return 1
        [[ $commit != changed ]] || return 1
        [[ " ${commits[*]} " == *" $commit "* ]] || commits+=("$commit")
    done < <(proofs_of "$1")
    echo "${commits[*]}"
}

# record NAME COMMITS: moves the line of a shard, or of the linters, to the end of .ci/passed.
record() {
    { sed "/^$1 /d" .ci/passed && echo "$1 $2"; } >"$results/queue"
    mv "$results/queue" .ci/passed
    echo "Commit .ci/passed, which now says: $1 $2"
}

record_passed_shards() {
    local shard commits
    for shard in $(shards); do
        if commits=$(commits_of "$shard"); then
            record "$shard" "$commits"
        fi
    done
}

# Names what is left to do: proofs that have not passed, and times in .ci/shards that are outdated.
report_proofs() {
    local shard expected class commit seconds unfinished=0 is_changed=
    while read -r shard expected _ class _; do
        if [[ -f $results/$class/passed ]]; then
            read -r commit seconds <"$results/$class/passed"
            [[ $commit != changed ]] || is_changed=yes
            ((seconds < 2 * expected + 30)) || echo "$class took $seconds s, but .ci/shards expects $expected"
        elif [[ -f $results/$class/failed ]]; then
            echo "FAILED in shard $shard: $results/$class/log"
        else
            unfinished=$((unfinished + 1))
        fi
    done <"$plan"
    [[ -z $is_changed ]] || echo 'Proofs that ran with uncommitted changes do not count for .ci/passed'
    ((unfinished == 0)) || echo "Proofs that have not run to their end: $unfinished"
    [[ -z $(unproved) ]] || echo 'To run the proofs that have not passed: .ci/run resume'
}
