# shellcheck shell=bash
# Incremental compilation for scripts that run test classes. Needs lib/run.sh.

tests_classpath=target/tests.classpath

# Compiles everything with Maven. Needed the first time and whenever the dependencies may have changed.
compile_all() {
  echo "building the tests" >&2
  JAVA_HOME=$java_home mvn -q -B -Dspotless.skip=true test-compile dependency:build-classpath \
    -DincludeScope=test -Dmdep.outputFile="$tests_classpath" >&2
}

# Generates the code from proto/. Unchanged files keep their timestamps, so that they are not recompiled.
generate_code() {
  local generated=target/generated-sources/protobuf before file
  before=$(mktemp -d target/generated.XXXXXX)
  cp -a "$generated/." "$before"
  JAVA_HOME=$java_home mvn -q -B generate-sources >&2
  (cd "$generated" && find . -name '*.java') | while IFS= read -r file; do
    ! cmp -s "$before/$file" "$generated/$file" || touch -r "$before/$file" "$generated/$file"
  done
  rm -rf "$before"
}

# Copies the changed files under $1 to $2. A moved file keeps its modification time, so compare the status change.
copy_changed() {
  (cd "$1" && find . -type f -cnewer "$home/$tests_classpath" -exec cp --parents -t "$home/$2" {} +)
}

run_javac() { # folder for the classes, files
  local lint=('-Xlint:all,-processing,-classfile,-path' -Werror)
  [[ $* != *generated-sources/* ]] || lint=(-nowarn) # protoc's code fails the lints; bin/check still lints ours
  # With so few files, the C2 JIT compiler would cost more than it saves.
  "$java_home/bin/javac" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -proc:none \
    "${lint[@]}" -d "$1" \
    -cp "target/classes:target/test-classes:$(cat "$tests_classpath")" "${@:2}"
}

# Prints the non-private members of the classes in folder $1 that have the same source files as the classes in $2. Each
# line starts with the name of the source.
visible_parts() {
  (cd "$2" && find . -name '*.class') | sed 's/[$.][^/]*$//' | sort -u | while IFS= read -r name; do
    compgen -G "$1/$name.class"
    compgen -G "$1/$name\$[^0-9]*.class"
  done | xargs -r -d '\n' "$java_home/bin/javap" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -package -constants |
    awk -F'"' '/^Compiled from / { source = $2 } { print source ": " $0 }' | sort
}

# Prints the types whose interface differs between folders $1 and $2. Sealed types are always included, because javap
# doesn't show their permitted subtypes.
altered_types() {
  {
    diff <(visible_parts "$1" "$1") <(visible_parts "$2" "$1") | sed -n 's/^[<>] \(.*\)\.java: .*/\1/p' || true
    xargs -r -d '\n' grep -lw sealed | sed 's|.*/||; s|\.java$||' || true
  } | sort -u
}

# Prints the sources under folder $1 that mention any of the types in the remaining arguments.
mentioning() {
  [[ $# -gt 1 ]] || return 0
  grep -rlwE --include='*.java' "$(IFS='|' && echo "${*:2}")" "$1" || true
}

# Compiles the changed sources under $1 into $2, and the sources that mention a type whose interface has changed. Adds
# the names of those types to the array `altered`.
compile_changed() {
  local sources=$1 classes=$2 new files more
  mapfile -t files < <(
    {
      find "$sources" -name '*.java' -newer "$tests_classpath"
      mentioning "$sources" "${altered[@]}"
    } | sort -u
  )
  [[ ${#files[@]} -gt 0 ]] || return 0
  new=$(mktemp -d target/compiled.XXXXXX)
  run_javac "$new" "${files[@]}" || { rm -rf "$new"; return 1; }
  mapfile -t more < <(printf '%s\n' "${files[@]}" | altered_types "$new" "$classes")
  cp -r "$new/." "$classes"
  rm -rf "$new"
  altered+=("${more[@]}")
  mapfile -t files < <(comm -13 <(printf '%s\n' "${files[@]}") <(mentioning "$sources" "${more[@]}" | sort))
  [[ ${#files[@]} -eq 0 ]] || run_javac "$classes" "${files[@]}"
}

# Deletes the classes in $1 whose source file is no longer in any of the folders that follow.
delete_orphans() {
  local classes=$1 name
  shift
  comm -23 <(cd "$classes" && find . -name '*.class' | sed 's/\.class$//; s/\$.*//' | sort -u) \
    <(for each in "$@"; do (cd "$each" && find . -name '*.java' | sed 's/\.java$//'); done | sort -u) |
    while IFS= read -r name; do rm -f "$classes/$name.class" "$classes/$name\$"*.class; done
}

# Compiles the changed main and test sources. Must be called in the checkout's folder.
compile_tests() {
  local began altered=()
  tune_maven
  mkdir -p target
  began=$(mktemp target/compiled.XXXXXX)
  if [[ ! -f $tests_classpath || pom.xml -nt $tests_classpath ]]; then
    compile_all
  else
    [[ -z $(find proto -newer "$tests_classpath" -print -quit) ]] || generate_code
    copy_changed src/main/resources target/classes
    rm -rf target/classes/dlsms/manual && cp -rL docs target/classes/dlsms/manual
    src/main/bundle "$PWD/target"
    copy_changed src/test/resources target/test-classes
    delete_orphans target/classes src/main/java target/generated-sources/protobuf
    delete_orphans target/test-classes src/test/java
    compile_changed target/generated-sources/protobuf target/classes
    compile_changed src/main/java target/classes
    compile_changed src/test/java target/test-classes
  fi
  # Use the start time, so that files edited during the build are recompiled next time. Generated code is never edited.
  find target/generated-sources -name '*.java' -newer "$began" -exec touch -r "$began" {} +
  touch -r "$began" "$tests_classpath"
  rm -f "$began"
}
