"""What production needs beside the chart: a Cassandra with a password and TLS, a bucket, and storage for backups."""

import atexit
import json
import re
import socket
import ssl
import struct
import subprocess
import urllib.request
from pathlib import Path
from typing import Any

from release import CHART, require, run, wait_for

EXAMPLES = Path(CHART).parent / "examples"
LABELS = {"cassandra.datastax.com/cluster": "mail"}
CASSANDRA = """
cat > /etc/cassandra/cassandra.yaml <<END
cluster_name: mail
num_tokens: 1
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "${SEED:-$ADDRESS}"}]}]
listen_address: $ADDRESS
rpc_address: $ADDRESS
auto_bootstrap: false
commitlog_sync: batch
paxos_variant: v2
auto_snapshot: false
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
client_encryption_options: {enabled: true, optional: false, keystore: /stores/node.p12, keystore_password: keystore,
  truststore: /stores/node.p12, truststore_password: keystore}
END
exec cassandra -f
"""


def apply(namespace: str, *objects: Any) -> None:
    run("kubectl", "-n", namespace, "apply", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


class Cassandra:
    """Two pods, behind the service and the network policy of examples/k8ssandra.yaml. Writes its files to the working directory."""

    def __init__(self, image: str, storage: Path, network: str) -> None:
        store = ["-keystore", "node.p12", "-storepass", "keystore", "-alias", "node"]
        run("keytool", "-genkeypair", "-keyalg", "RSA", "-dname", "CN=cassandra", *store)
        run("keytool", "-exportcert", "-rfc", "-file", "cassandra-authority.pem", *store)
        run("kubectl", "create", "namespace", "cassandra")
        run("kubectl", "-n", "cassandra", "create", "secret", "generic", "stores", "--from-file=node.p12")
        run("kubectl", "apply", "-f", "-", text=(EXAMPLES / "k8ssandra.yaml").read_text().split("\n---\n")[1])
        own = {"podSelector": {}, "ingress": [{"from": [{"ipBlock": {"cidr": network}}]}]}
        service = {"clusterIP": "None", "selector": LABELS, "ports": [{"port": 9042}]}
        apply(
            "cassandra",
            {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "proof"}, "spec": own},
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "mail-dc1-service"}, "spec": service},
        )
        self.address = self.start("first", image, storage, "")
        wait_for("Cassandra's first user", lambda: not self.failure("SELECT key FROM system.local"))
        # Before the second node can take over the only replica of that user.
        self.run("ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 2}")
        self.start("second", image, storage, self.address)
        Path("cassandra-password").write_text("a secret of the proof")
        role = "CREATE ROLE IF NOT EXISTS culver WITH LOGIN = true AND PASSWORD = 'a secret of the proof'"
        wait_for("the first node to see the second", lambda: not self.failure(role))
        self.run("GRANT CREATE ON ALL KEYSPACES TO culver")
        self.run("GRANT SELECT ON TABLE system_views.settings TO culver")

    @staticmethod
    def start(name: str, image: str, storage: Path, seed: str) -> str:
        options = "-Dcassandra.config=file:///etc/cassandra/cassandra.yaml -Dcassandra.jmx.local.port=7199"
        volumes = {
            "/etc/cassandra": {"name": "settings", "emptyDir": {}},
            "/var/lib/cassandra": {"name": "data", "emptyDir": {}},
            "/stores": {"name": "stores", "secret": {"secretName": "stores"}},
            "/backup": {"name": "backup", "hostPath": {"path": str(storage)}},
        }
        container = {
            "name": "cassandra",
            "image": image,
            "command": ["sh", "-ec", CASSANDRA],
            "env": [
                {"name": "ADDRESS", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}},
                {"name": "SEED", "value": seed},
                {"name": "JVM_EXTRA_OPTS", "value": options + " -Dcassandra.superuser_setup_delay_ms=0 -Xmx1g"},
            ],
            "resources": {"requests": {"cpu": "400m"}},
            "readinessProbe": {"tcpSocket": {"port": 9042}, "periodSeconds": 2},
            "volumeMounts": [{"name": it["name"], "mountPath": path} for path, it in volumes.items()],
        }
        spec = {"securityContext": {"runAsUser": 999}, "containers": [container], "volumes": list(volumes.values())}
        apply("cassandra", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": LABELS}, "spec": spec})
        run("kubectl", "-n", "cassandra", "wait", "--for=condition=Ready", "pod/" + name, "--timeout=10m")
        return run("kubectl", "-n", "cassandra", "get", "pod", name, "-o", "jsonpath={.status.podIP}")

    def run(self, statement: str) -> None:
        failure = self.failure(statement)
        require(not failure, f"{statement}: {failure!r}")

    def failure(self, statement: str) -> bytes:
        """Runs a statement as the first user, by version 4 of the native protocol: the test kit has no cqlsh."""

        def sized(octets: bytes) -> bytes:
            return struct.pack(">i", len(octets)) + octets

        start, login = b"\0\1\0\x0bCQL_VERSION\0\x053.0.0", sized(b"\0cassandra\0cassandra")
        tls = ssl.create_default_context(cafile="cassandra-authority.pem")
        tls.check_hostname = False
        with tls.wrap_socket(socket.create_connection((self.address, 9042), 120)) as link, link.makefile("rb") as answers:
            for opcode, body in (1, start), (15, login), (7, sized(statement.encode()) + b"\0\1\0"):
                link.sendall(struct.pack(">BBhB", 4, 0, 0, opcode) + sized(body))
                header = answers.read(9)
                answer = answers.read(int.from_bytes(header[5:], "big"))
                if header[4] == 0:
                    return answer
        return b""


def start_bucket(address: str) -> str:
    """SeaweedFS on this machine, with the bucket "mail". Writes its keys to the working directory, and returns its endpoint."""
    Path("access-key").write_text("culver")
    Path("secret-key").write_text("a-secret-of-the-proof")
    keys = [{"accessKey": "culver", "secretKey": "a-secret-of-the-proof"}]
    Path("s3.json").write_text(json.dumps({"identities": [{"name": "culver", "actions": ["Read", "Write", "List"], "credentials": keys}]}))
    Path("s3").mkdir()
    options = ["-ip=127.0.0.1", "-ip.bind=127.0.0.1", f"-s3.ip.bind={address}", "-s3.config=s3.json", "-s3.port.iceberg=0", "-dir=s3"]
    options += ["-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=32"]
    atexit.register(subprocess.Popen(["weed", "-logdir=s3", "server", "-s3", *options], stderr=subprocess.DEVNULL).kill)

    def create() -> bool:
        try:
            direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            direct.open(urllib.request.Request("http://127.0.0.1:8888/buckets/mail/", method="POST"), timeout=10).close()
            return True
        except OSError:
            return False

    wait_for("the bucket", create, 120)
    return f"http://{address}:8333"


def write_backup_volume(storage: Path) -> None:
    """The example, with a directory that all nodes of the test cluster have."""
    storage.chmod(0o777)
    text = re.sub(r"  mountOptions: .*\n  nfs: .*", f"  hostPath: {{path: {storage}}}", (EXAMPLES / "backup-volume.yaml").read_text())
    Path("backup-volume.yaml").write_text(text)
