"""grpcio with its defaults: `serve PORT`, `metadata TARGET` or `load TARGET`."""
import collections
import hashlib
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc


def describe(request, context):
    """Answers with the request's digest, and with the metadata whose names have an underscore."""
    metadata = [(name, value) for name, value in context.invocation_metadata() if "_" in name]
    context.set_trailing_metadata(metadata)
    return hashlib.sha256(request).digest()


def serve(port):
    handler = grpc.method_handlers_generic_handler("peer", {"Describe": grpc.unary_unary_rpc_method_handler(describe)})
    server = grpc.server(ThreadPoolExecutor(8), [handler])
    server.add_insecure_port(f"127.0.0.1:{port}")
    server.start()
    server.wait_for_termination()


def call(channel, request, metadata=()):
    try:
        digest, result = channel.unary_unary("/peer/Describe").with_call(request, metadata=metadata, timeout=60)
    except grpc.RpcError as error:
        return f"{error.code().name} {error.details()}"
    intact = digest == hashlib.sha256(request).digest()
    return " ".join(["OK" if intact else "CORRUPT", *(f"{name}={value}" for name, value in result.trailing_metadata())])


def send_metadata(channel):
    for name in "tenant_id", "x_request_id", "x_api_key", "keep_alive":
        print(call(channel, b"", [(name, "7")]))


def send_load(channel):
    with ThreadPoolExecutor(8) as pool:
        print(dict(collections.Counter(pool.map(lambda number: call(channel, b"%05d" % number * 20_000), range(400)))))


if sys.argv[1] == "serve":
    serve(sys.argv[2])
else:
    with grpc.insecure_channel(sys.argv[2], [("grpc.enable_http_proxy", 0)]) as opened:
        {"metadata": send_metadata, "load": send_load}[sys.argv[1]](opened)
