# shellcheck shell=bash
# Shared functions of the scripts in bin/: find a JDK, build if necessary and run the main class.

# The checkout's folder. Scripts must source this file by a path without symbolic links.
home=${BASH_SOURCE[0]%/*/*/*}

java_release=25

fail() { # exit code, text
  echo "${0##*/}: $2" >&2
  exit "$1"
}

project_version() { sed -n '0,/^ *<version>\(.*\)<.*/s//\1/p' "$home/pom.xml"; }

# Succeeds if the folder holds a recent enough JDK. Reads its `release` file, because starting a JVM is slow.
is_jdk() {
  [[ -x $1/bin/javac && -r $1/release ]] || return 1
  local line
  while IFS= read -r line; do
    if [[ $line =~ ^JAVA_VERSION=\"([0-9]+) ]]; then
      [[ ${BASH_REMATCH[1]} -ge $java_release ]]
      return
    fi
  done <"$1/release"
  return 1
}

# Sets java_home.
find_jdk() {
  if [[ -n ${DLSMS_JAVA_HOME:-} ]]; then
    is_jdk "$DLSMS_JAVA_HOME" || fail 2 "DLSMS_JAVA_HOME=$DLSMS_JAVA_HOME is no JDK of release $java_release or later"
    java_home=$DLSMS_JAVA_HOME
    return
  fi
  local candidate
  for candidate in "${JAVA_HOME:-}" /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if [[ -n $candidate ]] && is_jdk "$candidate"; then
      java_home=$candidate
      return
    fi
  done
  fail 2 "no JDK of release $java_release or later found; set DLSMS_JAVA_HOME or JAVA_HOME"
}

# Nodes run copies of the jars under target/app. These are replaced atomically, so a build does not disturb running
# nodes.
app_jar=$home/target/app/dlsms.jar
shaded_jar=$home/target/app/shaded.jar # the merged libraries, which only bin/build makes
libraries_classpath=$home/target/libraries.classpath

# What the jar is built from.
jar_sources=("$home/src/main" "$home/proto" "$home/docs" "$home/pom.xml")

training_seconds_max=120

is_built() {
  [[ -f $app_jar && -f $libraries_classpath ]] || return 1
  [[ -d $home/target/lib && -d $home/target/native ]] || return 1
  [[ -z $(find "${jar_sources[@]}" -newer "$app_jar" -print -quit) ]]
}

# Builds are too short for the C2 JIT compiler to pay off. Without it, compiling takes a third less CPU time.
tune_maven() {
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -Xms1g -XX:NewRatio=1 \
--sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}"
}

progress() { printf '%4d s  %s\n' "$SECONDS" "$1"; }

# Prints a line if one of the long steps starts with this line of Maven's output.
show_build_step() {
  case $1 in
    *' Downloading from '*)
      [[ -n ${downloading:-} ]] || progress 'downloading libraries, which Maven keeps for later builds'
      downloading=yes
      ;;
    *'--- '*' (java) @'*) progress 'generating code from proto/' ;;
    *'--- '*' (generated) @'*) progress 'compiling the generated code' ;;
    *'--- '*' (default-compile) @'*) progress 'compiling the sources' ;;
    *'Compiling '*' to target/test-classes') progress 'compiling the tests' ;;
    *'--- '*' (default-jar) @'*) progress 'building the jar' ;;
    *'--- '*' (training) @'*) progress 'training run for faster starts' ;;
    *' T E S T S') progress 'running tests' ;;
  esac
}

show_build_steps() {
  local line
  while IFS= read -r line; do show_build_step "$line"; done
}

# Runs Maven without the tests, and shows only its progress and errors. Usage: run_build SOURCE-FOLDER ARGUMENT...
run_build() {
  command -v mvn >/dev/null || fail 2 "there is no mvn to build it with"
  local log=$1/target/build.log
  mkdir -p "$1/target"
  (
    set -o pipefail
    cd "$1"
    tune_maven
    JAVA_HOME=$java_home mvn -B -Dstyle.color=never -Dmaven.test.skip=true "${@:2}" 2>&1 |
      tee "$log" | show_build_steps >&2
  ) || {
    grep -E '^\[(ERROR|WARNING)' "$log" >&2 || tail "$log" >&2
    fail 1 "the build failed"
  }
}

# Succeeds if a separate Maven build, such as that of bin/check, has already built the jar from the current sources.
has_jar() {
  local begun=$home/target/classes/dlsms/api/v1.binpb # rewritten by each build
  [[ $home/target/dlsms.jar -nt $begun && -f $libraries_classpath ]] || return 1
  [[ -z $(find "${jar_sources[@]}" -newer "$begun" -print -quit) ]] || return 1
  touch -r "$begun" "$started"
}

build() {
  local started
  started=$(mktemp "$home/target/started.XXXXXX")
  mkdir -p "$home/target/app"
  if ! has_jar; then
    echo "building DL-SMS, which usually takes about a minute, plus the time for downloads" >&2
    run_build "$home" process-test-classes
  fi
  rm -f "$home"/target/app/{*.aot,trained} # they are valid only for the old jar
  [[ $shaded_jar -nt $home/pom.xml ]] || rm -f "$shaded_jar"
  cp "$home/target/dlsms.jar" "$app_jar.new"
  # Use the build's start time, so that files edited during the build are rebuilt next time.
  touch -r "$started" "$app_jar.new"
  mv "$app_jar.new" "$app_jar"
  rm -f "$started"
}

# Merges the libraries into one jar, unless `mvn package` has done so.
merge_libraries() (
  folder=$(mktemp -d "$home/target/trial.XXXXXX")
  trap 'rm -rf "$folder"' EXIT
  mkdir "$folder/lib"
  touch "$folder/began"
  [[ ! $home/target/lib/shaded.jar -nt $home/pom.xml ]] || cp "$home/target/lib/shaded.jar" "$folder/lib/"
  # An interrupted build may have left an incomplete jar.
  "$java_home/bin/jar" --list --file "$folder/lib/shaded.jar" >/dev/null 2>&1 ||
    run_build "$home" "-Dbuild.folder=$folder" jar:jar shade:shade@libraries
  touch -r "$folder/began" "$folder/lib/shaded.jar" # so that it is outdated if pom.xml was edited meanwhile
  mv "$folder/lib/shaded.jar" "$shaded_jar"
)

# Records the classes that a node and the tool load, and profiles of their methods, in a training run. With these
# archives a node starts in half the time. They are valid only for the current jars.
build_archives() (
  folder=$(mktemp -d "$home/target/trial.XXXXXX")
  trap 'rm -rf "$folder"' EXIT
  jvm_command training
  # The archive of an incomplete run, on a busy machine for example, is still useful.
  local limit=()
  ! command -v timeout >/dev/null || limit=(timeout --foreground "$training_seconds_max")
  "${limit[@]}" "${jvm[@]}" "-XX:AOTCacheOutput=$folder/dlsms.aot" dlsms.cli.Main training "$folder/data" \
    "$folder/tool.aot" >/dev/null 2>&1 || true
  mv "$folder"/*.aot "$home/target/app/" 2>/dev/null
)

is_trained() { [[ -f $home/target/app/trained ]]; }

train() {
  echo "training run for faster starts, which usually takes half a minute" >&2
  [[ -f $shaded_jar ]] || merge_libraries
  build_archives || echo "no archive of classes: nodes start, but slower" >&2
  touch "$home/target/app/trained"
}

# Runs a step unless it has been done, in one process at a time. Usage: once IS-DONE STEP
once() {
  "$1" && return
  mkdir -p "$home/target"
  (
    if command -v flock >/dev/null; then
      flock 8
    fi
    "$1" || "$2"
  ) 8>"$home/target/build.lock"
}

# Builds the jar if there is none or a source is newer.
build_once() { once is_built build; }

# Builds the jar, merges the libraries and records the archives.
train_once() {
  build_once
  once is_trained train
}

# shellcheck source-path=SCRIPTDIR source=../../compose/image/jvm.sh
. "$home/compose/image/jvm.sh"

# Sets the array jvm to the java command line for a dlsms command, without the main class. Usage: jvm_command COMMAND
jvm_command() {
  # The archives are valid only for this class path. They can't hold picocli's classes, whose format is too old, so
  # picocli comes first and the JVM need not open the other jars to find them.
  local IFS=:
  local jars=("$home"/target/lib/picocli-*.jar "$home"/target/lib/rocksdbjni-*.jar "$shaded_jar" "$app_jar")
  [[ -f $shaded_jar ]] || jars=("$app_jar" "$(<"$libraries_classpath")")
  set_jvm_options "$1" "$home/target/native" "$home/target/app"
  jvm=("$java_home/bin/java" "${jvm_options[@]}" "-Ddlsms.home=$home" -cp "${jars[*]}")
}

# Replaces this process with a JVM that runs the main class. Usage: exec_java ARGUMENT...
exec_java() {
  jvm_command "${1:-}"
  # DLSMS_JAVA_OPTS is deliberately split into words.
  # shellcheck disable=SC2086
  exec "${jvm[@]}" ${DLSMS_JAVA_OPTS:-} dlsms.cli.Main "$@"
}

# Replaces this process with a JVM on the test class path, for the development tools that live with the tests.
# Usage: exec_test_java HEAP MAIN-CLASS ARGUMENT...
exec_test_java() {
  local heap=$1
  shift
  cd "$home"
  # shellcheck source-path=SCRIPTDIR source=compile.sh
  . "$home/bin/lib/compile.sh"
  compile_tests
  exec "$java_home/bin/java" -XX:+UseSerialGC "-Xmx$heap" "-Djava.library.path=$home/target/native" \
    -Dio.netty.leakDetection.level=disabled \
    -Dvertx.disableDnsResolver=true \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xlog:disable -Xlog:all=warning:stderr \
    -cp "target/test-classes:target/classes:$(cat "$tests_classpath")" "$@"
}
