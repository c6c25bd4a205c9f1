"""Writes a folder of labelled recordings, as `bench/run score` reads it."""
import datetime
import gzip
import json


def iso(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc).isoformat()


def write_spans(path, spans):
    """Writes (resource attributes, scope, span) triples as OTLP/JSON, one span a line."""
    with gzip.open(path, "wt", compresslevel=3) as out:
        for resource, scope, span in spans:
            group = {"resource": {"attributes": resource}, "scopeSpans": [{"scope": scope, "spans": [span]}]}
            print(json.dumps({"resourceSpans": [group]}), file=out)


def write_labels(folder, labels):
    (folder / "labels.jsonl").write_text("".join(json.dumps(label) + "\n" for label in labels))
