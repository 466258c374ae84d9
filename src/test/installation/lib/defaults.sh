# shellcheck shell=bash
# For the checks of the installation guides: tests that a new installation is safe, by calling it through its nginx.
# Each check defines site_curl PATH [OPTION-OF-CURL...].

student_password='walnut lantern quietly ninety'

# answer_to TOKEN PATH [BODY [OPTION-OF-CURL...]]: prints the answer to a call, which may be an error.
answer_to() {
  site_curl "$2" ${1:+--header "Authorization: Bearer $1"} ${3:+--json "$3" --header "Idempotency-Key: $SRANDOM"} "${@:4}"
}

reason_for() { answer_to "$@" | field reason; }

# import_student STAFF-TOKEN ID NAME: imports a student, sets the password with the code, and prints the session's token.
import_student() {
  local code
  code=$(answer_to "$1" /v1/users:import "{\"file\":\"$(printf 'student_id,name\n%s,%s\n' "$2" "$3" | base64)\"}" | field code)
  answer_to '' /v1/sessions:redeem "{\"student_id\":\"$2\",\"code\":\"$code\",\"password\":\"$student_password\"}" |
    field token
}

# set_up_second_factor CREDENTIALS: adds an authenticator app, and prints the session's token.
set_up_second_factor() {
  local setup
  setup=$(answer_to '' /v1/sessions:beginSecondFactor "{$1}")
  answer_to '' /v1/sessions "{$1,\"second_factor_setup_id\":\"$(field setup_id <<<"$setup")\",
    \"second_factor_code\":\"$(oathtool --totp --base32 "$(field secret <<<"$setup")")\"}" | field token
}

# check_defaults PASSWORD ADDRESS: takes the password of the first staff account, and the address that site_curl has.
check_defaults() {
  local librarian="\"student_id\":\"librarian\",\"password\":\"$1\"" staff id
  for id in S2029999 SCREEN-ABCDE12345; do
    expect "registration of $id" REGISTRATION_OFF \
      "$(reason_for '' /v1/users:register "{\"student_id\":\"$id\",\"password\":\"$student_password\",\"name\":\"X\"}")"
  done
  expect "accounts without a token" TOKEN_REQUIRED "$(reason_for '' /v1/users)"
  expect "full staff's sign-in with only a password" SECOND_FACTOR_MISSING "$(reason_for '' /v1/sessions "{$librarian}")"
  staff=$(set_up_second_factor "$librarian") || wrong "the first staff account can't add a second factor"
  expect "new staff with a weak password" PASSWORD_TOO_WEAK \
    "$(reason_for "$staff" /v1/users '{"student_id":"weak","name":"W","password":"password123"}')"
  expect "days for which names are kept" 400 "$(answer_to "$staff" /v1/settings | field keep_names_days)"
  check_default_rules "$staff"
  expect "address of a caller who claims another" "$2" \
    "$(answer_to "$staff" /v1/branches/Defaults/presence '' --header 'X-Forwarded-For: 203.0.113.7' | field caller_address)"
}

check_default_rules() { # staff's token
  local token first second day
  day=$(date -u -d '3 days' +%F)
  first=$(answer_to "$1" /v1/branches/Defaults/seats '{"area":"Hall"}' | field id)
  second=$(answer_to "$1" /v1/branches/Defaults/seats '{"area":"Hall"}' | field id)
  token=$(import_student "$1" D1 Dana) || wrong "an imported student can't sign in"
  [[ $(reserve_for_defaults "$first" '') == *'time zone'* ]] || wrong "a local time is accepted without a zone"
  expect "seat of a student's first reservation" "$first" "$(reserve_for_defaults "$first" Z | field seat_id)"
  expect "a second seat at the same time" HAS_SEAT_THEN "$(reserve_for_defaults "$second" Z | field reason)"
}

reserve_for_defaults() { # seat, zone; uses the caller's token and day
  answer_to "$token" /v1/reservations \
    "{\"seat_id\":$1,\"start_time\":\"${day}T10:00:00$2\",\"end_time\":\"${day}T11:00:00$2\"}"
}
