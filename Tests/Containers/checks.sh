# shellcheck shell=bash
# What the parts of Tests/Containers/run share. A part works in a temporary folder, and ends at its first failed check.
set -euo pipefail
shopt -s inherit_errexit
: "${DOCKER_CONTEXT:?use Tests/Containers/run}"
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
reports=$root/data/containers/$(basename "$0")
work=$(mktemp --directory)
rm -rf "$reports"
mkdir -p "$reports"
PATH=$root/bin:$PATH
cd "$work"
# A part defines `clean_up` once it has something to remove.
trap 'clean_up > "$reports/end.log" 2>&1 || true; rm -r "$work"' EXIT

# What each drill gets: the gateways, their secrets and the load.
drill_options=(--rooms 20 --rate 100)
# No guest may wait longer during a planned step.
max_wait=(--max-stall 2)

# usage: check NAME COMMAND…
check() {
  local start=$SECONDS status wait=''
  report=$reports/${1// /-}
  # In a condition, the command's own failures would not end it.
  set +e
  (set -e; "${@:2}") > "$report.log" 2>&1
  status=$?
  set -e
  [ ! -e "$report.json" ] || wait=$(jq --raw-output '", longest wait \(.longestStallMillis / 10 | round / 100) s"' "$report.json")
  if [ $status != 0 ]; then
    echo "FAILED   $1$wait; see $report.log"
    exit 1
  fi
  echo "ok       $1 ($((SECONDS - start)) s$wait)"
}

drill() { stonepot drill "$@" "${drill_options[@]}" --json "$report.json" --html "$report.html"; }

# Runs a command or function of the part while guests use the cluster.
under_load() {
  {
    echo '#!/usr/bin/env bash'
    echo 'set -euo pipefail'
    declare -f
    declare -p root
    echo "echo 'expect closed'; echo fault $1"
    echo "$(printf '%q ' "$@") >&2"
    echo "echo healed $1; echo proof $1 has succeeded"
  } > step
  chmod +x step
  drill ./step "${max_wait[@]}"
}

# usage: run_drills ADAPTER
run_drills() {
  local name
  for name in drain rolling; do check "drill $name" drill $name --adapter "$1" "${max_wait[@]}"; done
  for name in kill kill-two kill-each gateway-kill; do check "drill $name" drill $name --adapter "$1"; done
}

# Runs the paragraph of commands in the manual that has the text, with further arguments for its last command.
#
# usage: from_manual PAGE TEXT [ARGUMENT…]
from_manual() {
  local commands
  commands=$(awk -v RS= -v text="$2" '/^    / && index($0, text) { print; exit }' "$root/docs/$1")
  [ -n "$commands" ] || { echo "docs/$1 has no commands with $2" >&2; return 1; }
  [ $# = 2 ] || commands+=$(printf ' %q' "${@:3}")
  echo "$commands"
  eval "$commands"
}

# usage: wait_for COMMAND…
wait_for() {
  for _ in {1..150}; do
    "$@" && return
    sleep 2
  done
  echo "timeout: $*" >&2
  return 1
}

# usage: prints TEXT COMMAND…
prints() {
  local output
  output=$("${@:2}") && echo "$output" && grep --quiet -- "$1" <<< "$output"
}
