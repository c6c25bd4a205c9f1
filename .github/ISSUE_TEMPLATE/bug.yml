name: Bug
description: Something fails, or behaves differently from the manual.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: For a vulnerability, follow SECURITY.md instead of opening a public issue.
  - type: textarea
    attributes:
      label: What happened, and what did you expect?
      description: Include the exact error message or log lines.
    validations: { required: true }
  - type: textarea
    attributes:
      label: How can we reproduce it?
      description: Commands, settings and, if possible, a small program.
    validations: { required: true }
  - type: textarea
    attributes:
      label: Versions
      description: Meshspan's version or commit, `java -version`, the operating system, and the version of the traced system.
    validations: { required: true }
