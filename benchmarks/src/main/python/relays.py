"""Usher, rsyslog and syslog-ng as relays with a queue on disk, and a Director that counts sequence numbers."""
import re
import selectors
import shutil
import socket
import subprocess
import tempfile
import threading
import time
import urllib.request
from contextlib import suppress
from pathlib import Path
from string import Template

HOST = "127.0.0.1"
LINE = b"<13>1 2026-01-01T00:00:00Z host app - - - #%09d ".ljust(250, b"x") + b"\n"
CONFIGURATIONS = {
    "Usher": """version: 1
gateway: {event_loops: 1, data_dir: queue, shutdown: {ready_delay: 0s, drain_timeout: 1s}}
admin: {address: "127.0.0.1:$admin"}
listeners:
  - {name: syslog, protocol: tcp, framing: lf, address: "127.0.0.1:$port", target: {cluster: main, service: syslog},
     spool: {size: 11GiB}}
clusters:
  - name: main
    type: pool
    health: {check: tcp, service: syslog, timeout: 2s}
    directors: [{name: one, address: 127.0.0.1, services: {syslog: $director}}]
""",
    "rsyslog": r"""global(workDirectory="$folder/queue")
module(load="imptcp" threads="1")
template(name="raw" type="string" string="%rawmsg%\n")
input(type="imptcp" address="127.0.0.1" port="$port")
main_queue(queue.dequeueBatchSize="2048")
action(type="omfwd" target="127.0.0.1" port="$director" protocol="tcp" template="raw"
  action.resumeRetryCount="-1" action.resumeInterval="1" action.resumeIntervalMax="1"
  queue.type="FixedArray" queue.size="16384" queue.filename="q" queue.maxFileSize="64m"
  queue.dequeueBatchSize="2048" queue.timeoutEnqueue="60000" queue.syncQueueFiles="off")
""",
    "syslog-ng": r"""@version: current
options { time-reopen(1); use-dns(no); dns-cache(no); };
log {
  source { network(ip(127.0.0.1) port($port) flags(no-parse) log-fetch-limit(1000) log-iw-size(100000)); };
  destination { network("127.0.0.1" port($director) template("$MSG\n") flush-lines(1000)
    disk-buffer(reliable(no) disk-buf-size(2147483648) qout-size(16384) dir("$folder/queue"))); };
  flags(flow-control);
};
""",
}


def wait(condition, seconds):
    """Returns whether the condition came true in time."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with suppress(OSError):
            if condition():
                return True
        time.sleep(0.02)
    return False


class Relay:
    """One process with its folder. Its ports stay reserved by sockets that do not listen."""

    def __init__(self, name, usher, configurations=CONFIGURATIONS):
        self.name, self.usher = name, usher
        self.folder = Path(tempfile.mkdtemp())
        self.reserved = [socket.socket() for _ in range(3)]
        for each in self.reserved:
            each.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            each.bind((HOST, 0))
        self.port, self.admin, self.director = (each.getsockname()[1] for each in self.reserved)
        (self.folder / "queue").mkdir(mode=0o700)
        self.file = self.folder / ("gateway.yaml" if name == "Usher" else "relay.conf")
        self.file.write_text(Template(configurations[name]).safe_substitute(vars(self)))

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        shutil.rmtree(self.folder)

    def command(self):
        file = str(self.file)
        if self.name == "Usher":
            return [self.usher, "gateway", file]
        if self.name == "HAProxy":
            return ["haproxy", "-db", "-f", file]
        if self.name == "syslog-ng":
            return ["syslog-ng", "-F", "--no-caps", "-f", file, "-R", file + ".R", "-p", file + ".p", "-c", file + ".c"]
        modules = next(Path(shutil.which("rsyslogd")).parents[1].glob("lib/*-linux-gnu/rsyslog"))
        return ["env", f"LD_LIBRARY_PATH={modules.parent}", "rsyslogd", "-n", "-iNONE", "-M", modules, "-f", file]

    def start(self):
        """Returns the seconds until it is ready."""
        began = time.monotonic()
        with open(self.folder / "log", "w") as log:
            self.process = subprocess.Popen(self.command(), cwd=self.folder, stdout=log, stderr=log)
        if not wait(lambda: self.process.poll() or self.is_ready(), 60) or self.process.poll():
            self.process.kill()
            raise SystemExit((self.folder / "log").read_text())
        return time.monotonic() - began

    def is_ready(self):
        self.connect().close()
        if self.name == "Usher":
            opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            opener.open(f"http://{HOST}:{self.admin}/readyz", timeout=5).close()
        return True

    def connect(self):
        return socket.create_connection((HOST, self.port), timeout=60)

    def cpu(self):
        """Seconds of all threads, by the clock that clock_getcpuclockid(3) gives."""
        return time.clock_gettime(~self.process.pid << 3 | 2)

    def resident_mib(self):
        return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1]) / 1024

    def disk_mib(self, pattern="*"):
        total = 0
        for file in (self.folder / "queue").rglob(pattern):
            with suppress(FileNotFoundError):
                total += file.stat().st_blocks / 2048
        return total


class Director(threading.Thread):
    """Listens within a `with` block."""

    def __init__(self, relay):
        super().__init__(daemon=True)
        self.server = socket.create_server((HOST, relay.director), backlog=1024)
        self.numbers, self.total, self.first, self.last, self.running = set(), 0, 0, 0, True

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.running = False
        self.join()

    def run(self):
        with selectors.DefaultSelector() as selector:
            selector.register(self.server, selectors.EVENT_READ)
            while self.running:
                for key, _ in selector.select(0.05):
                    if key.fileobj is self.server:
                        selector.register(self.server.accept()[0], selectors.EVENT_READ, bytearray())
                    elif not self.read(key.fileobj, key.data):
                        selector.unregister(key.fileobj).fileobj.close()
            for key in selector.get_map().values():
                key.fileobj.close()

    def read(self, connection, rest):
        try:
            data = connection.recv(1 << 18)
        except ConnectionError:
            return False
        rest += data
        end = rest.rfind(b"\n") + 1
        numbers = re.findall(rb"#(\d+)", rest[:end]) if b"#" in rest else []
        del rest[:end]
        if numbers:
            self.last = time.monotonic()
            self.first = self.first or self.last
            self.total += len(numbers)
            self.numbers.update(map(int, numbers))
        return bool(data)
