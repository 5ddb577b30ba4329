"""Repeats the measurements of docs/trust.md that the lab can't make, and prints what each run showed.

It needs Linux, root, iproute2, a JDK, and the Kafka that the lab has downloaded. It takes about six minutes.
"""

import argparse
import signal
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import NamedTuple

from cluster import FOLLOWER, LEADER, Cluster, Run, kill
from line import Line

DELAY = 0.24
# Longer than broker.session.timeout.ms, so that the follower has been elected.
FAILOVER = 11
RUN_TIMEOUT = 120


def crash(run: Run, is_silent: bool) -> str:
    """A fetch is waiting at the leader, so A leaves at once. The next fetch is a round trip away, so B stays."""
    run.line.await_fetch()
    time.sleep(0.05)
    run.send("A")
    time.sleep(0.05)
    run.send("B")
    results = f"{run.result()}, {run.result()}"
    time.sleep(0.03)
    run.line.is_leader_silent = is_silent
    run.leader.kill()
    at_crash = run.stored(FOLLOWER)
    time.sleep(FAILOVER)
    return f"{results}; the follower had {at_crash} at the crash, and has {run.stored(FOLLOWER)}"


def paused_follower(run: Run) -> str:
    run.line.await_fetch()
    run.follower.send_signal(signal.SIGSTOP)
    run.send("A")
    result = run.result()
    time.sleep(1)
    kill(run.leader)
    at_crash = run.stored(FOLLOWER)
    time.sleep(1)
    run.follower.send_signal(signal.SIGCONT)
    time.sleep(FAILOVER)
    return f"{result}; the follower had {at_crash} at the crash, and has {run.stored(FOLLOWER)}"


def paused_leader(run: Run, letters: str, seconds: float) -> str:
    run.leader.send_signal(signal.SIGSTOP)
    resumes_at = time.monotonic() + seconds
    for letter in letters:
        time.sleep(0.1)
        run.send(letter)
    time.sleep(resumes_at - time.monotonic())
    run.leader.send_signal(signal.SIGCONT)
    results = ", ".join(run.result() for _ in letters)
    time.sleep(3)
    return f"{results}; the leader has {run.stored(LEADER)}"


def busy_leader(run: Run) -> str:
    """The leader can't respond to A while the follower is paused, so it reads nothing more from that connection."""
    run.follower.send_signal(signal.SIGSTOP)
    for letter in "ABCDE":
        time.sleep(0.1)
        run.send(letter)
    time.sleep(1)
    kill(run.producer)
    at_crash = run.stored(LEADER)
    time.sleep(1)
    run.follower.send_signal(signal.SIGCONT)
    time.sleep(3)
    return f"the leader had {at_crash} when the producer died, and has {run.stored(LEADER)}"


class Measurement(NamedTuple):
    runs: int
    producer_settings: str
    measure: Callable[[Run], str]


MEASUREMENTS = {
    "crash": Measurement(3, "acks=1", partial(crash, is_silent=False)),
    "silent-crash": Measurement(2, "acks=1", partial(crash, is_silent=True)),
    "paused-follower": Measurement(2, "acks=1", paused_follower),
    "paused-leader": Measurement(2, "acks=1 request.timeout.ms=3000", partial(paused_leader, letters="A", seconds=5)),
    "paused-leader-no-retries": Measurement(
        2, "acks=1 request.timeout.ms=3000 retries=0", partial(paused_leader, letters="A", seconds=5)
    ),
    "paused-leader-five-requests": Measurement(
        2, "acks=all request.timeout.ms=2000 retries=0", partial(paused_leader, letters="ABCDE", seconds=4)
    ),
    "busy-leader": Measurement(2, "acks=all", busy_leader),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kafka", type=Path, help="the lab's folder, such as ~/.cache/highwater/kafka-4.3.1")
    parser.add_argument("--only", action="append", choices=MEASUREMENTS, help="make only this measurement")
    args = parser.parse_args()
    if not (args.kafka / "libs").is_dir():
        parser.error(f"{args.kafka} has no libs; `npm run lab -- run the_life_of_a_batch` downloads Kafka")
    # An exit unwinds the stack, and so cleans up.
    signal.signal(signal.SIGALRM, lambda *_: sys.exit(f"a run took more than {RUN_TIMEOUT} s"))
    for interruption in [signal.SIGINT, signal.SIGTERM, signal.SIGHUP]:
        signal.signal(interruption, lambda *_: sys.exit("interrupted"))
    with ExitStack() as cleanup:
        cluster = Cluster(cleanup, Line(cleanup), args.kafka.resolve())
        for name in dict.fromkeys(args.only or MEASUREMENTS):
            runs, settings, measure = MEASUREMENTS[name]
            for number in range(1, runs + 1):
                signal.alarm(RUN_TIMEOUT)
                run = Run(cluster, f"{name}-{number}", settings.split(), DELAY)
                print(f"{name} {number}: {measure(run)}", flush=True)
                kill(run.producer)
        signal.alarm(0)


if __name__ == "__main__":
    main()
