# promtool test rules kubernetes.rules.test.yml
rule_files: [kubernetes.rules.yml]
evaluation_interval: 1m
tests:
  - name: a restart for memory names its cause, for a while
    interval: 1m
    input_series:
      - {series: 'kube_pod_container_status_restarts_total{namespace="n", pod="a", container="culver"}', values: '0x5 1x40'}
      - {series: 'kube_pod_container_status_restarts_total{namespace="n", pod="b", container="culver"}', values: '0x5 1x40'}
      - series: 'kube_pod_container_status_last_terminated_reason{namespace="n", pod="a", container="culver", reason="OOMKilled"}'
        values: '_x6 1x40'
      - series: 'kube_pod_container_status_last_terminated_exitcode{namespace="n", pod="a", container="culver"}'
        values: '_x6 137x40'
      - series: 'kube_pod_container_status_last_terminated_exitcode{namespace="n", pod="b", container="culver"}'
        values: '_x6 3x40'
    alert_rule_test:
      - alertname: CulverKilledForMemory
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, namespace: n, pod: a, container: culver}
            exp_annotations:
              summary: a was killed, as it exceeded its limit of memory
              runbook: deploy/k8s/README.md#pods-that-run-out-of-memory
      - alertname: CulverExitedForHeap
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, namespace: n, pod: b, container: culver}
            exp_annotations:
              summary: b has exited, as its heap was full
              runbook: deploy/k8s/README.md#pods-that-run-out-of-memory
      - {alertname: CulverKilledForMemory, eval_time: 40m, exp_alerts: []}
