name: Wrong or missing finding
description: The diagnosis reported something that is not true, or missed a fault.
labels: [diagnosis]
body:
  - type: textarea
    attributes:
      label: What did Meshspan report?
      description: The output of `meshspan findings`.
      render: text
    validations: { required: true }
  - type: textarea
    attributes:
      label: What really happened, and when?
    validations: { required: true }
  - type: textarea
    attributes:
      label: Spans
      description: >-
        With a recording we can replay the diagnosis: `meshspan export --since 30m spans.jsonl`. Include some minutes
        before the fault. The file has your host names and span attributes, so read it before you attach it.
  - type: input
    attributes:
      label: Versions of Meshspan and of the traced system
    validations: { required: true }
