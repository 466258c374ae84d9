# shellcheck shell=bash
# For bin/check-servers and bin/check-containers, which run the commands of the installation guides.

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

# field NAME: prints the first field with this name in the JSON on stdin.
field() { grep -o "\"$1\": *\"*[^\",}]*" | head -1 | sed 's/.*[:"] *//'; }
