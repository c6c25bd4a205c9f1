"""A client of federated learning. Its argument is a file with the global model."""

import hashlib
import sys
from pathlib import Path

from meshspan_names import Attributes, Spans
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

provider = TracerProvider()  # sends the last spans at exit
provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
tracer = provider.get_tracer("client")

model = Path(sys.argv[1]).read_bytes()
with tracer.start_as_current_span(Spans.FL_LOCAL_TRAINING) as span:
    span.set_attribute(Attributes.FL_CLIENT_ID, "python-1")
    span.set_attribute(Attributes.FL_ROUND, 1)
    span.set_attribute(Attributes.FL_GLOBAL_MODEL_HASH, hashlib.sha256(model).hexdigest())
    # Train here.
