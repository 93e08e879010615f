"""The scenarios of benchmarks/bin/spool. Arguments: the launcher, and optionally --quick."""
import sys
import time
from contextlib import ExitStack, suppress
from statistics import median

from relays import CONFIGURATIONS, LINE, Director, Relay, wait

USHER, QUICK = sys.argv[1], "--quick" in sys.argv
ROUNDS, MESSAGES, BACKLOG_MIB = (1, 50_000, 64) if QUICK else (3, 200_000, 10 << 10)
RATE = 50_000
BLOCK = 500


def blocks(count):
    return [b"".join(LINE % n for n in range(first, first + BLOCK)) for first in range(0, count, BLOCK)]


def table(title, text, columns):
    print(f"\n## {title}\n\n{text}\n\n| {columns} |\n|" + " ---: |" * (columns.count("|") + 1))


def outage(relay):
    """Spools at RATE without a Director, and then replays."""
    load = blocks(MESSAGES)
    before, began = relay.cpu(), time.monotonic()
    with relay.connect() as device:
        for index, block in enumerate(load):
            time.sleep(max(0, began + index * BLOCK / RATE - time.monotonic()))
            device.sendall(block)
    time.sleep(0.5)
    spooled, disk = relay.cpu(), relay.disk_mib()
    with Director(relay) as director:
        wait(lambda: len(director.numbers) == MESSAGES, 20)
        wait(lambda: not relay.disk_mib("*.segment"), 5)
    after, got = relay.cpu(), len(director.numbers)
    rate = got / max(director.last - director.first, 0.001)
    return spooled - before, after - spooled, after - before, disk, rate, MESSAGES - got, director.total - got


def compare(usher):
    table(
        "Spooling and replay",
        f"{MESSAGES:,} messages at {RATE:,} a second without a Director, then their replay: medians of {ROUNDS}\n"
        "interleaved rounds, and sums of the faults. Usher is warmed up; the others start anew for each round, keep\n"
        "16,384 messages in memory, and never sync. The goals are half their CPU, and 3 times the input rate.",
        "Relay | Spooling, CPU s | Replay, CPU s | Both | On disk, MiB | Replayed a second | Missing | Duplicates",
    )
    results = {name: [] for name in CONFIGURATIONS}
    for _ in range(ROUNDS - 1):
        outage(usher)
    for _ in range(ROUNDS):
        results["Usher"].append(outage(usher))
        for name in ("rsyslog", "syslog-ng"):
            with Relay(name, USHER) as relay:
                results[name].append(outage(relay))
    for name, rounds in results.items():
        *figures, missing, duplicates = zip(*rounds)
        row = "| {} | {:.2f} | {:.2f} | {:.2f} | {:.0f} | {:,.0f} | {} | {} |"
        print(row.format(name, *map(median, figures), sum(missing), sum(duplicates)))


def send_all(relay, director, count):
    """Returns the messages for each CPU second, and how many are missing."""
    load = blocks(count)
    director.numbers.clear()
    before = relay.cpu()
    with relay.connect() as device:
        for block in load:
            device.sendall(block)
    wait(lambda: len(director.numbers) == count, 20)
    return count / max(relay.cpu() - before, 0.01), count - len(director.numbers)


def healthy(relay, director):
    table("A healthy Director", "The goals are 1,000,000 and no writes.", "Messages a CPU second | Missing | Writes")

    def changes():
        return {path: path.stat().st_mtime_ns for path in (relay.folder / "queue/spool").rglob("*")}

    send_all(relay, director, 1000)
    wait(lambda: not relay.disk_mib("*.segment"), 10)
    send_all(relay, director, 5 * MESSAGES)
    before = changes()
    rates, missing = zip(*(send_all(relay, director, 5 * MESSAGES) for _ in range(ROUNDS)))
    print(f"| {median(rates):,.0f} | {sum(missing)} | {'none' if changes() == before else 'some'} |")


def quiet_device(relay, director):
    table("A quiet Device", "Its delay while 300 connections send messages of 2 bytes.", "Median, ms | Longest, ms")
    director.numbers.clear()
    delays = []
    with ExitStack() as stack:
        quiet, *busy = (stack.enter_context(relay.connect()) for _ in range(301))
        end = time.monotonic() + 4 * ROUNDS
        while time.monotonic() < end:
            for each in busy:
                each.setblocking(False)
                with suppress(BlockingIOError):
                    each.send(b"a\n" * 131_072)
            sent = time.monotonic()
            quiet.sendall(LINE % len(delays))
            arrived = wait(lambda: len(delays) in director.numbers, 20)
            delays.append((director.last - sent) * 1000 if arrived else float("inf"))
    print(f"| {median(delays):,.0f} | {max(delays):,.0f} |")


def restart(relay):
    relay.process.terminate()
    relay.process.wait()
    seconds = relay.start()
    time.sleep(1)
    return seconds, relay.resident_mib()


def backlog(relay):
    table(
        "A start with a backlog",
        "The goals for 10 GiB are 2 s and 64 MiB more. The page cache is not emptied.",
        "Backlog, MiB | Ready after, s | Resident, MiB",
    )
    for mebibytes in (0, BACKLOG_MIB):
        with relay.connect() as device:
            for _ in range(mebibytes):
                device.sendall(LINE % 0 * 4096)
        seconds, resident = map(median, zip(*(restart(relay) for _ in range(ROUNDS))))
        print(f"| {relay.disk_mib('*.segment'):,.0f} | {seconds:.2f} | {resident:.0f} |")


def main():
    with Relay("Usher", USHER) as relay:
        compare(relay)
        with Director(relay) as director:
            healthy(relay, director)
            quiet_device(relay, director)
    with Relay("Usher", USHER) as relay:
        backlog(relay)


if __name__ == "__main__":
    main()
