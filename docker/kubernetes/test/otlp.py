"""Sends and receives numbered OTLP log exports, by gRPC at port 4317 and by HTTP at port 4318.

    otlp.py send HOST FOLDER    sends to HOST until the file FOLDER/stop exists, and never repeats a request
    otlp.py collect FOLDER      is a collector that has only these two ports

Each export has one log record, whose body is the export's id, such as grpc-fast-17. The sender writes a line with the id
and the result of each export to FOLDER/sent. A collector writes the id and the export's X-Forwarded-For to
FOLDER/received-HOSTNAME before it answers.
"""

import http.client
import http.server
import os
import re
import signal
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import grpc

LOGS_SERVICE = "opentelemetry.proto.collector.logs.v1.LogsService"
SENDING_SECONDS_MAX = 900
REQUEST_SECONDS_MAX = 30

# A collector takes this long to answer a slow export, so each pod that stops has requests in flight.
SLOW_SECONDS = 3


def append_line(path, *words):
    with open(path, "a") as file:
        file.write(" ".join(words) + "\n")


def encode_export(export_id):
    """Returns an ExportLogsServiceRequest. Every field on the way to the body is shorter than 128 bytes."""
    string_value, body, log_records, scope_logs, resource_logs = 1, 5, 2, 2, 1
    message = export_id.encode()
    for field in string_value, body, log_records, scope_logs, resource_logs:
        message = bytes([field << 3 | 2, len(message)]) + message
    return message


def grpc_exporter(host):
    channel = grpc.insecure_channel(f"{host}:4317", options=[("grpc.use_local_subchannel_pool", 1)])
    call = channel.unary_unary(f"/{LOGS_SERVICE}/Export")
    return lambda export: call(export, timeout=REQUEST_SECONDS_MAX)


def http_exporter(host):
    connection = http.client.HTTPConnection(host, 4318, timeout=REQUEST_SECONDS_MAX)

    def post(export):
        try:
            connection.request("POST", "/v1/logs", export, {"Content-Type": "application/x-protobuf"})
            response = connection.getresponse()
            body = response.read()
        except (OSError, http.client.HTTPException):
            connection.close()
            raise
        if response.status != 200:
            raise http.client.HTTPException(response.status, body)

    return post


def send_series(name, exporter, folder):
    deadline = time.monotonic() + SENDING_SECONDS_MAX
    number = 0
    while not os.path.exists(f"{folder}/stop") and time.monotonic() < deadline:
        number += 1
        export_id, result = f"{name}-{number}", "ok"
        try:
            exporter(encode_export(export_id))
        except (OSError, http.client.HTTPException, grpc.RpcError) as problem:
            result = " ".join([time.strftime("%T"), *repr(problem).split()])
        append_line(f"{folder}/sent", export_id, result)
        time.sleep(0.05)


def send(host, folder):
    """Sends each series over a connection of its own, which stays open for as long as the gateway allows."""
    with ThreadPoolExecutor(8) as threads:
        series = [
            threads.submit(send_series, f"{protocol}-{pace}", exporter(host), folder)
            for protocol, exporter in (("grpc", grpc_exporter), ("http", http_exporter))
            for pace in ("fast", "slow-a", "slow-b", "slow-c")
        ]
    for each in series:
        each.result()


def collect(folder):
    # The first process of a container ignores SIGTERM unless it has a handler. This collector then ends at once.
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))

    def record(export, forwarded_for):
        export_id = re.search(rb"(grpc|http)-.*", export).group().decode()
        if "slow" in export_id:
            time.sleep(SLOW_SECONDS)
        append_line(f"{folder}/received-{socket.gethostname()}", export_id, forwarded_for)
        return b""

    def export_by_grpc(export, context):
        return record(export, dict(context.invocation_metadata())["x-forwarded-for"])

    class ExportByHttp(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self):
            record(self.rfile.read(int(self.headers["Content-Length"])), self.headers["X-Forwarded-For"])
            self.send_response_only(200)
            self.send_header("Content-Length", "0")
            self.end_headers()

    methods = {"Export": grpc.unary_unary_rpc_method_handler(export_by_grpc)}
    server = grpc.server(ThreadPoolExecutor(16), [grpc.method_handlers_generic_handler(LOGS_SERVICE, methods)])
    server.add_insecure_port("0.0.0.0:4317")
    server.start()
    http.server.ThreadingHTTPServer(("0.0.0.0", 4318), ExportByHttp).serve_forever()


if __name__ == "__main__":
    {"send": send, "collect": collect}[sys.argv[1]](*sys.argv[2:])
