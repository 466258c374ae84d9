# shellcheck shell=bash
# For bin/check: renders the Helm chart with valid and with wrong values. Needs helm, and uses $promtool if it is set.

render_chart() { helm template package/chart --set backup.schedule= "$@" 2>&1; }

# chart_says TEXT OPTION-OF-HELM...: checks the rendered chart, or the reason why it is refused.
chart_says() {
  local output
  output=$(render_chart "${@:2}")
  [[ $output == *"$1"* ]] || { echo "with ${*:2}, the chart doesn't say '$1': $(tail -5 <<<"$output")" && return 1; }
}

check_chart() {
  local values text extras=(--values src/test/resources/chart-extras.yaml) digest
  local s3=env.BACKUP_S3=https://s3.example.org/b
  # Lint only logs a template's refusal of its values, so the chart is also rendered.
  for values in nodes=1,backup.schedule= nodes=3,backup.existingClaim=backups \
    "nodes=5,$s3,env.BACKUP_PUBLIC_KEYS=age1x,secrets={s3},front.trustedProxies={10.0.0.0/8}"; do
    helm lint --strict package/chart --set "$values" && helm template package/chart --set "$values" >/dev/null || return
  done
  digest=sha256:$(printf '%064d' 0)
  chart_says 'no option mail-sever' --set options.mail-sever=x &&
    chart_says 'no option log-fromat' --set env.DLSMS_LOG_FROMAT=json &&
    chart_says 'DLSMS_MAIL_SERVER: "x"' --set options.Mail_Server=x,options.heap=1g,env.TZ=UTC &&
    chart_says 'needs env.BACKUP_PUBLIC_KEYS' --set "backup.schedule=@daily,$s3" &&
    chart_says 'kind: NetworkPolicy' &&
    chart_says 'DLSMS_TRUSTED_PROXIES: "10.0.0.0/8,' &&
    chart_says 'options.trusted-proxies' --set networkPolicy.enabled=false &&
    chart_says 'PROXIES: "10.244.0.0/16"' --set networkPolicy.enabled=false,options.trusted-proxies=10.244.0.0/16 &&
    chart_says 'networkPolicy.metricsFrom' --set serviceMonitor.enabled=true &&
    chart_says 'needs ingress.host' --set ingress.enabled=true &&
    chart_says "dlsms:local@$digest" --set "image.digest=$digest" &&
    helm lint --strict package/chart --set backup.schedule= "${extras[@]}" || return
  for text in 'kind: '{Ingress,ServiceMonitor,PrometheusRule} 'team: library' priorityClassName \
    topology.kubernetes.io/zone /etc/extra; do
    chart_says "$text" "${extras[@]}" || return
    [[ $(render_chart) != *"$text"* ]] || { echo "'$text' is not off by default" && return 1; }
  done
  chart_says 'up{namespace="default",service="release-name-dlsms-nodes",job="dlsms"}' "${extras[@]}" --namespace default ||
    return
  [[ ! -x ${promtool:-} ]] ||
    render_chart --set prometheusRule.enabled=true --show-only templates/monitoring.yaml |
    sed -n '/^  groups:/,$s/^  //p' | "$promtool" check rules /dev/stdin
}
