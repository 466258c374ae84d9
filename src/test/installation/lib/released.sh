# shellcheck shell=bash disable=SC2154
# For the checks that upgrade from the previous release, which is the last one in ReleasedVersion.java.

released_commit() { grep -oE '\b[0-9a-f]{40}\b' "$home/src/test/java/dlsms/process/ReleasedVersion.java" | tail -1; }

# extract_released FOLDER [PATH...]: copies the files of the previous release into the folder.
extract_released() {
  mkdir -p "$1"
  git -C "$home" archive "$(released_commit)" "${@:2}" | tar -x -C "$1"
}
