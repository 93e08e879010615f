"""The section `syslog` of benchmarks/bin/telemetry. Arguments: the launcher, the rounds, and the seconds of a window."""
import os
import re
import sys
import time
from contextlib import ExitStack
from statistics import median

from relays import CONFIGURATIONS, LINE, Director, Relay, wait

USHER, ROUNDS, SECONDS = sys.argv[1], int(sys.argv[2]), float(sys.argv[3])
DEVICES, BLOCK = 8, 50
# Messages in a window of a second, and their rate.
LOADS = {"50,000 a second": (30_000, 50_000), "a burst at full speed": (150_000, float("inf"))}
WITHOUT_DISK = {
    "Usher": re.sub(r"spool: {.*?}", "spool: off", CONFIGURATIONS["Usher"]),
    "HAProxy": """global
  nbthread 1
  maxconn 100
ring out
  size 67108864
  timeout connect 2s
  timeout server 10m
  server one 127.0.0.1:$director
log-forward in
  bind 127.0.0.1:$port
  timeout client 10m
  log ring@out local0
""",
    "rsyslog": r"""global(net.enableDNS="off" parser.escapeControlCharactersOnReceive="off")
module(load="imptcp" threads="1")
template(name="raw" type="string" string="%rawmsg%\n")
input(type="imptcp" address="127.0.0.1" port="$port")
main_queue(queue.dequeueBatchSize="2048" queue.timeoutEnqueue="60000")
action(type="omfwd" target="127.0.0.1" port="$director" protocol="tcp" template="raw" action.resumeRetryCount="-1")
""",
    "syslog-ng": re.sub(r"disk-buffer.*\)\)\)", ")", CONFIGURATIONS["syslog-ng"]),
}


def window(relay, director, devices, count, rate):
    """Returns the CPU µs for a message that arrived, and how many were sent, lost and duplicated."""
    load = [b"".join(LINE % n for n in range(first, first + BLOCK)) for first in range(0, int(count * SECONDS), BLOCK)]
    sent = len(load) * BLOCK
    director.numbers.clear()
    director.total = 0
    before, began = relay.cpu(), time.monotonic()
    for index, block in enumerate(load):
        if (early := began + index * BLOCK / rate - time.monotonic()) > 0:
            time.sleep(early)
        devices[index % DEVICES].sendall(block)
    ended = time.monotonic()
    wait(lambda: len(director.numbers) == sent or time.monotonic() > max(ended, director.last) + 2, 60)
    arrived = len(director.numbers)
    return (relay.cpu() - before) * 1e6 / arrived, sent, sent - arrived, director.total - arrived


def start(stack, name):
    """Starts the relay on core 0 and warms it up; Devices and Director stay on core 1."""
    relay = Relay(name, USHER, WITHOUT_DISK)
    director = stack.enter_context(Director(relay))
    os.sched_setaffinity(0, {0})
    try:
        stack.enter_context(relay)
    finally:
        os.sched_setaffinity(0, {1})
    devices = [stack.enter_context(relay.connect()) for _ in range(DEVICES)]
    for _ in range(8 if name == "Usher" else 0):
        for size in LOADS.values():
            window(relay, director, devices, *size)
    window(relay, director, devices, 10_000, 50_000)
    return relay, director, devices


def main():
    running, failures, results = {}, {}, {(load, name): [] for load in LOADS for name in WITHOUT_DISK}
    names = list(WITHOUT_DISK)
    with ExitStack() as stack:
        for _ in range(ROUNDS):
            for name in [name for name in names if name not in failures]:
                try:
                    running[name] = running.get(name) or start(stack, name)
                    for load, size in LOADS.items():
                        results[load, name].append(window(*running[name], *size))
                except (Exception, SystemExit) as failure:
                    failures[name] = repr(failure)
            names.append(names.pop(0))
    print(f"{DEVICES} Devices send messages of 256 bytes by TCP, {BLOCK} in a write, to one healthy Director.")
    print("No relay uses the disk. HAProxy's `log-forward` has a ring of 64 MiB, which holds a whole burst.\n")
    print("| Load | Relay | CPU µs for a message | Sent | Lost | Duplicates |\n| --- | --- |" + " ---: |" * 4)
    for (load, name), rounds in results.items():
        if name in failures:
            print(f"| {load} | {name} | failed: `{failures[name]}` | | | |")
        else:
            cpu, *counts = zip(*rounds)
            row = "| {} | {} | {:.2f} [{:.2f}, {:.2f}] | {:,} | {:,} | {:,} |"
            print(row.format(load, name, median(cpu), min(cpu), max(cpu), *map(sum, counts)))


if __name__ == "__main__":
    main()
