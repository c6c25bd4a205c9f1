name: Feature
description: A system to trace, a fault to name, or another improvement.
labels: [enhancement]
body:
  - type: textarea
    attributes:
      label: What problem do you have?
      description: Say what you run, what went wrong, and what your tools showed.
    validations: { required: true }
  - type: textarea
    attributes:
      label: What should Meshspan do or say?
