"""Runs one librdkafka producer for the lab. It speaks the protocol of java/Host.java: one JSON request per line, and
one JSON reply per line. It ends when its input closes, so it cannot outlive the lab."""

import json
import os
import sys
import threading
import time
from dataclasses import dataclass
from functools import partial

from confluent_kafka import KafkaError, KafkaException, Producer


@dataclass
class Delivery:
    """What has become of one record."""

    sent_at: float
    ended_at: float | None = None
    is_acknowledged: bool = False

    def wait_ms(self) -> int:
        return int(((self.ended_at or time.monotonic()) - self.sent_at) * 1000)


class Application:
    """Makes the story's calls on a producer, and counts what becomes of its records."""

    def __init__(self, config: dict[str, str]) -> None:
        # Only the statistics tell the producer's epoch.
        self.epoch = {}
        if config.get("enable.idempotence") == "true":
            config = {**config, "statistics.interval.ms": 200, "stats_cb": self.read_epoch}
        self.has_failed = False
        self.producer = Producer({**config, "log_level": 0})
        self.counts = {"sent": 0, "acknowledged": 0, "failed": 0}
        self.deliveries: list[Delivery] = []
        self.error = "none"
        self.is_closing = False
        self.lock = threading.Lock()
        threading.Thread(target=self.poll, daemon=True).start()

    def poll(self) -> None:
        while True:
            try:
                if self.is_closing and len(self.producer) > 0:
                    self.producer.flush(0.1)
                else:
                    self.producer.poll(0.1)
            except (KafkaException, SystemError):
                # The Python package raises a fatal error here. The delivery reports that follow still count.
                self.has_failed = True

    def read_epoch(self, statistics: str) -> None:
        epoch = json.loads(statistics)["eos"]["producer_epoch"]
        # After a fatal error the epoch is raised once more, but never used.
        self.epoch = {"producer-epoch": epoch} if epoch >= 0 and not self.has_failed else {}

    def report(self, delivery: Delivery, error: KafkaError | None, _message: object = None) -> None:
        delivery.ended_at, delivery.is_acknowledged = time.monotonic(), error is None
        with self.lock:
            self.counts["acknowledged" if error is None else "failed"] += 1
            if error is not None:
                self.error = error.name()

    def send_all(self, call: dict) -> None:
        """Sends the records of one call, "every" so many microseconds if that is given."""
        due = time.monotonic()
        for topic, partition, key, value in call["records"]:
            if call["every"]:
                time.sleep(max(0, due - time.monotonic()))
                due += call["every"] / 1e6
            if call["size"]:
                value = (value or "").ljust(call["size"], "\0")
            delivery = Delivery(time.monotonic())
            report = partial(self.report, delivery)
            with self.lock:
                self.counts["sent"] += 1
                headers = {"id": f"{call['name']}:{len(self.deliveries)}"} if call["traced"] else None
                self.deliveries.append(delivery)
            try:
                self.producer.produce(topic, value, key, -1 if partition is None else partition, report, headers=headers)
            except KafkaException as refusal:
                report(refusal.args[0])

    def handle(self, request: dict) -> dict | list:
        if request["do"] == "deliveries":
            return [[delivery.is_acknowledged, delivery.wait_ms()] for delivery in self.deliveries]
        if request["do"] == "status":
            calls = int(self.is_closing and len(self.producer) > 0)
            return {"calls": calls, "facts": {**self.counts, **self.epoch, "error": self.error}}
        if request["do"] == "close":
            self.is_closing = True
        elif request["every"]:
            threading.Thread(target=self.send_all, args=[request], daemon=True).start()
        else:
            self.send_all(request)
        return {}


def main() -> None:
    application = None
    for line in sys.stdin:
        request = json.loads(line)
        try:
            if application is None:
                application, reply = Application(request["config"]), {}
            else:
                reply = application.handle(request)
        except KafkaException as error:
            reply = {"failure": str(error)}
        print(json.dumps(reply), flush=True)
    os._exit(0)


main()
