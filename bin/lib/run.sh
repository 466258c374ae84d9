# shellcheck shell=bash
# Shared functions of the scripts in bin/: find a JDK, build if necessary and run the main class.

# The checkout's folder. Scripts must source this file by a path without symbolic links.
home=${BASH_SOURCE[0]%/*/*/*}

java_release=25

fail() { # exit code, text
  echo "${0##*/}: $2" >&2
  exit "$1"
}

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
shaded_jar=$home/target/app/shaded.jar

training_seconds_max=120

is_built() {
  [[ -f $app_jar && -f $shaded_jar ]] || return 1
  [[ -d $home/target/lib && -d $home/target/native ]] || return 1
  [[ -z $(find "$home/src/main" "$home/proto" "$home/pom.xml" -newer "$app_jar" -print -quit) ]]
}

# Builds are too short for the C2 JIT compiler to pay off. Without it, compiling takes a third less CPU time.
tune_maven() {
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}"
}

# Reads Maven's output and prints a line whenever one of the long steps starts.
show_build_steps() {
  local line step downloading=''
  while IFS= read -r line; do
    case $line in
      *' Downloading from '*)
        [[ -z $downloading ]] || continue
        downloading=yes step='downloading libraries, which Maven keeps for later builds'
        ;;
      *'--- '*' (java) @'*) step='generating code from proto/' ;;
      *'--- '*' (generated) @'*) step='compiling the generated code (about 15 s if proto/ has changed)' ;;
      *'--- '*' (default-compile) @'*) step='compiling the sources (about 20 s)' ;;
      *'--- '*' (default-jar) @'*) step='building the jars (about 10 s)' ;;
      *) continue ;;
    esac
    printf '%4d s  %s\n' "$SECONDS" "$step"
  done
}

# Builds the jar, the libraries and the native libraries into target/ of the given source folder.
make_jar() { # folder, options of mvn
  command -v mvn >/dev/null || fail 2 "there is no mvn to build it with"
  local log=$1/target/build.log
  mkdir -p "$1/target"
  (
    set -o pipefail
    cd "$1"
    tune_maven
    JAVA_HOME=$java_home mvn -B -Dstyle.color=never -Dmaven.test.skip=true "${@:2}" package 2>&1 |
      tee "$log" | show_build_steps >&2
  ) || {
    grep -E '^\[(ERROR|WARNING)' "$log" >&2 || tail "$log" >&2
    fail 1 "the build failed"
  }
}

replace() { # file, its replacement
  cp "$2" "$1.new"
  # Use the build's start time, so that files edited during the build are rebuilt next time.
  touch -r "$started" "$1.new"
  rm -f "$home"/target/app/{*.aot,trained} # they are valid only for the old jar
  mv "$1.new" "$1"
}

# Succeeds if a separate Maven build, such as that of bin/check, has already built the jars from the current sources.
has_jars() {
  local begun=$home/target/classes/dlsms/api/v1.binpb # rewritten by each build
  [[ $home/target/dlsms.jar -nt $begun && $home/target/lib/shaded.jar -nt $begun ]] || return 1
  [[ -z $(find "$home/src/main" "$home/proto" "$home/pom.xml" -newer "$begun" -print -quit) ]] || return 1
  touch -r "$begun" "$started"
}

build() {
  local started
  started=$(mktemp "$home/target/started.XXXXXX")
  mkdir -p "$home/target/app"
  if has_jars; then
    replace "$shaded_jar" "$home/target/lib/shaded.jar"
  elif [[ $shaded_jar -nt $home/pom.xml ]]; then
    echo "building DL-SMS, which usually takes half a minute" >&2
    make_jar "$home" -Dshade.skip=true
  else
    echo "building DL-SMS, which usually takes about a minute, plus the time for downloads" >&2
    make_jar "$home"
    replace "$shaded_jar" "$home/target/lib/shaded.jar"
  fi
  replace "$app_jar" "$home/target/dlsms.jar"
  rm -f "$started"
}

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

# Builds the jars if there are none or a source is newer.
build_once() { once is_built build; }

# Builds the jars and their archives.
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
