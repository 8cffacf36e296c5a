"""A Prometheus on this machine that scrapes a release, with the monitor and the rules that the chart renders."""

import atexit
import json
import os
import socket
import subprocess
import tempfile
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

from release import CHART, Release, run, wait_for


def scrape_config(monitor: Any, namespace: str) -> Any:
    """What the Prometheus Operator makes of a PodMonitor."""
    endpoint = monitor["podMetricsEndpoints"][0]
    names = {"targetLabel": "target_label", "sourceLabels": "source_labels"}
    pods = {
        "role": "pod",
        "kubeconfig_file": os.environ.get("KUBECONFIG", str(Path.home() / ".kube/config")),
        "namespaces": {"names": [namespace]},
        "selectors": [{"role": "pod", "label": ",".join(f"{name}={value}" for name, value in monitor["selector"]["matchLabels"].items())}],
    }
    return {
        "job_name": "podMonitor",
        "metrics_path": endpoint["path"],
        "scrape_interval": endpoint["interval"],
        "kubernetes_sd_configs": [pods],
        "relabel_configs": [
            {"action": "keep", "source_labels": ["__meta_kubernetes_pod_container_port_name"], "regex": endpoint["port"]},
            {"target_label": "namespace", "source_labels": ["__meta_kubernetes_namespace"]},
            *({names.get(name, name): value for name, value in it.items()} for it in endpoint["relabelings"]),
        ],
    }


class Prometheus:
    def __init__(self, release: Release) -> None:
        only = ["--set", "monitoring=true", "--show-only", "templates/features/monitoring.yaml"]
        rendered = run("helm", "template", CHART, "-n", release.namespace, *release.options, *only)
        as_json = ["kubectl", "label", "--local", "-f", "-", "-o", "json", "read=yes"]
        objects = [json.loads(run(*as_json, text=it)) for it in rendered.split("\n---\n")]
        specs = {it["kind"]: it.get("spec") for it in objects}

        self.directory = tempfile.TemporaryDirectory()
        home = Path(self.directory.name)
        scraping = scrape_config(specs["PodMonitor"], release.namespace)
        config = {"global": {"evaluation_interval": "30s"}, "rule_files": ["rules.yml"], "scrape_configs": [scraping]}
        (home / "rules.yml").write_text(json.dumps(specs["PrometheusRule"]))
        (home / "prometheus.yml").write_text(json.dumps(config))
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address = f"127.0.0.1:{free.getsockname()[1]}"
        options = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", "--log.level=error", "--web.listen-address=" + self.address]
        atexit.register(subprocess.Popen(["prometheus", *options], cwd=home).kill)
        wait_for("Prometheus", self.has_scraped, 120)

    def has_scraped(self) -> bool:
        try:
            return bool(self.query("culver_version"))
        except OSError:
            return False

    def query(self, expression: str) -> Any:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"http://{self.address}/api/v1/query?query={urllib.parse.quote(expression)}", timeout=60) as response:
            return json.load(response)["data"]["result"]

    def alerts(self, severity: str = "critical", state: str = "firing", period: str = "") -> set[str]:
        """Those of now, or of a period such as [1d]."""
        return {it["metric"]["alertname"] for it in self.query(f'ALERTS{{severity="{severity}", alertstate=~"{state}"}}{period}')}
