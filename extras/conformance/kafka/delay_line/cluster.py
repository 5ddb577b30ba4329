"""A real cluster across the line: broker 1 and the producer on one side, broker 2 and the controller on the other."""

import os
import re
import subprocess
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from line import BROKER_PORT, Line, Side

LEADER, FOLLOWER, CONTROLLER = 1, 2, 100
CONTROLLER_PORT = 9093
CLUSTER_ID = "SGlnaHdhdGVyLWxpbmUtMQ"
# The lab's options, with which its class archives are valid.
JVM = ["-Xmx256m", "-Xms64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto"]


def kill(process: subprocess.Popen[str]) -> None:
    process.kill()
    process.wait()


class Cluster:
    """Keeps Kafka's default timers. `cleanup` kills its processes and removes its folder."""

    def __init__(self, cleanup: ExitStack, line: Line, kafka: Path) -> None:
        self.cleanup, self.line, self.kafka = cleanup, line, kafka
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="highwater-line-")))
        self.libs = f"{kafka}/libs/*"
        self.nodes: dict[int, subprocess.Popen[str]] = {}
        sender = Path(__file__).with_name("Sender.java")
        options = ["-encoding", "UTF-8", "-proc:none", "-cp", self.libs, "-d", str(self.folder)]
        subprocess.run(["javac", *options, str(sender)], check=True)
        for node in [CONTROLLER, FOLLOWER, LEADER]:
            self._format(node)
        self.start(CONTROLLER)
        self.start(FOLLOWER)

    def _side(self, node: int) -> Side:
        return self.line.leader if node == LEADER else self.line.follower

    def _java(self, side: Side, *words: str) -> list[str]:
        logging = f"-Dlog4j2.configurationFile={self.kafka}/tools-log4j2.xml"
        return side.command(["java", *JVM, logging, *words])

    def _format(self, node: int) -> None:
        side, is_controller = self._side(node), node == CONTROLLER
        listener, port = ("CONTROLLER", CONTROLLER_PORT) if is_controller else ("PLAINTEXT", BROKER_PORT)
        settings = {
            "node.id": node,
            "process.roles": "controller" if is_controller else "broker",
            "listeners": f"{listener}://{side.address}:{port}",
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": f"{CONTROLLER}@{self.line.follower.address}:{CONTROLLER_PORT}",
            "log.dirs": self.folder / str(node),
            # The default would take half of the heap.
            "log.cleaner.dedupe.buffer.size": 2_100_000,
        }
        file = self.folder / f"{node}.properties"
        file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        tool = ["-cp", self.libs, "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", str(file)]
        subprocess.run(self._java(side, *tool), stdout=subprocess.DEVNULL, check=True)

    def start(self, node: int) -> None:
        """Does nothing if the node is running."""
        if node in self.nodes and self.nodes[node].poll() is None:
            return
        archive = self.kafka / ("controller.jsa" if node == CONTROLLER else "broker.jsa")
        options = [f"-XX:SharedArchiveFile={archive}", "-cp", self.libs]
        command = self._java(self._side(node), *options, "kafka.Kafka", f"{self.folder}/{node}.properties")
        self.nodes[node] = subprocess.Popen(command, text=True, stdout=subprocess.DEVNULL)
        self.cleanup.callback(kill, self.nodes[node])

    def start_sender(self, topic: str, settings: list[str]) -> subprocess.Popen[str]:
        server = f"{self.line.leader.address}:{BROKER_PORT}"
        words = ["-cp", f"{self.libs}{os.pathsep}{self.folder}", "Sender", server, topic, *settings]
        command = self._java(self.line.leader, *words)
        sender = subprocess.Popen(command, text=True, bufsize=1, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.cleanup.callback(kill, sender)
        return sender

    def log(self, broker: int, topic: str) -> bytes:
        segments = sorted((self.folder / str(broker) / f"{topic}-0").glob("*.log"))
        return b"".join(segment.read_bytes() for segment in segments)


class Run:
    """One run of a measurement, with a topic and a producer of its own. Broker 1 leads, and the line has this delay."""

    def __init__(self, cluster: Cluster, topic: str, settings: list[str], delay: float) -> None:
        self.cluster, self.line, self.topic = cluster, cluster.line, topic
        self.line.delay, self.line.is_leader_silent = 0.0, False
        cluster.start(LEADER)
        self.leader, self.follower = cluster.nodes[LEADER], cluster.nodes[FOLLOWER]
        self.producer = cluster.start_sender(topic, settings)
        if self.result() != "ready":
            raise SystemExit("the producer didn't start")
        while cluster.log(FOLLOWER, topic) != cluster.log(LEADER, topic):
            time.sleep(0.1)
        self.line.delay = delay
        # TCP retransmits too early until it has learnt the new round trip.
        for _ in range(4):
            self.line.await_fetch()

    def send(self, letter: str) -> None:
        print(f"record-{letter}", file=self.producer.stdin)

    def result(self) -> str:
        """Waits for the producer's next line."""
        assert self.producer.stdout
        return self.producer.stdout.readline().strip()

    def stored(self, broker: int) -> str:
        """The records in a broker's log files, such as "A,B"."""
        letters = re.findall(rb"record-([A-Z])", self.cluster.log(broker, self.topic))
        return b",".join(letters).decode() or "nothing"
