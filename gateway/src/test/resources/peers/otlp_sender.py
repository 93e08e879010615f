"""Exports three spans, one at a time, with the OpenTelemetry SDK's defaults to the port that is its argument."""
import os
import sys

from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor

os.environ["no_proxy"] = "127.0.0.1"
provider = TracerProvider()
provider.add_span_processor(SimpleSpanProcessor(OTLPSpanExporter(f"http://127.0.0.1:{sys.argv[1]}/v1/traces")))
for number in range(3):
    provider.get_tracer("peer").start_span(f"span-{number}").end()
provider.shutdown()
