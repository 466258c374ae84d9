# shellcheck shell=bash disable=SC2034
# For bin/check: divides the release tier into parts that can run one by one.

test_parts=(core features pages processes upgrades)
installation_parts=(packages containers servers kubernetes publishing)

# Prints the test classes of some parts, as paths such as dlsms/http/OpenApiTest. The last case takes every class that
# no other does, so each is in exactly one part. Must be called in the checkout's folder. Usage: classes_of PART...
classes_of() {
  local class part
  # The same names as in the includes of pom.xml.
  find src/test/java -name '*Test.java' -o -name '*Properties.java' -o -name '*IT.java' |
    sed 's@^src/test/java/@@; s@[.]java$@@' | LC_ALL=C sort | while IFS= read -r class; do
    case ${class#dlsms/} in
      *UpgradeIT | */Released*IT | stored/*) part=upgrades ;;
      feature/*) part=features ;;
      pages/* | browser/* | front/*) part=pages ;;
      process/* | chaos/* | bench/* | backing/*) part=processes ;;
      *) part=core ;;
    esac
    [[ " $* " != *" $part "* ]] || echo "$class"
  done
}
