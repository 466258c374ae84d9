# shellcheck shell=bash disable=SC2154
# For bin/check-kubernetes: the stages about the previous chart, an administrator's mistakes and lost volumes.

# fails_with TEXT COMMAND...
fails_with() {
  local output
  if output=$("${@:2}" 2>&1) || [[ $output != *"$1"* ]]; then wrong "${*:2} should fail with '$1': $output"; fi
  say "refused with '$1'"
}

upgrade_with() { helm upgrade dlsms "$chart" --values "$checkout/values.yaml" "$@"; }

resources() { kubectl get all,configmap,pvc,pdb --output name | grep -vE '^(pod|replicaset|job)' | xargs; }

upgrade_chart() {
  take_commands "$home/docs/running/kubernetes.md" "$checkout/steps"
  follow 'back up'
  follow upgrade
  await_cluster
}

# Installs the previous release as its own guide says, and upgrades it with the same values.
check_released() {
  local names
  say "stage released"
  ensure_store
  take_commands "$run/released/docs/running/kubernetes.md" "$checkout/steps"
  prepare_namespace released
  follow_values
  chart=$released_chart follow install "$patience; $typing; s/helm install.*/& --set image.tag=released/"
  await_cluster
  expect "images before the upgrade" docker.io/library/dlsms:released "$(images_of_nodes)"
  start_proxies
  names=$(resources)
  # The previous chart's values have the NetworkPolicy off, and name no proxies for the nodes.
  fails_with 'set networkPolicy.enabled' helm upgrade dlsms "$chart" --reuse-values
  prepare_load "$(kubectl exec dlsms-0 -- cat /data/node/operator-token)" "$run"
  upgrade_under_load upgrade_chart tool
  expect "images after the upgrade" docker.io/library/dlsms:local "$(images_of_nodes)"
  kubectl get networkpolicy dlsms >/dev/null || wrong "the upgrade has added no NetworkPolicy"
  [[ $(resources) == "$names" ]] || wrong "the resources were $names, and are $(resources)"
  follow 'back up'
  expect "backups in S3" 2 "$(backups_in released)"
  rm -r "$store/dlsms-backups/released"
  helm uninstall dlsms --cascade foreground --wait --timeout "${within_seconds}s" >/dev/null
}

is_resizing() { kubectl exec dlsms-0 -- bash -c '! flock --nonblock /dev/shm/resize true'; }

has_ended_resizing() { kubectl exec dlsms-0 -- flock --nonblock /dev/shm/resize true; }

# Starts a resize that waits for a pod, and interrupts its kubectl.
interrupt_resize() {
  kubectl exec dlsms-0 -- pod resize 3 >"$run/resize.log" 2>&1 &
  await "pod resize waits" grep -q 'waiting for the pod' "$run/resize.log"
  kill $!
}

doctor_is_content_with_nodes() {
  local report
  report=$(tool doctor || true)
  [[ $report == *'The leader is'* ]] && ! grep -qE '^PROBLEM +nodes' <<<"$report"
}

check_mistakes() {
  local revision
  ((nodes > 1)) || resize grow 3
  revision=$(helm get metadata dlsms | grep REVISION)
  fails_with 'no option mail-sever' upgrade_with --set options.mail-sever=smtp://mail.example.org
  fails_with 'pod resize 1' upgrade_with --set nodes=1
  expect "after the refusals" "$revision" "$(helm get metadata dlsms | grep REVISION)"
  resize shrink 1
  fails_with 'first run helm upgrade' kubectl exec dlsms-0 -- pod resize 3

  kubectl cordon host >/dev/null # so that the new pods don't start
  upgrade_with --set nodes=3 >/dev/null
  await "the doctor names the missing resize" doctor_says 'run: kubectl exec dlsms-0 -- pod resize 3'
  interrupt_resize
  is_resizing || wrong "the interrupted resize has ended, so this stage tests nothing"
  [[ $(kubectl exec dlsms-0 -- pod resize 1) == 'ending an earlier'* ]] || wrong "a resize doesn't end an earlier one"
  has_ended_resizing || wrong "the earlier resize is still running"
  interrupt_resize
  upgrade_with >/dev/null
  within_seconds=120 await "the interrupted resize ends with the old count" has_ended_resizing
  kubectl uncordon host >/dev/null
  await_cluster

  set_nodes 3
  upgrade_with >/dev/null
  await "the doctor names the missing resize" doctor_says 'pod resize 3'
  eval "$(tool doctor 2>/dev/null | sed -n 's/^PROBLEM *nodes .*, run: //p')" >/dev/null
  await_cluster
  await "the doctor is content after its command" doctor_is_content_with_nodes
}

advises_recovery() { [[ $(kubectl exec dlsms-2 -- dlsms doctor --timeout 60 || true) == *'cluster from dlsms-2,'* ]]; }

check_recover() {
  ((nodes >= 3)) || resize grow 3
  ((nodes == 3)) || resize shrink 3
  fails_with 'nothing was done' kubectl exec dlsms-2 -- pod recover
  reserve_next_hour
  tool wait >/dev/null
  follow 'replace volume' 's/data-dlsms-0/& data-dlsms-1/; s/pod dlsms-0/& dlsms-1 --wait=false/'
  await "the doctor advises a recovery" advises_recovery
  fails_with 'nothing was done' kubectl exec dlsms-0 -- pod recover
  follow recover
  await_cluster
  expect "lost of $(count acknowledged) reservations after the recovery" "" "$(lost_reservations | xargs)"
  reserve_next_hour
  await "the doctor is content after the recovery" doctor_is_content_with_nodes
}

# Prints the second release, with all the extras that need no operator.
render_renamed() {
  helm template seats "$chart" --namespace library --values "$checkout/values.yaml" \
    --values "$home/src/test/resources/chart-extras.yaml" --set nodes=1,front.replicas=1,tlsSecret=seats-dlsms-tls \
    --set serviceMonitor.enabled=false,prometheusRule.enabled=false,backup.count=1
}

asks_for_certificate() { kubectl logs seats-dlsms-0 | grep '^  dlsms certs' >"$run/advice"; }

backups_in() { find "$store/dlsms-backups" -path "*/$1/*.backup.age" | wc -l; }

check_renamed() {
  local before
  kubectl label node host topology.kubernetes.io/zone=a >/dev/null
  kubectl create priorityclass library --value 1 >/dev/null
  follow certificates '/^dlsms certs/,/--names/d; s/dlsms-tls/seats-dlsms-tls/'
  render_renamed | kubectl apply --filename - >/dev/null
  await "the node names the certificate that it needs" asks_for_certificate
  (cd "$checkout" && eval "$(sed 's/--to tls/--to seats-tls/' "$run/advice")") >/dev/null
  follow certificates '/^dlsms certs/,/--names/d; s/dlsms-tls/seats-dlsms-tls/; s|tls/nodes|seats-&|g'
  await "the second release's site answers" engine_curl --fail --max-time 5 \
    "http://$(kubectl get service seats-dlsms -o 'jsonpath={.spec.clusterIP}')/v1/library"

  ensure_store
  before=$(backups_in library)
  follow 'back up'
  follow 'back up' 's/dlsms-backup/seats-&/'
  follow 'back up' 's/dlsms-backup/seats-&/'
  expect "backups in S3" "$((before + 1)) 1" "$(backups_in library) $(backups_in library.seats-dlsms)"
  rm -r "$store/dlsms-backups/library.seats-dlsms"
  render_renamed | kubectl delete --cascade=foreground --filename - >/dev/null
}
