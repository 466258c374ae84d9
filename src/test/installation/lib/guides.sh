# shellcheck shell=bash disable=SC2154
# For the checks that run the commands of the installation guides. Each of them defines say and wrong.

# Writes each block that follows a line `<!-- run: WHERE -->` to a file 01, 02 and so on, and WHERE to 01.where.
take_commands() { # page, folder
  mkdir -p "$2"
  awk -v folder="$2" '
    /^<!-- run: .* -->$/ { file = sprintf("%s/%02d", folder, ++count); sub(/^<!-- run: /, ""); sub(/ -->$/, "")
                           print > (file ".where"); next }
    /^```/ && reads      { reads = 0; file = ""; next }
    /^```/ && file != "" { reads = 1; next }
    reads                { print > file }' "$1"
}

# follow NAME [SED-SCRIPT]: runs a block of the guide's commands. The script replaces example values.
follow() {
  local block
  block=$(grep -lx "$1" "$checkout"/steps/*.where)
  (cd "$checkout" && bash -e -o pipefail -c "$(sed "${2:-}" "${block%.where}")") >"$work/step.log" 2>&1 </dev/null ||
    wrong "the guide's block '$1' failed: $(tail -30 "$work/step.log")"
  say "ran the guide's block '$1'"
}

# await WHAT COMMAND...: retries the command until it succeeds.
await() {
  local what=$1 deadline=$((SECONDS + within_seconds))
  shift
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || wrong "not within $within_seconds s: $what"
    sleep 0.5
  done
}

# expect WHAT EXPECTED ACTUAL
expect() {
  [[ $2 == "$3" ]] || wrong "$1: expected '$2', got '$3'"
  say "$1: ${3:-none}"
}

# field NAME: prints the first field with this name in the JSON on stdin.
field() { grep -o "\"$1\": *\"*[^\",}]*" | sed -n 1p | sed 's/.*[:"] *//'; }
